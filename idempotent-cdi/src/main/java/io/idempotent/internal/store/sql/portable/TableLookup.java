// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store.sql.portable;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

import io.idempotent.internal.store.sql.CurrentSchema;
import io.idempotent.internal.store.sql.StartupDialect;
import io.idempotent.internal.store.sql.StartupDialect.IndexColumn;

/** How startup finds the schema and the indexes of a table on the database of a {@link Vendor}. */
public sealed interface TableLookup {

    /** Implements {@link StartupDialect#schemaOf}. */
    default Optional<String> schemaOf(Connection connection, String table) throws SQLException {
        return Optional.empty();
    }

    /** Implements {@link StartupDialect#indexColumns}. */
    default Optional<List<IndexColumn>> indexColumns(Connection connection, String table, boolean onlyUnique)
            throws SQLException {
        return Optional.empty();
    }

    /** An unqualified name always means a table in the connection's current schema, so the JDBC metadata is enough. */
    record InCurrentSchema() implements TableLookup {}

    /**
     * An unqualified name can be a synonym for a table in another schema.
     *
     * @param query finds the table's schema, given the name in upper case and the current schema
     */
    record ThroughSynonyms(String query) implements TableLookup {
        @Override
        public Optional<String> schemaOf(Connection connection, String table) throws SQLException {
            try (PreparedStatement statement = connection.prepareStatement(query)) {
                statement.setString(1, table.toUpperCase(Locale.ROOT));
                statement.setString(2, CurrentSchema.of(connection));
                return readFirstValue(statement);
            }
        }
    }

    /**
     * Reads SQL Server's catalog views, which show a table to every user who has a privilege on it. {@code OBJECT_ID}
     * resolves a name as a statement does: first in the user's default schema, and then in {@code dbo}.
     *
     * <p>The driver's {@code getIndexInfo} is unusable in versions 13.1 to 13.3. It needs the privilege {@code VIEW
     * DATABASE STATE}, and fails if the server and the database have different collations.
     */
    record ByObjectId() implements TableLookup {
        private static final String SCHEMA = """
                SELECT s.name FROM sys.objects o JOIN sys.schemas s ON s.schema_id = o.schema_id
                WHERE o.object_id = OBJECT_ID(?)""";

        /** A column with the key ordinal 0 is stored in the index, but is not part of its key. */
        private static final String INDEX_COLUMNS = """
                SELECT i.name, c.name FROM sys.indexes i
                JOIN sys.index_columns k ON k.object_id = i.object_id AND k.index_id = i.index_id
                JOIN sys.columns c ON c.object_id = k.object_id AND c.column_id = k.column_id
                WHERE i.object_id = OBJECT_ID(?) AND k.key_ordinal > 0""";

        @Override
        public Optional<String> schemaOf(Connection connection, String table) throws SQLException {
            try (PreparedStatement statement = connection.prepareStatement(SCHEMA)) {
                statement.setNString(1, table);
                return readFirstValue(statement);
            }
        }

        @Override
        public Optional<List<IndexColumn>> indexColumns(Connection connection, String table, boolean onlyUnique)
                throws SQLException {
            String query = INDEX_COLUMNS
                    + (onlyUnique ? " AND i.is_unique = 1 AND i.is_disabled = 0" : "")
                    + " ORDER BY i.index_id, k.key_ordinal";
            List<IndexColumn> columns = new ArrayList<>();
            try (PreparedStatement statement = connection.prepareStatement(query)) {
                statement.setNString(1, table);
                try (ResultSet rows = statement.executeQuery()) {
                    while (rows.next()) {
                        columns.add(new IndexColumn(rows.getString(1), rows.getString(2)));
                    }
                }
            }
            return Optional.of(columns);
        }
    }

    private static Optional<String> readFirstValue(PreparedStatement query) throws SQLException {
        try (ResultSet found = query.executeQuery()) {
            return found.next() ? Optional.of(found.getString(1)) : Optional.empty();
        }
    }
}
