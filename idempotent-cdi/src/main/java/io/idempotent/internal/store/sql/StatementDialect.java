// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store.sql;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

import io.idempotent.internal.store.sql.statement.NamedSql;
import io.idempotent.internal.store.sql.statement.Parameters;
import io.idempotent.internal.store.sql.statement.Sql;
import io.idempotent.spi.Bytes;

/** How a database takes statements: their text, parameters, timeouts and errors. A {@link Session} uses it. */
public interface StatementDialect {

    /**
     * Classifies a database error. If one failure contains several errors, the constant that is declared first wins.
     */
    enum Fault {
        /** A unique constraint rejected the row, because its value exists already. */
        DUPLICATE,
        /** The statement may succeed if it is retried in a new transaction, for example after a deadlock. */
        TRANSIENT,
        /**
         * A lock timeout has rolled back the whole transaction. In the caller's transaction this must never be reported
         * as "in progress", because the caller's earlier work is lost.
         */
        ROLLED_BACK,
        /** Another transaction held a row for longer than the lock timeout. Only the statement has failed. */
        LOCKED,
        /** Any other error. Callers must never treat it as one of the kinds above. */
        OTHER;

        /**
         * Returns whether a statement waited too long for a lock, no matter whether only the statement or its whole
         * transaction has failed. Use this method only for the library's own transactions, which are rolled back in
         * both cases.
         */
        public boolean isLockTimeout() {
            return this == LOCKED || this == ROLLED_BACK;
        }
    }

    /**
     * Returns the SQL text for each placeholder in the statement templates, except for the table names.
     *
     * <p>The shared statements use three placeholders. <code>{now}</code> is the database's time in milliseconds since
     * 1970; it is constant within a statement, and not later than the data that the statement sees.
     * <code>{present}</code> has the same unit, but is the latest time that the database can report.
     * <code>{limit}</code> limits a query to <code>:limit</code> rows.
     */
    Map<String, String> placeholders(SqlOptions options);

    /** Returns the template of a statement that runs in one of the library's own transactions. */
    String template(Sql statement);

    /**
     * Returns the template of a statement for use in the caller's transaction. The text can differ from that of
     * {@link #template}, which is for the library's own transactions. The reason is that a statement in the caller's
     * transaction must not wait for calls with other keys.
     */
    String templateInCallers(Sql statement);

    /** Binds one parameter. The value is {@link Bytes}, a number, a string, or an empty {@link Optional} for NULL. */
    void bind(PreparedStatement statement, int index, String name, Object value) throws SQLException;

    /**
     * Returns the values of the parameters that a statement has only in this dialect. For example, a dialect may pass
     * the database's time as a parameter instead of using an SQL expression.
     */
    default Parameters parameters(Session session, NamedSql sql) throws SQLException {
        return Parameters.NONE;
    }

    /** Runs a statement that returns rows. */
    default ResultSet executeQuery(PreparedStatement statement, NamedSql sql) throws SQLException {
        return statement.executeQuery();
    }

    /**
     * Runs a statement that changes rows, and returns how many it changed. Some statements report that number in a
     * result set, in which no row means zero.
     */
    default int executeUpdate(PreparedStatement statement) throws SQLException {
        if (!statement.execute()) {
            return statement.getUpdateCount();
        }
        try (ResultSet count = statement.getResultSet()) {
            return count.next() ? count.getInt(1) : 0;
        }
    }

    Fault fault(SQLException error);

    /**
     * Returns whether the error has aborted a transaction because another transaction has changed a row since the
     * snapshot of the aborted one.
     */
    default boolean isSnapshotConflict(SQLException error) {
        return false;
    }

    /** Returns how long a connection waits for a reply of the database, or empty if the driver cannot limit that. */
    default Optional<Duration> networkTimeout(SqlOptions options) {
        return Optional.of(options.networkTimeout());
    }

    /**
     * Returns a variant of the SQL template that can be sent without calling {@link #setTimeouts} first, for example
     * because it sets its own timeouts. That saves round trips. Returns empty if the dialect has no such variant.
     */
    Optional<String> withTimeouts(Sql statement, String template);

    /**
     * Limits how long the following statements wait for locks. If the database supports it, this also limits how long
     * an idle transaction keeps its locks. It is called only in the library's own transactions.
     */
    Undo setTimeouts(Connection connection, SqlOptions options) throws SQLException;

    /** Remembers the id that the session has generated last, which the application may read after the library's inserts. */
    default Undo preserveGeneratedId(Connection connection) throws SQLException {
        return Undo.NOTHING;
    }

    /** Limits how long one statement runs. */
    Undo setQueryTimeout(Session session, Statement statement, NamedSql sql) throws SQLException;

    /**
     * Runs and commits a single statement, for example {@link ClaimDialect#reserve}, outside the caller's transaction. A dialect
     * uses auto-commit mode for this if its timeouts work in that mode.
     */
    default <T> T writeApart(Session.Runner runner, Session.SqlFunction<Session, T> work) throws Exception {
        return runner.inNewTransaction(work);
    }

    /** Returns the outcome, or only how its call has ended if the database would reject a statement of that size. */
    default Bytes fitted(Session session, Bytes outcome) throws SQLException {
        return outcome;
    }
}
