// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.feature.tenant;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

import io.idempotent.internal.server.NamingContext;
import io.idempotent.internal.support.background.DaemonThreads;

/**
 * Runs the same work for each tenant's database in turn, on background threads that are not switched to any tenant. If
 * the work for one tenant is slow, it continues on its thread while the next tenant starts on another. So the number of
 * threads grows with the number of hanging databases, not with the number of tenants. Thread-safe.
 */
public final class FanOut implements AutoCloseable {
    /**
     * The maximum time that a database may take to respond before it counts as down. This is longer than the statement
     * timeouts.
     */
    static final Duration TIMEOUT = Duration.ofSeconds(8);

    private static final Duration HEAD_START = Duration.ofMillis(100);

    /**
     * The maximum time for which {@link #close} waits for running work. It is long enough for a healthy database to
     * finish, and shorter than the time that servers give an application to stop.
     */
    private static final Duration SHUTDOWN_TIMEOUT = Duration.ofSeconds(5);

    private final ExecutorService threads;
    private volatile NamingContext naming = NamingContext.NONE;

    public FanOut(DaemonThreads threads) {
        this.threads = threads.unbounded();
    }

    /** Runs all further work in the given context, because that work calls the application's beans. */
    void runIn(NamingContext context) {
        naming = context;
    }

    private <T> Future<T> submit(Callable<T> task) {
        FutureTask<T> result = new FutureTask<>(task);
        naming.around(threads).execute(result);
        return result;
    }

    /** A task that runs against one tenant's database. */
    @FunctionalInterface
    interface Work<T> {
        T on(TenantDatabase database) throws Exception;
    }

    /**
     * Starts the work for each database, and returns the futures. After each start it waits briefly for that work to
     * end, so that the next database can reuse the thread. It does not wait for a database that hung the last time. It
     * starts no more work once the application is stopping.
     */
    <T> Map<TenantDatabase, Future<T>> begin(List<TenantDatabase> databases, Work<T> work) throws InterruptedException {
        Map<TenantDatabase, Future<T>> begun = new LinkedHashMap<>();
        for (TenantDatabase database : databases) {
            Future<T> result;
            try {
                result = submit(() -> work.on(database));
            } catch (RejectedExecutionException closed) {
                break;
            }
            begun.put(database, result);
            if (!database.hangs()) {
                database.tookLong(!endsWithin(result, HEAD_START));
            }
        }
        return begun;
    }

    private static boolean endsWithin(Future<?> work, Duration time) throws InterruptedException {
        try {
            work.get(time.toNanos(), TimeUnit.NANOSECONDS);
            return true;
        } catch (ExecutionException forWhoeverReadsTheResult) {
            return true;
        } catch (TimeoutException running) {
            return false;
        }
    }

    /**
     * Runs one task on another thread, and waits for its result until the timeout. The task's exception is rethrown.
     */
    <T> T call(Callable<T> task, Duration timeout) throws Exception {
        return result(submit(task), timeout);
    }

    static <T> T result(Future<T> work, Duration timeout) throws Exception {
        try {
            return work.get(timeout.toNanos(), TimeUnit.NANOSECONDS);
        } catch (ExecutionException failed) {
            throw failed.getCause() instanceof Exception cause ? cause : failed;
        } catch (TimeoutException late) {
            throw new TimeoutException("It does not respond in time");
        }
    }

    /** Stops accepting work, and waits for running work to end before the application's connection pools are closed. */
    @Override
    public void close() {
        threads.shutdown();
        try {
            threads.awaitTermination(SHUTDOWN_TIMEOUT.toNanos(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
        threads.shutdownNow();
    }
}
