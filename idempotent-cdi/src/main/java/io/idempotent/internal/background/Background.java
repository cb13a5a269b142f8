// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.background;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

import io.idempotent.internal.platform.GlassFishExecutor;
import io.idempotent.internal.settings.Message;
import io.idempotent.internal.settings.Problem;
import io.idempotent.internal.settings.ServerLookup;
import io.idempotent.internal.settings.Warnings;

/**
 * Runs background tasks. It can reach code of the application, such as a reconciler, an observer or what waits for a
 * result, so it runs on the server's managed threads if there are any: they know the application's JNDI names. It is
 * never begun by the server's managed scheduler, which can have one thread for all jobs of an application.
 */
public final class Background implements AutoCloseable {
    private static final String MANAGED = "java:comp/DefaultManagedExecutorService";
    private static final int MAX_THREADS = 4;
    private static final int IDLE_SECONDS = 10;

    /** Enough for what a working store needs, and less than servers give an application to stop. */
    private static final Duration SHUTDOWN_TIMEOUT = Duration.ofSeconds(5);

    private final ScheduledThreadPoolExecutor scheduler;
    private final HandOffs ends;
    private final HandOffs maintenance;
    private final HandOffs reconcilers;
    private final List<ExecutorService> owned = new ArrayList<>();
    private final List<Future<?>> rounds = new CopyOnWriteArrayList<>();

    private Background(ServerLookup server, Function<DaemonThreads, ExecutorService> forQuickWork) {
        DaemonThreads threads = DaemonThreads.of(server, "background");
        scheduler = new ScheduledThreadPoolExecutor(1, threads);
        scheduler.setRemoveOnCancelPolicy(true);
        owned.add(scheduler);
        Executor managed = server.jndi(ExecutorService.class, MANAGED)
                .map(found -> GlassFishExecutor.around(found, scheduler))
                .orElse(null);
        Executor own = owned(forQuickWork.apply(threads));
        ends = new HandOffs(managed != null ? withFallback(managed, own) : own);
        maintenance = new HandOffs(managed != null ? managed : own);
        reconcilers = new HandOffs(managed != null ? managed : owned(threads.unbounded()));
    }

    /** A server that is suspended or stops rejects tasks, while calls are still ending. */
    private static Executor withFallback(Executor managed, Executor own) {
        return task -> {
            try {
                managed.execute(task);
            } catch (RejectedExecutionException stopping) {
                own.execute(task);
            }
        };
    }

    private ExecutorService owned(ExecutorService executor) {
        owned.add(executor);
        return executor;
    }

    /** Bounded, because these tasks take connections from the application's pool. */
    private static ExecutorService boundedPool(DaemonThreads threads) {
        ThreadPoolExecutor executor = new ThreadPoolExecutor(
                MAX_THREADS, MAX_THREADS, IDLE_SECONDS, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), threads);
        executor.allowCoreThreadTimeOut(true);
        return executor;
    }

    /**
     * Nothing runs yet.
     *
     * @param server may have managed threads
     * @return the background, to be closed with the application
     */
    public static Background of(ServerLookup server) {
        return new Background(server, Background::boundedPool);
    }

    /** For several databases: work that waits for one of them must not occupy all threads. */
    public static Background unbounded(ServerLookup server) {
        return new Background(server, DaemonThreads::unbounded);
    }

    /** Records the outcomes of asynchronous calls. */
    public Executor ends() {
        return ends;
    }

    /** Runs reconcilers, which may block; with a thread for each if the server has that many. */
    public Executor reconcilers() {
        return reconcilers::offer;
    }

    /**
     * Runs a task periodically, until the application begins to stop. A round that takes longer than the interval is
     * followed by the next one, never joined by it.
     *
     * @param name of what is done, as a sentence about it begins
     * @param interval from one beginning to the next
     * @param round takes as long as a store takes
     */
    public void repeat(String name, Duration interval, NonOverlappingTask.Round round) {
        repeatWhen(() -> true, name, interval, round);
    }

    /** As {@link #repeat}, until a condition is false for the first time. */
    public void repeatWhile(BooleanSupplier isNeeded, String name, Duration interval, NonOverlappingTask.Round round) {
        BooleanSupplier isDue = () -> {
            if (!isNeeded.getAsBoolean()) {
                // The scheduler drops a periodic task that throws.
                throw new CancellationException();
            }
            return true;
        };
        repeatWhen(isDue, name, interval, round);
    }

    /** As {@link #repeat}, but leaves a round out if it is not due. The condition must not block. */
    public void repeatWhen(BooleanSupplier isDue, String name, Duration interval, NonOverlappingTask.Round round) {
        NonOverlappingTask task = new NonOverlappingTask(name, round);
        Runnable tick = () -> {
            if (isDue.getAsBoolean()) {
                task.begin(maintenance::offer);
            }
        };
        rounds.add(scheduler.scheduleWithFixedDelay(
                tick, interval.toMillis(), interval.toMillis(), TimeUnit.MILLISECONDS));
    }

    @Override
    public void close() {
        close(SHUTDOWN_TIMEOUT);
    }

    /**
     * Waits for submitted tasks first. Outcomes that are not recorded by then are left to their leases; a round that is still
     * running loses nothing, since another one, or another node, goes on.
     */
    void close(Duration within) {
        long until = System.nanoTime() + within.toNanos();
        rounds.forEach(round -> round.cancel(false));
        int left = ends.close(within);
        for (HandOffs working : List.of(maintenance, reconcilers)) {
            working.close(Duration.ofNanos(until - System.nanoTime()));
        }
        owned.forEach(ExecutorService::shutdownNow);
        if (left > 0) {
            Warnings.log(new Problem(
                    Message.OUTCOME_NOT_RECORDED,
                    "shutdown",
                    "The application stopped before the outcomes of " + left
                            + " calls were recorded; their keys are released, or in doubt, when their leases expire."));
        }
    }

    /** Work that goes to other threads, counted, so that it can be waited for when the application stops. Thread-safe. */
    static final class HandOffs implements Executor {
        private final Executor threads;
        private final ReentrantLock lock = new ReentrantLock();
        private final Condition allEnded = lock.newCondition();
        private int open;
        private boolean closed;

        HandOffs(Executor threads) {
            this.threads = threads;
        }

        @Override
        public void execute(Runnable task) {
            if (!offer(task)) {
                throw new RejectedExecutionException("The application stops");
            }
        }

        /** Drops the task, and returns false, once the application stops. */
        boolean offer(Runnable task) {
            if (!begin()) {
                return false;
            }
            AtomicBoolean isOver = new AtomicBoolean();
            Runnable end = () -> {
                if (isOver.compareAndSet(false, true)) {
                    end();
                }
            };
            try {
                threads.execute(() -> {
                    try {
                        task.run();
                    } finally {
                        end.run();
                    }
                });
            } catch (RuntimeException | Error rejected) {
                end.run();
                throw rejected;
            }
            return true;
        }

        private boolean begin() {
            lock.lock();
            try {
                if (closed) {
                    return false;
                }
                open++;
                return true;
            } finally {
                lock.unlock();
            }
        }

        private void end() {
            lock.lock();
            try {
                open--;
                if (open == 0) {
                    allEnded.signalAll();
                }
            } finally {
                lock.unlock();
            }
        }

        /**
         * Takes nothing more once everything has ended, or the time is over, or the thread is interrupted.
         *
         * @return how much has not ended
         */
        int close(Duration within) {
            lock.lock();
            try {
                awaitAll(within.toNanos());
                closed = true;
                return open;
            } finally {
                lock.unlock();
            }
        }

        private void awaitAll(long nanos) {
            long left = nanos;
            try {
                while (open > 0 && left > 0) {
                    left = allEnded.awaitNanos(left);
                }
            } catch (InterruptedException stop) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
