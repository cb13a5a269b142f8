// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store.sql.schema;

import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;

import io.idempotent.internal.store.sql.DatabaseFeatures.Feature;
import io.idempotent.internal.store.sql.SqlDatabase;
import io.idempotent.internal.store.sql.StartupDialect;
import io.idempotent.internal.store.sql.statement.TableNames;
import io.idempotent.internal.support.settings.Message;
import io.idempotent.internal.support.settings.Problem;

/**
 * Decides with which schema the statements qualify the library's tables. The statements then find the tables even if
 * the application has switched a connection to a tenant's schema. This class never moves records. If several schemas
 * have the tables, it chooses none of them, because each may contain records.
 */
public final class HomeSchema {
    private static final String SETTING = "idempotent.sql.schema-name";

    /**
     * Matches the schema names that can be used safely in a statement. Other characters have a meaning in templates or
     * in SQL.
     */
    private static final Pattern QUOTABLE = Pattern.compile("[\\p{L}\\p{N}_$ .@-]+");

    private static final int MAX_NAMED = 5;

    private final StartupDialect dialect;
    private final Optional<String> configured;
    private final boolean hasTenants;
    private final Consumer<Problem> warnings;

    /** Reports that {@code idempotent.sql.schema-name} names a schema that does not exist, or not yet. */
    static final class MissingSchemaException extends SQLException {
        private static final long serialVersionUID = 1L;

        MissingSchemaException(String name) {
            super(SETTING + " is '" + name
                    + "', but this user sees no such schema. Create it and grant access, or correct the setting");
        }
    }

    /**
     * Creates an instance without accessing the database. The schema is decided in {@link #applyTo}.
     *
     * @param configured the value of {@code idempotent.sql.schema-name}, if it is set
     * @param hasTenants whether the application has a TenantResolver. Without one, tables outside the connection's
     *     default schema are taken to belong to another application
     */
    public HomeSchema(
            StartupDialect dialect, Optional<String> configured, boolean hasTenants, Consumer<Problem> warnings) {
        this.dialect = dialect;
        this.configured = configured;
        this.hasTenants = hasTenants;
        this.warnings = warnings;
    }

    /**
     * Makes a database's statements use qualified table names, if the schema is configured or can be detected. Call it
     * again after the tables may have been created.
     */
    public void applyTo(SqlDatabase database) throws SQLException {
        TableNames unqualified = database.tableNames();
        if (unqualified.schema().isEmpty()) {
            try (Connection connection = database.source().getConnection()) {
                database.useTables(
                        configured.isPresent()
                                ? checkConfiguredSchema(connection, unqualified, configured.get())
                                : detectSchema(database, connection, unqualified));
            }
        }
    }

    /**
     * Returns the table names qualified with the given schema, whose name may differ in case from the database's
     * spelling. Throws {@link MissingSchemaException} if the schema does not exist.
     */
    static TableNames named(Connection connection, TableNames unqualified, String name) throws SQLException {
        DatabaseMetaData metadata = connection.getMetaData();
        List<String> all = metadata.supportsSchemasInDataManipulation()
                ? Catalog.column(metadata.getSchemas(), "TABLE_SCHEM")
                : Catalog.column(metadata.getCatalogs(), "TABLE_CAT");
        Optional<String> schema = all.contains(name)
                ? Optional.of(name)
                : all.stream().filter(name::equalsIgnoreCase).findFirst();
        return names(metadata, unqualified, schema.orElseThrow(() -> new MissingSchemaException(name)));
    }

    private TableNames checkConfiguredSchema(Connection connection, TableNames unqualified, String name)
            throws SQLException {
        TableNames names = named(connection, unqualified, name);
        if (!hasTables(connection, names) && hasTables(connection, unqualified)) {
            warnings.accept(
                    new Problem(
                            Message.SCHEMA_WITHOUT_TABLES,
                            SETTING,
                            "schema " + name
                                    + " had no tables of the library, but the datasource's default schema has. Their records are not moved,"
                                    + " so retries of earlier calls run again. If they are this application's, name their schema instead"));
        }
        return names;
    }

    /**
     * Looks for the one schema that has the library's tables, and returns unqualified names if there is no such schema.
     * It does not search on a product whose schemas are whole databases. There, a routing datasource may lead to other
     * servers, on which the detected name could be wrong.
     */
    private TableNames detectSchema(SqlDatabase database, Connection connection, TableNames unqualified)
            throws SQLException {
        DatabaseMetaData metadata = connection.getMetaData();
        List<String> schemas = metadata.supportsSchemasInDataManipulation()
                ? new Catalog(connection).schemasWith(unqualified.reservation())
                : List.of();
        if (schemas.size() > 1) {
            warnOfSeveral(schemas);
            database.updateFeatures(found -> found.with(Feature.SEVERAL_SCHEMAS));
        } else if (schemas.size() == 1 && QUOTABLE.matcher(schemas.get(0)).matches()) {
            TableNames names = names(metadata, unqualified, schemas.get(0));
            if (hasTables(connection, unqualified)) {
                return names;
            }
            if (hasTenants && new Tables(connection, dialect, names).isReadable(names.reservation())) {
                warnOfOtherSchema(schemas.get(0));
                return names;
            }
        }
        return unqualified;
    }

    private boolean hasTables(Connection connection, TableNames names) throws SQLException {
        return new Tables(connection, dialect, names).exists(names.reservation());
    }

    private static TableNames names(DatabaseMetaData metadata, TableNames unqualified, String schema)
            throws SQLException {
        return unqualified.in(schema, metadata.getIdentifierQuoteString().strip());
    }

    private void warnOfSeveral(List<String> schemas) {
        String named =
                String.join(", ", schemas.stream().sorted().limit(MAX_NAMED).toList())
                        + (schemas.size() > MAX_NAMED ? " and more" : "");
        warnings.accept(new Problem(
                Message.TABLES_IN_SEVERAL_SCHEMAS,
                SETTING,
                "several schemas have the library's tables (" + named
                        + "), so each statement uses those of its connection's current schema. If tenants switch that schema, a"
                        + " duplicate can run again. Either provide a TenantResolver and set " + SETTING
                        + " to one schema for all tenants, or route the datasource by tenant and provide TenantDatabases;"
                        + " records are not moved, see"
                        + " docs/operations/multi-tenancy.md#if-several-schemas-have-the-tables."
                        + " If the other schemas belong to other"
                        + " applications, set it to this application's schema. Until then,"
                        + " idempotent.sql.group-reservations has no effect"));
    }

    private void warnOfOtherSchema(String schema) {
        warnings.accept(new Problem(
                Message.NOT_THE_DEFAULT_SCHEMA,
                SETTING,
                "the library uses its tables in schema " + schema
                        + ", which is not the datasource's default schema. Set " + SETTING
                        + " to confirm that, or to another schema if these tables belong to another application"));
    }
}
