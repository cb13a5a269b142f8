// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.support.background;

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

import io.idempotent.internal.server.NamingContext;
import io.idempotent.internal.server.payara.GlassFishExecutor;
import io.idempotent.internal.server.payara.PayaraConnectionLists;
import io.idempotent.internal.support.settings.Message;
import io.idempotent.internal.support.settings.Problem;
import io.idempotent.internal.support.settings.ServerLookup;
import io.idempotent.internal.support.settings.Warnings;

/**
 * Runs the library's background tasks. A task can call application code, such as a reconciler, an observer or a
 * callback that waits for a result. Tasks therefore run on the server's managed threads if there are any. Periodic
 * tasks and reconcilers also get the application's {@link NamingContext}. The library's own scheduler triggers the
 * tasks, because the server's managed scheduler may have only one thread for all jobs of an application.
 */
public final class Background implements AutoCloseable {
    private static final String MANAGED = "java:comp/DefaultManagedExecutorService";
    private static final int MAX_THREADS = 4;
    private static final int IDLE_SECONDS = 10;

    /**
     * The maximum time for which {@link #close()} waits for running tasks. It is long enough for a healthy store to
     * finish, and shorter than the time that servers give an application to stop.
     */
    private static final Duration SHUTDOWN_TIMEOUT = Duration.ofSeconds(5);

    private final ScheduledThreadPoolExecutor scheduler;
    private final NamingContext naming;
    private final ExecutorService own;
    private final HandOffs ends;
    private final HandOffs maintenance;
    private final HandOffs reconcilers;
    private final List<ExecutorService> owned = new ArrayList<>();
    private final List<Future<?>> rounds = new CopyOnWriteArrayList<>();

    private Background(
            ServerLookup server, NamingContext naming, Function<DaemonThreads, ExecutorService> forQuickWork) {
        this.naming = naming;
        DaemonThreads threads = DaemonThreads.of(server, "background");
        scheduler = new ScheduledThreadPoolExecutor(1, threads);
        scheduler.setRemoveOnCancelPolicy(true);
        owned.add(scheduler);
        Executor managed = server.jndi(ExecutorService.class, MANAGED)
                .map(found -> GlassFishExecutor.around(found, scheduler))
                .map(found -> removingConnectionLists(found, server))
                .orElse(null);
        own = takeOwnership(forQuickWork.apply(threads));
        ends = new HandOffs(managed != null ? withFallback(managed, own) : own);
        maintenance = new HandOffs(naming.around(managed != null ? managed : own));
        reconcilers = new HandOffs(naming.around(managed != null ? managed : takeOwnership(threads.unbounded())));
    }

    private static Executor removingConnectionLists(Executor managed, ServerLookup server) {
        PayaraConnectionLists lists = PayaraConnectionLists.of(server);
        return task -> managed.execute(lists.addRemoval(task));
    }

    /**
     * Returns an executor that uses the library's own threads if the managed executor rejects a task. A server that is
     * suspended or stopping rejects tasks, although running calls must still record their outcomes.
     */
    private static Executor withFallback(Executor managed, Executor own) {
        return task -> {
            try {
                managed.execute(task);
            } catch (RejectedExecutionException stopping) {
                own.execute(task);
            }
        };
    }

    private ExecutorService takeOwnership(ExecutorService executor) {
        owned.add(executor);
        return executor;
    }

    /**
     * Creates a pool with a limited number of threads, because its tasks take connections from the application's
     * connection pool.
     */
    private static ExecutorService createBoundedPool(DaemonThreads threads) {
        ThreadPoolExecutor executor = new ThreadPoolExecutor(
                MAX_THREADS, MAX_THREADS, IDLE_SECONDS, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), threads);
        executor.allowCoreThreadTimeOut(true);
        return executor;
    }

    /**
     * Creates an instance with a bounded thread pool. No task is scheduled yet.
     *
     * @param server looks up the server's managed executor, if it has one
     * @param naming the context of periodic tasks and reconcilers
     * @return the instance, which must be closed when the application stops
     */
    public static Background of(ServerLookup server, NamingContext naming) {
        return new Background(server, naming, Background::createBoundedPool);
    }

    /**
     * Creates an instance whose own thread pool has no limit, for applications with a database per tenant. Tasks that wait
     * for one database then cannot occupy all threads.
     */
    public static Background unbounded(ServerLookup server, NamingContext naming) {
        return new Background(server, naming, DaemonThreads::unbounded);
    }

    /**
     * Enlarges a bounded thread pool for one more database, so that the tasks that wait for one database cannot occupy
     * all threads.
     */
    public synchronized void addThreadsForDatabase() {
        if (own instanceof ThreadPoolExecutor pool && pool.getCorePoolSize() > 0) {
            pool.setMaximumPoolSize(pool.getMaximumPoolSize() + MAX_THREADS);
            pool.setCorePoolSize(pool.getMaximumPoolSize());
        }
    }

    /** Returns the context for background work that calls the application on other threads than these. */
    public NamingContext naming() {
        return naming;
    }

    /** Returns the executor that records the outcomes of asynchronous calls. */
    public Executor ends() {
        return ends;
    }

    /**
     * Returns the executor for the application's reconcilers, which find out whether an abandoned attempt took effect.
     * They may block, so each gets its own thread, as far as the server has enough threads.
     */
    public Executor reconcilers() {
        return reconcilers::offer;
    }

    /**
     * Runs a task periodically, until the application begins to stop. Two runs never overlap, even if one takes longer
     * than the interval.
     *
     * @param name the task's name, which log messages begin with
     * @param interval the time between the starts of two runs
     * @param round the task, which may block while it waits for a store
     */
    public void repeat(String name, Duration interval, NonOverlappingTask.Round round) {
        repeatWhen(() -> true, name, interval, round);
    }

    /** Runs a task periodically like {@link #repeat}, and stops for good as soon as {@code isNeeded} returns false. */
    public void repeatWhile(BooleanSupplier isNeeded, String name, Duration interval, NonOverlappingTask.Round round) {
        BooleanSupplier isDue = () -> {
            if (!isNeeded.getAsBoolean()) {
                // Throwing ends the repetition, because the scheduler never runs a periodic task again after an
                // exception.
                throw new CancellationException();
            }
            return true;
        };
        repeatWhen(isDue, name, interval, round);
    }

    /**
     * Runs a task periodically like {@link #repeat}, but skips a run if {@code isDue} returns false. That condition
     * must not block.
     */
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
     * Stops the periodic tasks, waits up to the given time for submitted tasks, and shuts the threads down. If a call's
     * outcome is not recorded by then, its key stays locked until its lease expires. Interrupting a periodic task loses
     * nothing, because a later run or another node continues its work.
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

    /**
     * An executor that counts the unfinished tasks that it has passed to another executor, so that shutdown can wait
     * for them. Thread-safe.
     */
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

        /**
         * Submits a task and returns true. Once this executor is closed, it drops the task and returns false instead.
         */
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
         * Waits until all tasks have ended, the time is over or the thread is interrupted, and then stops accepting
         * tasks.
         *
         * @return the number of tasks that have not ended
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
