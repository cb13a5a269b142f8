// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.feature.datasource.database;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;

import io.idempotent.StoreUnavailableException;
import io.idempotent.spi.IdempotencyStore;
import org.jspecify.annotations.Nullable;

/**
 * A database that is opened when it is first needed, and again after a failure. No call can use the database until its
 * tables have passed the startup checks. Thread-safe.
 */
public abstract class LazyDatabase {
    /** The delay after which a call should be retried if it was rejected because the database could not be opened. */
    public static final Duration RETRY_INTERVAL = Duration.ofSeconds(1);

    /**
     * The maximum time for which a caller waits while another thread is opening the database. This matches the usual
     * timeout of connection pools.
     */
    private static final Duration LOCK_TIMEOUT = Duration.ofSeconds(30);

    private final Duration backoff;
    private final LongSupplier ticker;

    @SuppressWarnings("this-escape") // The store calls this object only at its first use.
    private final IdempotencyStore store =
            new DeferredStore(() -> openOrReject().durable());

    /** Lets only one thread open the database. Unlike {@code synchronized}, it gives the other threads a timeout. */
    private final ReentrantLock lock = new ReentrantLock();

    private volatile @Nullable OpenDatabase opened;
    private volatile @Nullable Failure lastFailure;
    private volatile boolean isClosed;

    private record Failure(Exception cause, long beganAt, long endedAt) {}

    /**
     * Creates a database that is not open yet. After a failed attempt to open it, callers get that failure without a
     * new attempt until the time {@code backoff} has passed.
     */
    protected LazyDatabase(Duration backoff, LongSupplier ticker) {
        this.backoff = backoff;
        this.ticker = ticker;
    }

    /**
     * Makes one attempt to create, migrate and check the tables. It is never called concurrently, and never again after
     * it has succeeded.
     */
    protected abstract OpenDatabase connect() throws Exception;

    /**
     * Returns this database's store, without opening the database. All calls get the same instance, because leases are
     * renewed in one batch per store instance. The leases in this database are thus renewed together, and separately
     * from those in other databases.
     */
    public final IdempotencyStore store() {
        return store;
    }

    public final Optional<OpenDatabase> ifOpen() {
        return Optional.ofNullable(opened);
    }

    public final boolean failedToOpen() {
        return opened == null && lastFailure != null;
    }

    public final OpenDatabase openOrReject() {
        try {
            return open();
        } catch (Exception failure) {
            throw new StoreUnavailableException("startup", RETRY_INTERVAL, failure);
        }
    }

    public final OpenDatabase open() throws Exception {
        return open(LOCK_TIMEOUT);
    }

    protected final OpenDatabase open(Duration lockTimeout) throws Exception {
        OpenDatabase known = opened;
        if (known != null) {
            return known;
        }
        long calledAt = ticker.getAsLong();
        lock(lockTimeout);
        try {
            OpenDatabase meanwhile = opened;
            return meanwhile != null ? meanwhile : tryToOpen(calledAt);
        } finally {
            lock.unlock();
        }
    }

    private void lock(Duration timeout) throws TimeoutException {
        try {
            if (lock.tryLock() || lock.tryLock(timeout.toNanos(), TimeUnit.NANOSECONDS)) {
                return;
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
        throw new TimeoutException("Another thread is still checking the database");
    }

    /**
     * Tries to open the database. If the last try has failed, this method rethrows that failure instead in two cases:
     * the backoff time has not passed yet, or the failed try began while this caller was waiting for the lock. Callers
     * that queue for the lock thus share one failure, instead of each trying again in turn.
     */
    private OpenDatabase tryToOpen(long calledAt) throws Exception {
        long now = ticker.getAsLong();
        Failure last = lastFailure;
        if (last != null && (last.beganAt() - calledAt > 0 || now - last.endedAt() < backoff.toNanos())) {
            // Throw a new exception, because each caller could add suppressed exceptions to a shared instance.
            throw new IllegalStateException(last.cause().getMessage(), last.cause());
        }
        try {
            OpenDatabase database = connect();
            opened = database;
            if (isClosed) {
                database.close();
            }
            return database;
        } catch (Exception failure) {
            lastFailure = new Failure(failure, now, ticker.getAsLong());
            throw failure;
        }
    }

    protected final boolean isClosed() {
        return isClosed;
    }

    /** Stops the background work for this database. Running calls can still complete. */
    public final void close() {
        isClosed = true;
        ifOpen().ifPresent(OpenDatabase::close);
    }
}
