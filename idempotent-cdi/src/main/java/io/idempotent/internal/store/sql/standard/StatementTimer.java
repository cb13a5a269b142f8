// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store.sql.standard;

import java.sql.SQLException;
import java.sql.SQLTimeoutException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;

import io.idempotent.internal.store.sql.RedactedSqlError;
import io.idempotent.internal.store.sql.Undo;
import io.idempotent.internal.support.background.DaemonThreads;

/**
 * Cancels statements that take too long. It replaces the driver's timer, whose thread wakes up for every statement. The
 * thread of this timer polls instead, and ends after a while without statements, so nothing has to stop it.
 * Thread-safe.
 */
public final class StatementTimer {
    /** The polling interval. A statement is cancelled at most this long after its timeout. */
    private static final Duration PERIOD = Duration.ofMillis(200);

    private static final int IDLE_PERIODS = 10;

    /** The timer that all databases share, so that one thread serves all tenants. */
    public static final StatementTimer SHARED = new StatementTimer("statement-timer");

    private final String threadName;
    private final Set<Execution> running = ConcurrentHashMap.newKeySet();
    private final AtomicBoolean hasThread = new AtomicBoolean();
    private final AtomicBoolean wasUsed = new AtomicBoolean();

    StatementTimer(String threadName) {
        this.threadName = threadName;
    }

    /**
     * Watches a statement until the returned {@link Undo} is closed, and cancels it after the timeout. Any query
     * timeout that the pool has set is switched off meanwhile.
     */
    public Undo watch(Statement statement, Duration timeout) throws SQLException {
        Execution execution = new Execution(statement, timeout);
        running.add(execution);
        wasUsed.set(true);
        try {
            startUnlessRunning();
        } catch (RuntimeException | Error noThread) {
            execution.close();
            throw noThread;
        }
        return execution;
    }

    private void startUnlessRunning() {
        if (hasThread.compareAndSet(false, true)) {
            try {
                Thread thread = new DaemonThreads(threadName).newThread(this::poll);
                // The thread can outlive the application that starts it, so it must not hold that class loader.
                thread.setContextClassLoader(null);
                thread.start();
            } catch (RuntimeException | Error noThread) {
                hasThread.set(false);
                throw noThread;
            }
        }
    }

    private void poll() {
        try {
            int idle = 0;
            while (idle < IDLE_PERIODS && !Thread.interrupted()) {
                LockSupport.parkNanos(PERIOD.toNanos());
                running.forEach(Execution::cancelIfLate);
                idle = wasUsed.getAndSet(false) || !running.isEmpty() ? 0 : idle + 1;
            }
        } finally {
            hasThread.set(false);
            if (!running.isEmpty()) {
                // A statement was registered just as this timer thread was ending. Start a new thread to watch it.
                startUnlessRunning();
            }
        }
    }

    /** Cancels a statement that another thread is executing. */
    public static void cancel(Statement statement) throws SQLException {
        try {
            statement.cancel();
        } catch (SQLException failure) {
            // Agroal 3.2 rejects the call of a thread that is not in the connection's transaction.
            try {
                statement.unwrap(Statement.class).cancel();
            } catch (SQLException | RuntimeException failedAgain) {
                failure.addSuppressed(failedAgain);
                throw failure;
            }
        }
    }

    private final class Execution implements Undo {
        private final Statement statement;
        private final long deadline;
        private final int timeoutOfPool;

        /**
         * Keeps {@code close} from returning while the timer is cancelling the statement. Otherwise the cancellation
         * could hit the connection's next statement.
         */
        private final Lock cancelling = new ReentrantLock();

        private volatile boolean isCancelled;

        Execution(Statement statement, Duration timeout) throws SQLException {
            this.statement = statement;
            this.deadline = System.nanoTime() + timeout.toNanos();
            this.timeoutOfPool = statement.getQueryTimeout();
            if (timeoutOfPool != 0) {
                statement.setQueryTimeout(0);
            }
        }

        /**
         * Cancels the statement if it is past its deadline. This repeats at each poll, because a driver ignores the
         * cancellation of a statement that it has not sent yet.
         */
        void cancelIfLate() {
            if (System.nanoTime() - deadline < 0) {
                return;
            }
            cancelling.lock();
            try {
                if (running.contains(this)) {
                    isCancelled = true;
                    cancel(statement);
                }
            } catch (SQLException | RuntimeException failure) {
                RedactedSqlError.log(System.Logger.Level.DEBUG, "A statement could not be cancelled", failure);
            } finally {
                cancelling.unlock();
            }
        }

        /**
         * Stops watching the statement, and throws if it was cancelled in auto-commit mode. The statement's own result
         * cannot be trusted then: a commit that is cancelled while it waits for a synchronous standby reports success,
         * although a failover would lose it.
         */
        @Override
        public void close() throws SQLException {
            cancelling.lock();
            try {
                running.remove(this);
            } finally {
                cancelling.unlock();
            }
            if (timeoutOfPool != 0) {
                statement.setQueryTimeout(timeoutOfPool);
            }
            if (isCancelled && statement.getConnection().getAutoCommit()) {
                throw new SQLTimeoutException("The statement has timed out, and may have committed");
            }
        }
    }
}
