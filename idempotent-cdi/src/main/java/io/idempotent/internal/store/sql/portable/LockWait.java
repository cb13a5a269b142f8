// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store.sql.portable;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

import io.idempotent.internal.store.sql.Undo;
import io.idempotent.internal.store.sql.standard.StandardDialect;
import io.idempotent.internal.store.sql.standard.StatementTimer;
import io.idempotent.internal.support.settings.Message;
import io.idempotent.internal.support.settings.Problem;

/** The mechanism that limits how long a statement waits for a lock on one database. SQL has no standard for that. */
public sealed interface LockWait {

    /** Limits how long the following statements wait for locks, if the connection has a setting for that. */
    default Undo limit(Connection connection, Duration wait) throws SQLException {
        return Undo.NOTHING;
    }

    /**
     * Limits how long one statement runs. The old timeout is restored afterwards, because some drivers store it with
     * the connection.
     */
    default Undo limit(Statement statement, int seconds, Consumer<Problem> warnings) throws SQLException {
        int before = statement.getQueryTimeout();
        statement.setQueryTimeout(seconds);
        return () -> statement.setQueryTimeout(before);
    }

    /** The lock timeout is a setting of the whole database, which the library does not change. */
    record OfDatabase() implements LockWait {}

    /**
     * The lock timeout is a session setting, which is restored before the connection returns to the application's pool.
     *
     * @param query the query that returns the current timeout
     * @param command the statement that sets the timeout, once the value is appended to it
     * @param unit the unit of that value
     */
    record OfSession(String query, String command, Duration unit) implements LockWait {
        @Override
        public Undo limit(Connection connection, Duration wait) throws SQLException {
            long wanted = Math.max(1, wait.dividedBy(unit));
            long before = Long.parseLong(StandardDialect.query(connection, query));
            if (before == wanted) {
                return Undo.NOTHING;
            }
            StandardDialect.execute(connection, command + wanted);
            return () -> restore(connection, before);
        }

        /**
         * Restores the timeout, or aborts the connection if that fails. After a lock timeout under XA, Db2's driver
         * rejects all SQL until the rollback, and the rollback does not reset the timeout. Aborting makes the pool
         * discard the connection. Otherwise the application's own transactions would run with the library's timeout.
         */
        private void restore(Connection connection, long value) throws SQLException {
            try {
                StandardDialect.execute(connection, command + value);
            } catch (SQLException failure) {
                try {
                    connection.abort(Runnable::run);
                } catch (SQLException | RuntimeException second) {
                    failure.addSuppressed(second);
                }
                throw failure;
            }
        }
    }

    /**
     * The database has no lock timeout, so a waiting statement is cancelled. The resulting error does not distinguish a
     * lock from a slow database.
     */
    enum Cancellation implements LockWait {
        BY_QUERY_TIMEOUT,
        /**
         * A timer of the library cancels the statement, because the driver's query timeout does not end a wait for a
         * lock.
         */
        BY_TIMER {
            @Override
            public Undo limit(Statement statement, int seconds, Consumer<Problem> warnings) {
                return new Timer(statement, seconds, warnings);
            }
        }
    }

    /**
     * Cancels a statement after a timeout, unless the timer is closed first. It never cancels after it is closed,
     * because that could hit the application's next statement.
     */
    final class Timer implements Undo {
        private final CompletableFuture<Boolean> ended = new CompletableFuture<>();
        private final Statement statement;
        private final Consumer<Problem> warnings;
        private volatile boolean isRunning = true;

        @SuppressWarnings("FutureReturnValueIgnored") // cancel() handles its own failure
        private Timer(Statement statement, int seconds, Consumer<Problem> warnings) {
            this.warnings = warnings;
            this.statement = statement;
            ended.completeOnTimeout(false, seconds, TimeUnit.SECONDS).thenRun(this::cancel);
        }

        private synchronized void cancel() {
            try {
                if (isRunning) {
                    StatementTimer.cancel(statement);
                }
            } catch (SQLException failure) {
                warnings.accept(new Problem(
                        Message.CANCEL_FAILED,
                        "idempotent.datasource",
                        "A statement could not be cancelled, and waits until its lock is released: SQLState "
                                + failure.getSQLState()
                                + ". End the blocking transaction only if it belongs to a frozen node"));
            }
        }

        @Override
        public synchronized void close() {
            isRunning = false;
            ended.complete(true);
        }
    }
}
