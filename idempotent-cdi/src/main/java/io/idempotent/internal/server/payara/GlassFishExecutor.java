// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.server.payara;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * Wraps GlassFish's managed executor, and resubmits each task until it has started. That executor accepts a task and
 * then drops it if it cannot set up the application's context, which happens while any application is being deployed. A
 * task never runs twice. This class is thread-safe.
 *
 * <p>Products: GlassFish 8.0, and Payara, which has the same executor. Test: {@code GlassFishExecutorTest}.
 */
public final class GlassFishExecutor implements Executor {
    private static final Duration FIRST_WAIT = Duration.ofSeconds(2);

    private final Executor managed;
    private final ScheduledExecutorService clock;
    private final Duration firstWait;

    GlassFishExecutor(Executor managed, ScheduledExecutorService clock, Duration firstWait) {
        this.managed = managed;
        this.clock = clock;
        this.firstWait = firstWait;
    }

    /** Wraps the managed executor on GlassFish and Payara, and returns it unchanged on other servers. */
    public static Executor around(Executor managed, ScheduledExecutorService clock) {
        return managed.getClass().getName().startsWith("org.glassfish.")
                ? new GlassFishExecutor(managed, clock, FIRST_WAIT)
                : managed;
    }

    @Override
    public void execute(Runnable task) {
        CompletableFuture<Boolean> started = new CompletableFuture<>();
        Runnable once = () -> {
            if (started.complete(true)) {
                task.run();
            }
        };
        managed.execute(once);
        watch(once, started, firstWait);
    }

    /**
     * Submits the task again if it has not started after the wait. The wait doubles each time, so that an executor that
     * is merely busy gets few copies of the task.
     */
    @SuppressWarnings("FutureReturnValueIgnored") // The ignored future only cancels the timer, which cannot fail.
    private void watch(Runnable once, CompletableFuture<Boolean> started, Duration wait) {
        Runnable again = () -> {
            // Schedule the next check first, because the executor may reject the task and throw.
            watch(once, started, wait.multipliedBy(2));
            managed.execute(once);
        };
        try {
            Future<?> pending = clock.schedule(again, wait.toNanos(), TimeUnit.NANOSECONDS);
            started.thenRun(() -> pending.cancel(false));
        } catch (RejectedExecutionException stopping) {
            // The scheduler has shut down because the application is stopping. The task is not submitted again, and its
            // work is left to other nodes.
        }
    }
}
