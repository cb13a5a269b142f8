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
import io.idempotent.internal.tx.JtaTransaction;

/**
 * One connection while a piece of work uses it. Never ends a transaction. In a transaction of the library it has the dialect set
 * the timeouts before the first statement that needs them. Closing it restores what was changed.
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

    /** In a transaction of the library, or in none. */
    static Session own(Connection connection, SqlDatabase database) {
        return new Session(connection, database, true);
    }

    /** In the caller's transaction, whose timeouts are not the library's to set. */
    static Session inCallersTransaction(Connection connection, SqlDatabase database) {
        return new Session(connection, database, false);
    }

    /** For settings and metadata. Statements on the tables go through the methods below. */
    public Connection connection() {
        return connection;
    }

    /** The timeouts of the store. */
    public SqlDatabase.Options options() {
        return database.options();
    }

    /** Whether the transaction is the library's, and not the caller's. */
    public boolean isOwn() {
        return isOwn;
    }

    public boolean isAutoCommit() throws SQLException {
        return connection.getAutoCommit();
    }

    Optional<AbortWatch> watchForAbort() throws SQLException {
        return database.watchForAbort(connection);
    }

    /** Runs an action, on any thread, when the present transaction has ended. */
    public void afterTransaction(Runnable action) {
        new JtaTransaction(database.registry(), database.registry().getTransactionKey()).onEnd(end -> action.run());
    }

    /** Logs why a step is rejected, at most once a minute, and returns what to throw. */
    public IllegalStateException rejection(Problem problem) {
        return database.failures().rejection(problem);
    }

    /** Stores a value with the present transaction. */
    public void putResource(Object key, Object value) {
        database.registry().putResource(key, value);
    }

    /** A value that is stored with the present transaction. */
    public <T> Optional<T> resource(Object key, Class<T> type) {
        return Optional.ofNullable(database.registry().getResource(key)).map(type::cast);
    }

    @Override
    public void close() throws SQLException {
        timeouts.orElse(Undo.NOTHING).close();
    }

    /** What is done with a session, a statement or a row. */
    @FunctionalInterface
    public interface SqlFunction<A, T> {
        T apply(A argument) throws SQLException;
    }

    /** Returns how many rows the statement changed. */
    public int update(Sql statement, Parameters parameters) throws SQLException {
        NamedSql sql = parsed(statement);
        return execute(sql, sql.textFor(parameters), List.of(parameters), database.dialect()::executeUpdate);
    }

    /** Sends an {@code INSERT … VALUES} as one statement with several rows. */
    public void insertAll(Sql statement, List<Parameters> rows) throws SQLException {
        NamedSql sql = parsed(statement);
        execute(sql, sql.textForRows(rows.size()), rows, PreparedStatement::executeUpdate);
    }

    /** The same with a {@code RETURNING} clause. */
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

    /** Returns the id of the new row; empty if the statement inserted none. */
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

    /** The first row of a query. */
    public <T> Optional<T> first(Sql query, SqlFunction<ResultSet, T> reader, Parameters parameters)
            throws SQLException {
        return find(query, reader, parameters).stream().findFirst();
    }

    /** All rows of a query. */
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
        try (Undo timeout = dialect.setQueryTimeout(statement, sql, options())) {
            return execution.apply(statement);
        }
    }

    /** A value as its column stores it. */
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
        return value instanceof Text text ? database.encoding().encode(text) : Row.sanitized(value);
    }
}
