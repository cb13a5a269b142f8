// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.sql;

import java.sql.Array;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Types;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BooleanSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import io.idempotent.spi.Bytes;

/**
 * One connection while a piece of work uses it. Never ends a transaction. In a transaction of our own it bounds how long
 * statements wait for locks: some do that themselves, before any other the bounds are set, and put back in the end.
 */
final class Session implements AutoCloseable {
    private static final String[] GENERATED = {"id"};

    /** What a statement says once for each of many values. */
    private static final Pattern REPEATED = Pattern.compile("\\[\\[(.*?)]]");

    private final Connection connection;
    private final Dialect dialect;
    private final Map<SqlStatement, String> statements;
    private final Map<SqlStatement, String> boundedStatements;
    private final SqlDatabase.Options options;
    private boolean needsBounds;
    private String putBack = "";

    /**
     * Uses a connection.
     *
     * @param statements what it is told, in the words of its database
     * @param boundedStatements those that can carry their own bounds, with them
     * @param ours whether the transaction is our own: the bounds of another one are not ours to set
     */
    Session(
            Connection connection,
            Dialect dialect,
            Map<SqlStatement, String> statements,
            Map<SqlStatement, String> boundedStatements,
            SqlDatabase.Options options,
            boolean ours) {
        this.connection = connection;
        this.dialect = dialect;
        this.statements = statements;
        this.boundedStatements = boundedStatements;
        this.options = options;
        this.needsBounds = ours;
    }

    /** The statements that follow wait for no other transaction. */
    void waitForNothing() throws SQLException {
        putBack = dialect.withoutWaiting(connection);
    }

    boolean isAutoCommit() throws SQLException {
        return connection.getAutoCommit();
    }

    BooleanSupplier isAborted() throws SQLException {
        return dialect.isAborted(connection);
    }

    int isolation() throws SQLException {
        return connection.getTransactionIsolation();
    }

    @Override
    public void close() throws SQLException {
        Dialect.execute(connection, putBack);
    }

    /** What is done with a session, a statement or a row. */
    @FunctionalInterface
    interface SqlFunction<A, T> {
        T apply(A argument) throws SQLException;
    }

    /** How many rows the step changed. */
    int update(SqlStatement step, Object... values) throws SQLException {
        return updateText(text(step), List.of(values));
    }

    /** The same for a step with repeated parts. */
    int updateMany(SqlStatement step, int repetitions, List<?> values) throws SQLException {
        return updateText(text(step, repetitions), values);
    }

    /** Whether the database has the step. */
    boolean has(SqlStatement step) {
        return !wording(step).isEmpty();
    }

    private String wording(SqlStatement step) {
        return statements.getOrDefault(step, "");
    }

    private String text(SqlStatement step) throws SQLException {
        String text = wording(step);
        if (needsBounds) {
            String bounded = boundedStatements.get(step);
            if (bounded != null) {
                return bounded;
            }
            putBack = dialect.bound(connection, options);
            needsBounds = false;
        }
        return text;
    }

    private String text(SqlStatement step, int repetitions) throws SQLException {
        return REPEATED.matcher(text(step))
                .replaceAll(found ->
                        Matcher.quoteReplacement(String.join(", ", Collections.nCopies(repetitions, found.group(1)))));
    }

    private int updateText(String text, List<?> values) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(text)) {
            return executed(statement, values, ready -> ready.execute() ? told(ready) : ready.getUpdateCount());
        }
    }

    /** Some steps tell themselves how many rows they changed, in no row or one. */
    private static int told(PreparedStatement statement) throws SQLException {
        try (ResultSet count = statement.getResultSet()) {
            return count.next() ? count.getInt(1) : 0;
        }
    }

    /** The id that the step gave to the row that it inserted; empty where it inserted none. */
    OptionalLong insert(SqlStatement step, Object... values) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(text(step), GENERATED)) {
            return executed(
                    statement,
                    List.of(values),
                    ready -> ready.executeUpdate() == 0 ? OptionalLong.empty() : OptionalLong.of(generated(ready)));
        }
    }

    private static long generated(PreparedStatement statement) throws SQLException {
        try (ResultSet keys = statement.getGeneratedKeys()) {
            if (!keys.next()) {
                throw new SQLException("The database does not tell the id that it gave to a row");
            }
            return keys.getLong(1);
        }
    }

    /** The first row that the step finds. */
    <T> Optional<T> first(SqlStatement step, SqlFunction<ResultSet, T> reader, Object... values) throws SQLException {
        return query(text(step), reader, List.of(values)).stream().findFirst();
    }

    /** All rows that the step finds. */
    <T> List<T> find(SqlStatement step, SqlFunction<ResultSet, T> reader, Object... values) throws SQLException {
        return query(text(step), reader, List.of(values));
    }

    /** All rows that a step with repeated parts finds. */
    <T> List<T> findMany(SqlStatement step, SqlFunction<ResultSet, T> reader, List<?> values) throws SQLException {
        return query(text(step, values.size()), reader, values);
    }

    private <T> List<T> query(String text, SqlFunction<ResultSet, T> reader, List<?> values) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(text)) {
            return executed(statement, values, ready -> rows(ready, reader));
        }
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

    /** Some drivers keep the time-out with the connection, which is the application's: so it is put back. */
    private <T> T executed(PreparedStatement statement, List<?> values, SqlFunction<PreparedStatement, T> execution)
            throws SQLException {
        bind(statement, values);
        if (!dialect.timesOutStatements()) {
            return execution.apply(statement);
        }
        int before = statement.getQueryTimeout();
        statement.setQueryTimeout(options.statementSeconds());
        try {
            return execution.apply(statement);
        } finally {
            statement.setQueryTimeout(before);
        }
    }

    private void bind(PreparedStatement statement, List<?> values) throws SQLException {
        int index = 0;
        for (Object value : values) {
            if (value instanceof List<?> many) {
                statement.setArray(++index, array(many));
            } else {
                bind(statement, ++index, value);
            }
        }
    }

    /** A list of values of one type, which PostgreSQL takes as a whole. Its driver takes byte arrays for what they are by the class only. */
    private Array array(List<?> values) throws SQLException {
        List<Object> kept = values.stream().map(Row::kept).toList();
        return kept.stream().allMatch(Bytes.class::isInstance)
                ? connection.createArrayOf(
                        "bytea",
                        kept.stream().map(Bytes.class::cast).map(Bytes::toArray).toArray(byte[][]::new))
                : connection.createArrayOf("int8", kept.toArray());
    }

    private static void bind(PreparedStatement statement, int index, Object given) throws SQLException {
        Object value = Row.kept(given);
        if (value instanceof Bytes bytes) {
            statement.setBytes(index, bytes.toArray());
        } else if (value instanceof Number number) {
            statement.setLong(index, number.longValue());
        } else if (value instanceof Optional<?> present && present.isEmpty()) {
            statement.setNull(index, Types.NULL);
        } else if (value instanceof Optional<?> present) {
            bind(statement, index, present.get());
        } else {
            statement.setString(index, value.toString());
        }
    }
}
