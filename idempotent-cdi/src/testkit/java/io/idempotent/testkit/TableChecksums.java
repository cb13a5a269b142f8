// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.testkit;

import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.idempotent.internal.store.sql.Dialect;
import io.idempotent.internal.store.sql.dialect.Dialects;
import io.idempotent.internal.store.sql.schema.ReportedUrl;
import org.jspecify.annotations.Nullable;

/** A checksum of each table's committed rows. The rows are streamed, so their number does not matter for memory. */
final class TableChecksums {
    private static final int FETCH_SIZE = 500;

    private final Set<String> ignored;
    private final Set<String> databases = new HashSet<>();
    private final Map<Table, Long> checksums = new LinkedHashMap<>();

    /** The reasons why tables or datasources cannot be read, by their names. */
    private final Map<String, String> unreadable = new TreeMap<>();

    private record Table(String database, @Nullable String schema, String name) {
        String qualify(String quote) {
            return Stream.of(schema, name)
                    .filter(Objects::nonNull)
                    .map(part -> quote + part.replace(quote, quote + quote) + quote)
                    .collect(Collectors.joining("."));
        }

        @Override
        public String toString() {
            return qualify("");
        }
    }

    TableChecksums(Set<String> ignored) {
        this.ignored = ignored;
    }

    boolean hasDatabase() {
        return !databases.isEmpty();
    }

    List<String> findChangesSince(TableChecksums earlier) {
        return checksums.keySet().stream()
                .filter(table -> !earlier.unreadable.containsKey(table.toString()))
                .filter(table -> !earlier.checksums.getOrDefault(table, 0L).equals(checksums.get(table)))
                .map(Table::toString)
                .toList();
    }

    /** Reads the tables, unless another datasource has led to the same database. */
    void addIfNew(Connection connection) throws SQLException {
        if (!databases.contains(identify(connection))) {
            add(connection);
        }
    }

    TableChecksums add(Connection connection) throws SQLException {
        databases.add(identify(connection));
        if (connection.getMetaData().getDatabaseProductName().equals("H2")) {
            readTablesLazily(connection);
        } else {
            readTables(connection);
        }
        return this;
    }

    private void readTables(Connection connection) throws SQLException {
        // PostgreSQL streams rows only in a transaction.
        boolean wasAutoCommit = connection.getAutoCommit();
        if (wasAutoCommit) {
            connection.setAutoCommit(false);
        }
        try {
            for (Table table : listTables(connection)) {
                try {
                    checksums.put(table, readChecksum(connection, table));
                } catch (SQLException failure) {
                    addUnreadable(table.toString(), failure);
                    // After an error, PostgreSQL rejects all further statements of the transaction. If that is not
                    // ours to roll back, the remaining tables would be named wrongly.
                    if (wasAutoCommit) {
                        connection.rollback();
                    } else {
                        requireAllReadable();
                    }
                }
            }
        } finally {
            if (wasAutoCommit) {
                connection.rollback();
                connection.setAutoCommit(true);
            }
        }
    }

    /**
     * H2 ignores the fetch size, and by default copies a whole result into memory. Below {@code REPEATABLE READ}, it can
     * discard parts of its file that a lazy query still needs.
     */
    private void readTablesLazily(Connection connection) throws SQLException {
        int isolation = connection.getTransactionIsolation();
        connection.setTransactionIsolation(Connection.TRANSACTION_REPEATABLE_READ);
        try {
            setLazy(connection, true);
            readTables(connection);
        } finally {
            setLazy(connection, false);
            connection.setTransactionIsolation(isolation);
        }
    }

    private static void setLazy(Connection connection, boolean isLazy) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute("SET LAZY_QUERY_EXECUTION " + isLazy);
        }
    }

    private static String identify(Connection connection) throws SQLException {
        DatabaseMetaData database = connection.getMetaData();
        // The whole URL counts, because a parameter can select the database. A generated one differs for each
        // connection, so the server is asked for its name instead.
        String server = ReportedUrl.read(database).isEmpty() ? readServerName(connection) : database.getURL();
        return server + " " + database.getUserName() + " " + connection.getCatalog();
    }

    private static String readServerName(Connection connection) throws SQLException {
        Optional<Dialect> dialect = Dialects.find(connection.getMetaData().getDatabaseProductName());
        return dialect.isPresent() ? dialect.get().serverBehindUrl(connection).orElse("") : "";
    }

    private List<Table> listTables(Connection connection) throws SQLException {
        String database = identify(connection);
        Set<String> systemSchemas = SystemSchemas.list(connection);
        List<Table> tables = new ArrayList<>();
        try (ResultSet found =
                connection.getMetaData().getTables(connection.getCatalog(), null, "%", new String[] {"TABLE"})) {
            while (found.next()) {
                Table table = new Table(database, found.getString("TABLE_SCHEM"), found.getString("TABLE_NAME"));
                // The drivers of MariaDB and MySQL report a schema as a catalog.
                String schema = table.schema() != null ? table.schema() : found.getString("TABLE_CAT");
                boolean isIgnored = Stream.of(table.name(), schema + "." + table.name(), schema + ".*")
                        .anyMatch(ignored::contains);
                if (!isIgnored && (schema == null || !systemSchemas.contains(schema))) {
                    tables.add(table);
                }
            }
        }
        return tables;
    }

    private static long readChecksum(Connection connection, Table table) throws SQLException {
        DatabaseMetaData database = connection.getMetaData();
        String query = "SELECT * FROM "
                + table.qualify(database.getIdentifierQuoteString().strip());
        try (Statement statement = connection.createStatement()) {
            // MySQL's own driver streams only with this special value.
            statement.setFetchSize(database.getDriverName().startsWith("MySQL") ? Integer.MIN_VALUE : FETCH_SIZE);
            try (ResultSet rows = statement.executeQuery(query)) {
                return RowHashes.sum(rows);
            }
        }
    }

    /** Leaves out the failure's message, which can quote a value. */
    void addUnreadable(String name, Exception failure) {
        String reason = failure instanceof SQLException error
                ? "SQLState " + error.getSQLState()
                : failure.getClass().getName();
        unreadable.put(name, reason);
    }

    /** Names what cannot be read, with the remedy. Returns empty if all tables were read. */
    Optional<String> explainUnreadable() {
        if (unreadable.isEmpty()) {
            return Optional.empty();
        }
        String reasons = unreadable.entrySet().stream()
                .map(each -> each.getKey() + " cannot be read (" + each.getValue() + "). ")
                .collect(Collectors.joining());
        return Optional.of(reasons + "If the call does not write there, pass Set.of(\""
                + String.join("\", \"", unreadable.keySet()) + "\") as the first argument.");
    }

    void requireAllReadable() {
        explainUnreadable().ifPresent(explanation -> {
            throw new UntestableCallError(explanation);
        });
    }
}
