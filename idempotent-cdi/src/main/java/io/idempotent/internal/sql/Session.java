// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.sql;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

import io.idempotent.internal.settings.Problem;
import io.idempotent.internal.settings.Warnings;
import io.idempotent.internal.sql.statement.NamedSql;
import io.idempotent.internal.sql.statement.Parameters;
import io.idempotent.internal.sql.statement.Sql;
import io.idempotent.internal.sql.statement.Text;
import io.idempotent.internal.tx.JtaTransaction;

/**
 * Runs statements on one connection for one piece of work. A session never commits or rolls back. In the library's own
 * transactions, it makes the dialect set the timeouts before the first statement that needs them. Closing the session
 * restores those timeouts.
 */
public final class Session implements AutoCloseable {

    private final Connection connection;
    private final SqlDatabase database;
    private final boolean isOwn;
    private Optional<Undo> timeouts = Optional.empty();

    private Session(Connection connection, SqlDatabase database, boolean isOwn) {
        this.connection = connection;
        this.database = database;
        this.isOwn = isOwn;
    }

    /** Creates a session that runs in one of the library's own transactions, or outside any transaction. */
    static Session own(Connection connection, SqlDatabase database) {
        return new Session(connection, database, true);
    }

    /**
     * Creates a session that runs in the caller's transaction. It does not set timeouts for that transaction, which
     * belongs to the application.
     */
    static Session inCallersTransaction(Connection connection, SqlDatabase database) {
        return new Session(connection, database, false);
    }

    /**
     * Returns the connection, for access to settings and metadata. Statements on the library's tables go through the
     * other methods of this class.
     */
    public Connection connection() {
        return connection;
    }

    /** Returns the timeouts and limits of the store. */
    public SqlDatabase.Options options() {
        return database.options();
    }

    public LockedKeys lockedKeys() {
        return database.lockedKeys();
    }

    /** Returns true unless this session runs in the caller's transaction. */
    public boolean isOwn() {
        return isOwn;
    }

    public boolean isAutoCommit() throws SQLException {
        return connection.getAutoCommit();
    }

    Optional<AbortWatch> watchForAbort() throws SQLException {
        return database.watchForAbort(connection);
    }

    /** Registers an action that runs when the current transaction has ended. It may run on any thread. */
    public void afterTransaction(Runnable action) {
        new JtaTransaction(database.registry(), database.registry().getTransactionKey()).onEnd(end -> action.run());
    }

    /**
     * Logs the problem for which the library rejects some work, and returns the exception to throw. Each kind of
     * problem is logged at most once a minute.
     */
    public IllegalStateException rejection(Problem problem) {
        return database.failures().rejection(database.datasource().concerning(problem));
    }

    /** Logs a warning that names this session's datasource. Any thread may call this method. */
    public void warn(Problem problem) {
        Warnings.log(database.datasource().concerning(problem));
    }

    /** Stores a value as a resource of the current transaction. */
    public void putResource(Object key, Object value) {
        database.registry().putResource(key, value);
    }

    /** Returns the value that {@link #putResource} has stored under this key in the current transaction, if any. */
    public <T> Optional<T> resource(Object key, Class<T> type) {
        return Optional.ofNullable(database.registry().getResource(key)).map(type::cast);
    }

    @Override
    public void close() throws SQLException {
        timeouts.orElse(Undo.NOTHING).close();
    }

    /**
     * A function that may throw {@link SQLException}. Its argument is usually a session, a statement or a result set.
     */
    @FunctionalInterface
    public interface SqlFunction<A, T> {
        T apply(A argument) throws SQLException;
    }

    /** Runs an INSERT, UPDATE or DELETE, and returns how many rows it changed. */
    public int update(Sql statement, Parameters parameters) throws SQLException {
        NamedSql sql = parsed(statement);
        return execute(sql, sql.textFor(parameters), List.of(parameters), database.dialect()::executeUpdate);
    }

    /** Sends an {@code INSERT … VALUES} as one statement with several rows. */
    public void insertAll(Sql statement, List<Parameters> rows) throws SQLException {
        NamedSql sql = parsed(statement);
        execute(sql, sql.textForRows(rows.size()), rows, PreparedStatement::executeUpdate);
    }

    /** Sends an {@code INSERT … VALUES … RETURNING} as one statement with several rows, and reads the returned rows. */
    public <T> List<T> insertAll(Sql statement, SqlFunction<ResultSet, T> reader, List<Parameters> rows)
            throws SQLException {
        NamedSql sql = parsed(statement);
        return execute(sql, sql.textForRows(rows.size()), rows, ready -> rows(ready, reader));
    }

    private NamedSql parsed(Sql statement) throws SQLException {
        if (!isOwn) {
            return database.statements().inCallersTransaction(statement);
        }
        Statements.Own own = database.statements().own(statement);
        if (own.needsTimeouts() && timeouts.isEmpty()) {
            timeouts = Optional.of(database.dialect().setTimeouts(connection, database.options()));
        }
        return own.sql();
    }

    /** Runs an insert and returns the id of the new row, or empty if the statement inserted no row. */
    public OptionalLong insert(Sql statement, Parameters parameters) throws SQLException {
        NamedSql sql = parsed(statement);
        try (PreparedStatement prepared = connection.prepareStatement(sql.text(), new String[] {"id"})) {
            return bindAndExecute(
                    sql,
                    prepared,
                    List.of(parameters),
                    ready -> ready.executeUpdate() == 0 ? OptionalLong.empty() : OptionalLong.of(generated(ready)));
        }
    }

    private static long generated(PreparedStatement statement) throws SQLException {
        try (ResultSet keys = statement.getGeneratedKeys()) {
            if (!keys.next()) {
                throw new SQLException("The database does not return the id that it gave to a row");
            }
            return keys.getLong(1);
        }
    }

    /** Runs a query and returns its first row, or empty if it has none. */
    public <T> Optional<T> first(Sql query, SqlFunction<ResultSet, T> reader, Parameters parameters)
            throws SQLException {
        return find(query, reader, parameters).stream().findFirst();
    }

    /** Runs a query and returns all its rows. */
    public <T> List<T> find(Sql query, SqlFunction<ResultSet, T> reader, Parameters parameters) throws SQLException {
        NamedSql sql = parsed(query);
        return execute(sql, sql.textFor(parameters), List.of(parameters), ready -> rows(ready, reader));
    }

    private static <T> List<T> rows(PreparedStatement statement, SqlFunction<ResultSet, T> reader) throws SQLException {
        try (ResultSet found = statement.executeQuery()) {
            List<T> rows = new ArrayList<>();
            while (found.next()) {
                rows.add(reader.apply(found));
            }
            return rows;
        }
    }

    private <T> T execute(NamedSql sql, String text, List<Parameters> rows, SqlFunction<PreparedStatement, T> execution)
            throws SQLException {
        try (PreparedStatement prepared = connection.prepareStatement(text)) {
            return bindAndExecute(sql, prepared, rows, execution);
        }
    }

    @SuppressWarnings("try") // the resource is only there to be closed
    private <T> T bindAndExecute(
            NamedSql sql,
            PreparedStatement statement,
            List<Parameters> rows,
            SqlFunction<PreparedStatement, T> execution)
            throws SQLException {
        Dialect dialect = database.dialect();
        int index = 0;
        Parameters ofDialect = dialect.parameters(this, sql);
        for (Parameters given : rows) {
            Parameters row = given.and(ofDialect);
            for (String name : sql.names()) {
                Object value = row.get(name);
                for (Object element : value instanceof List<?> list ? list : List.of(value)) {
                    dialect.bind(statement, ++index, name, stored(element));
                }
            }
        }
        try (Undo timeout = dialect.setQueryTimeout(this, statement, sql)) {
            return execution.apply(statement);
        }
    }

    /**
     * Converts a parameter value to the form that its column stores, and encodes text for the tables' character set.
     */
    private Object stored(Object value) {
        if (value instanceof Parameters.Array array) {
            return array.elements().stream().map(this::stored).toList();
        }
        if (value instanceof Optional<?> optional && optional.isPresent()) {
            return stored(optional.get());
        }
        if (value instanceof Row.OfMethod flag) {
            return database.isMethod(flag.operation()) ? 1 : 0;
        }
        return value instanceof Text text ? database.encoding().encode(text) : Row.columnValue(value);
    }
}
