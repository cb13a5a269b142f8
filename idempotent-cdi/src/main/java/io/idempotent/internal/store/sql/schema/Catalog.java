// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store.sql.schema;

import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

import io.idempotent.internal.store.sql.CurrentSchema;
import org.jspecify.annotations.Nullable;

/**
 * Looks up tables and functions in the JDBC metadata. JDBC takes names as patterns in which an underscore matches any
 * character, so that a search for the prefix {@code a_} also finds the prefix {@code ab}. Each method therefore compares
 * the names that it gets back.
 */
public final class Catalog {
    private final Connection connection;
    private final DatabaseMetaData metadata;

    public Catalog(Connection connection) throws SQLException {
        this.connection = connection;
        this.metadata = connection.getMetaData();
    }

    /** Returns the schemas that have a table or view with this name. Synonyms do not count. */
    List<String> schemasWith(String table) throws SQLException {
        String[] types = column(metadata.getTableTypes(), "TABLE_TYPE").stream()
                .map(String::strip)
                .filter(type -> !type.equals("SYNONYM"))
                .toArray(String[]::new);
        List<String> schemas = new ArrayList<>();
        try (ResultSet tables = metadata.getTables(connection.getCatalog(), null, stored(table), types)) {
            while (tables.next()) {
                String schema = tables.getString("TABLE_SCHEM");
                if (table.equalsIgnoreCase(tables.getString("TABLE_NAME")) && schema != null) {
                    schemas.add(schema);
                }
            }
        }
        return schemas;
    }

    /** Returns whether the connection's current schema has a table, view or synonym with this name. */
    public boolean hasTable(String table) throws SQLException {
        ResultSet tables =
                metadata.getTables(connection.getCatalog(), CurrentSchema.of(connection), stored(table), null);
        return column(tables, "TABLE_NAME").stream().anyMatch(table::equalsIgnoreCase);
    }

    boolean hasNotNullColumn(@Nullable String catalog, @Nullable String schema, String table) throws SQLException {
        try (ResultSet columns = metadata.getColumns(catalog, schema, stored(table), null)) {
            while (columns.next()) {
                if (table.equalsIgnoreCase(columns.getString("TABLE_NAME"))
                        && "NO".equals(columns.getString("IS_NULLABLE"))) {
                    return true;
                }
            }
            return false;
        }
    }

    /** Returns whether a schema has a function with this name. */
    public boolean hasFunction(@Nullable String schema, String function) throws SQLException {
        ResultSet functions = metadata.getFunctions(connection.getCatalog(), schema, stored(function));
        return column(functions, "FUNCTION_NAME").stream().anyMatch(function::equalsIgnoreCase);
    }

    /**
     * Returns what precedes {@code end} in the names of all tables that end with it, in any schema of a catalog. The
     * results are in lower case, unless the database distinguishes the case of unquoted names.
     */
    List<String> prefixesOf(@Nullable String catalog, String end) throws SQLException {
        boolean isCaseSensitive = metadata.supportsMixedCaseIdentifiers();
        List<String> tables = column(metadata.getTables(catalog, null, "%" + stored(end), null), "TABLE_NAME");
        return tables.stream()
                .map(name -> isCaseSensitive ? name : name.toLowerCase(Locale.ROOT))
                .filter(name -> name.endsWith(end))
                .map(name -> name.substring(0, name.length() - end.length()))
                .distinct()
                .toList();
    }

    /** Returns an unquoted name as the database stores it. */
    String stored(String name) throws SQLException {
        return metadata.storesUpperCaseIdentifiers() ? name.toUpperCase(Locale.ROOT) : name;
    }

    /** Returns the values of one column that are not NULL, and closes the result set. */
    static List<String> column(ResultSet rows, String name) throws SQLException {
        try (rows) {
            List<String> values = new ArrayList<>();
            while (rows.next()) {
                Optional.ofNullable(rows.getString(name)).ifPresent(values::add);
            }
            return values;
        }
    }
}
