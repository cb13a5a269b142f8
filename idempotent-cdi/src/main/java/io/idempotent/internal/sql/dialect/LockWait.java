// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.sql.dialect;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

import io.idempotent.internal.settings.Message;
import io.idempotent.internal.settings.Problem;
import io.idempotent.internal.settings.Warnings;
import io.idempotent.internal.sql.Undo;

/** What ends the wait of a statement for a lock. SQL has no standard for that. */
sealed interface LockWait {

    /** Limits the waits of the following statements, if the connection has a setting for that. */
    default Undo limit(Connection connection, Duration wait) throws SQLException {
        return Undo.NOTHING;
    }

    /** Limits how long one statement runs. Some drivers store the timeout with the connection. */
    default Undo limit(Statement statement, int seconds) throws SQLException {
        int before = statement.getQueryTimeout();
        statement.setQueryTimeout(seconds);
        return () -> statement.setQueryTimeout(before);
    }

    /** A setting of the whole database, which the library leaves alone. */
    record OfDatabase() implements LockWait {}

    /**
     * A setting of the session, which goes back to the application's pool.
     *
     * @param query returns the present value
     * @param command sets the value that is appended to it
     * @param unit of the value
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
         * After a lock timeout under XA, Db2's driver rejects all SQL until the rollback, which does not reset the setting. The pool must
         * then discard the connection, or the application's own transactions would get our timeout.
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

    /** The statement is cancelled. Its error does not tell a lock from a slow database. */
    enum Cancellation implements LockWait {
        BY_QUERY_TIMEOUT,
        /** For a driver whose query timeout does not end the wait. */
        BY_TIMER {
            @Override
            public Undo limit(Statement statement, int seconds) {
                return new Timer(statement, seconds);
            }
        }
    }

    /** Cancels a statement unless it is closed in time. A later cancellation could hit the application's next statement. */
    final class Timer implements Undo {
        private final CompletableFuture<Boolean> ended = new CompletableFuture<>();
        private final Statement statement;
        private volatile boolean isRunning = true;

        @SuppressWarnings("FutureReturnValueIgnored") // cancel() handles its own failure
        private Timer(Statement statement, int seconds) {
            this.statement = statement;
            ended.completeOnTimeout(false, seconds, TimeUnit.SECONDS).thenRun(this::cancel);
        }

        private synchronized void cancel() {
            try {
                if (isRunning) {
                    statement.cancel();
                }
            } catch (SQLException failure) {
                Warnings.log(new Problem(
                        Message.CANCEL_FAILED,
                        "idempotent.datasource",
                        "A statement could not be cancelled, and waits until its lock is released: SQLState "
                                + failure.getSQLState()));
            }
        }

        @Override
        public synchronized void close() {
            isRunning = false;
            ended.complete(true);
        }
    }
}
