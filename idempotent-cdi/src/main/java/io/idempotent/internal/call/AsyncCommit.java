// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.call;

import java.time.Duration;
import java.util.concurrent.locks.LockSupport;

import io.idempotent.IdempotencyException;
import io.idempotent.Recovery;
import io.idempotent.Refusal;
import io.idempotent.StoreUnavailableException;
import io.idempotent.TransactionBoundary;
import io.idempotent.WhenSucceeded;
import io.idempotent.internal.call.AttemptState.Ownership;
import io.idempotent.internal.call.Transaction.End;
import io.idempotent.spi.Reservation;

/**
 * Decides whether the reservations of one operation commit without waiting for the disk. A crash of the database can lose such a
 * reservation. The commit point then finds no row, so the method cannot commit.
 *
 * <p>The database can reuse the fencing token of a lost reservation. So all calls wait for the disk if a bean injects the context.
 * For code that looks the context up, the first calls of an operation wait, and so do all calls once one has read its token. Thread-safe.
 */
public final class AsyncCommit {
    private static final Duration DISK_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(10);

    private volatile boolean isAllowed;
    private volatile boolean hasCommitted;

    /** A store that may honour {@link Reservation#commitsAsync}. All others ignore it. */
    public interface Store {
        boolean hasAsyncCommit();
    }

    public AsyncCommit(boolean isAllowed) {
        this.isAllowed = isAllowed;
    }

    /** Allowed if a rollback undoes the operation, it is no mutual exclusion, and no bean injects the context, which has the fencing token. */
    public static AsyncCommit of(Definition definition, TransactionBoundary transaction, boolean readsNoFences) {
        return new AsyncCommit(definition.isDurable()
                && transaction.isTransactional()
                && definition.recovery() != Recovery.RECONCILE
                && definition.whenSucceeded() != WhenSucceeded.RUN_AGAIN
                && !definition.hasPeriod()
                && readsNoFences);
    }

    boolean isOn() {
        return isAllowed && hasCommitted;
    }

    void methodCommitted() {
        hasCommitted = true;
    }

    /** Returns once no crash of the database can give the attempt's fencing token to another one. */
    void beforeFenceIsRead(Attempt attempt, Lease lease) {
        isAllowed = false;
        if (attempt.call().commitsAsync()
                && attempt.state().key() == Ownership.RESERVED
                && LayeredStore.innermost(attempt.call().operation().store()) instanceof Store store
                && store.hasAsyncCommit()) {
            awaitDisk(attempt, lease);
        }
    }

    /**
     * Waits for the next round of renewals, whose commit brings the reservation to the disk. One connection then serves all calls that
     * wait, and the method's transaction is not touched.
     */
    private static void awaitDisk(Attempt attempt, Lease lease) {
        lease.renewSoon();
        long until = System.nanoTime() + DISK_TIMEOUT.toNanos();
        while (true) {
            boolean isHeld = lease.isHeld();
            AttemptState now = attempt.state();
            if (lease.wasRenewed() || now.transaction().endedAs(End.COMMITTED)) {
                return;
            }
            if (!(now.store() instanceof StoreState.Open)
                    || (!isHeld && now.result().latest().isEmpty())) {
                throw IdempotencyException.of(
                        Refusal.LEASE_LOST,
                        attempt.call().operation().name(),
                        "the call no longer holds its key, and gets no fencing token.",
                        null);
            }
            if (System.nanoTime() - until > 0 || Thread.currentThread().isInterrupted()) {
                throw new StoreUnavailableException(
                        attempt.call().operation().name(),
                        attempt.call().definition().retryAfter(),
                        new IllegalStateException("The database did not confirm the fencing token"));
            }
            LockSupport.parkNanos(POLL_INTERVAL.toNanos());
        }
    }
}
