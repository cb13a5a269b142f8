// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store.sql.schema;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

import io.idempotent.internal.store.sql.CurrentSchema;
import io.idempotent.internal.store.sql.Migration;
import io.idempotent.internal.store.sql.Row;
import io.idempotent.internal.store.sql.StartupDialect;
import io.idempotent.internal.store.sql.StartupDialect.IndexColumn;
import io.idempotent.internal.store.sql.statement.TableNames;
import io.idempotent.internal.value.outcome.CallerTag;
import io.idempotent.spi.Digest;
import io.idempotent.spi.Fingerprint;
import org.jspecify.annotations.Nullable;

import static io.idempotent.internal.store.sql.schema.Column.binary;
import static io.idempotent.internal.store.sql.schema.Column.number;
import static io.idempotent.internal.store.sql.schema.Column.text;

/** Inspects the tables that the statements of a connection would use, in whichever schema the database finds them. */
final class Tables {

    /** The number of bytes that are stored in addition to a result: its kind, its trace and its caller. */
    private static final int ENVELOPE = 26 + CallerTag.LENGTH;

    /** The columns that the reservation table must have. */
    private static final List<Column> RESERVATIONS = List.of(
            number("id"),
            binary("digest", Digest.LENGTH),
            text("tenant_id", Row.TENANT_LENGTH),
            text("operation", Row.OPERATION_LENGTH),
            text("key_text", Row.KEY_LENGTH),
            text("state", 1),
            binary("owner", Row.OWNER_LENGTH),
            binary("fingerprint", Fingerprint.LENGTH),
            number("attempt"),
            number("reserved_at"),
            number("lease_until"),
            number("expires_at"),
            number("handled_at").optional(),
            binary("result", 0).optional(),
            text("failure_note", Row.FAILURE_LENGTH).optional(),
            text("recovery", 1),
            number("doubt_at").optional(),
            text("doubt_reason", 1).optional(),
            number("asked"),
            number("ask_at").optional(),
            text("verdict_note", Row.VERDICT_LENGTH).optional());

    /** The columns that migrations add to the reservation table. */
    private static final List<Column> MIGRATED = List.of(
            binary("fingerprint_by_name", Fingerprint.LENGTH).optional(),
            number("of_method").optional());

    /** The columns that the lease table must have. */
    private static final List<Column> LEASES =
            List.of(number("reservation_id"), binary("owner", Row.OWNER_LENGTH), number("lease_until"));

    /** The columns that the table of document numbers must have. */
    private static final List<Column> NUMBERS = List.of(
            binary("digest", Digest.LENGTH),
            text("tenant_id", Row.TENANT_LENGTH),
            text("series", Row.SERIES_LENGTH),
            number("last_number"));

    private final Connection connection;
    private final StartupDialect dialect;
    private final TableNames names;

    Tables(Connection connection, StartupDialect dialect, TableNames names) {
        this.names = names;
        this.connection = connection;
        this.dialect = dialect;
    }

    /**
     * Returns one sentence for each way in which the tables differ from the first version of the schema. Later
     * migrations are checked separately.
     *
     * @param overhead how many bytes encryption adds to a result
     * @param ifMissing the remedy for a table that does not exist
     */
    List<String> differences(int maxResult, int overhead, String ifMissing) throws SQLException {
        List<String> problems = new ArrayList<>();
        List<String> unreadable = new ArrayList<>();
        for (Map.Entry<String, List<Column>> table : List.of(
                Map.entry(names.reservation(), RESERVATIONS),
                Map.entry(names.lease(), LEASES),
                Map.entry(names.series(), NUMBERS))) {
            try {
                problems.addAll(findDifferences(table.getKey(), table.getValue()));
            } catch (SQLException failure) {
                unreadable.add(names.of(table.getKey()) + " cannot be read: " + failure.getMessage());
            }
        }
        if (!unreadable.isEmpty()) {
            problems.add(remedyIfUnreadable(ifMissing) + ". " + String.join("; ", unreadable));
        }
        if (problems.isEmpty()) {
            if (!readIndexes(names.reservation(), true).containsValue(List.of("digest"))) {
                problems.add(
                        names.reservation() + ".digest has no unique constraint (" + names.prefixed("uk_idem")
                                + ") of its own, which a partitioned table can have only if it is partitioned by HASH (digest)");
            }
            checkResultLength(maxResult, ENVELOPE + overhead).ifPresent(problems::add);
        }
        return problems;
    }

    /**
     * Returns the key columns of the lease table and the table of document numbers that have no unique index, in the
     * form {@code table.column}.
     */
    List<String> withoutPrimaryKey() throws SQLException {
        List<String> columns = new ArrayList<>();
        for (Map.Entry<String, String> key :
                List.of(Map.entry(names.lease(), "reservation_id"), Map.entry(names.series(), "digest"))) {
            if (!readIndexes(key.getKey(), true).containsValue(List.of(key.getValue())) && isReadable(key.getKey())) {
                columns.add(key.getKey() + "." + key.getValue());
            }
        }
        return columns;
    }

    /** Returns whether an index of the reservation table begins with the id. A partitioned table may lack one. */
    boolean hasIndexOnId() throws SQLException {
        return readIndexes(names.reservation(), false).values().stream()
                .anyMatch(columns -> columns.get(0).equals("id"));
    }

    /**
     * Returns one sentence for each column of a migration that is missing or does not fit. The list is empty if the
     * migration has run.
     */
    List<String> differences(Migration migration) throws SQLException {
        return findDifferences(
                names.reservation(),
                MIGRATED.stream()
                        .filter(column -> migration.columns().contains(column.name()))
                        .toList());
    }

    String remedyIfUnreadable(String ifMissing) {
        return "The library looked in " + describeSearchedSchema()
                + ". If the tables are in another schema, set idempotent.sql.schema-name, or leave that unset"
                + " and change the datasource's default schema (docs/operations/tables.md#another-schema). If they"
                + " are in this one, grant this user access to them and the schema (docs/operations/tables.md#privileges)."
                + " If they do not exist, " + ifMissing;
    }

    /** Returns the schema in which the statements look for the tables. Some drivers call it a catalog. */
    private String describeSearchedSchema() {
        try {
            String schema = names.schema().orElse(CurrentSchema.of(connection));
            String name = schema != null || connection.getMetaData().supportsSchemasInDataManipulation()
                    ? schema
                    : connection.getCatalog();
            return name == null
                    ? "the connection's default schema, which is unset or does not exist"
                    : "the schema '" + name + "'";
        } catch (SQLException unknown) {
            return "the connection's default schema";
        }
    }

    private List<String> findDifferences(String table, List<Column> expected) throws SQLException {
        Map<String, Column> actual = readColumns(table);
        if (actual.values().stream().allMatch(Column::nullable)
                && !expected.stream().allMatch(Column::nullable)
                && new Catalog(connection).hasNotNullColumn(catalog(), findSchema(), table)) {
            return List.of(table
                    + " is not read as a plain table: the catalog has its NOT NULL constraints, but a query does not."
                    + " On Citus, leave it undistributed on the coordinator (docs/operations/scaling.md#citus)");
        }
        return expected.stream()
                .flatMap(column ->
                        column.differenceIn(actual).map(text -> table + "." + column.name() + " " + text).stream())
                .toList();
    }

    /**
     * Returns a problem if the result column is too short for the largest result. Some databases cut a longer value
     * without an error, so that duplicates would get only a part of the result.
     */
    private Optional<String> checkResultLength(int maxResult, int envelope) throws SQLException {
        return Optional.ofNullable(readColumns(names.reservation()).get("result"))
                .filter(result -> result.isShorterThan(maxResult + envelope))
                .map(result -> names.reservation() + ".result holds " + result.length()
                        + " bytes, but idempotent.max-result is "
                        + maxResult
                        + ". Give the column the type that it has in schema.sql, or set idempotent.max-result to at most "
                        + (result.length() - envelope));
    }

    /**
     * Returns whether a table exists, even if this user may not read it. If an unreadable table counted as missing, a
     * second table would be created in another schema, and would hide the records of the first.
     */
    boolean exists(String table) throws SQLException {
        return dialect.schemaOf(connection, names.of(table)).isPresent()
                || (!dialect.lacksTable(connection, names, table) && isReadable(table));
    }

    boolean isReadable(String table) {
        try {
            return !readColumns(table).isEmpty();
        } catch (SQLException missing) {
            return false;
        }
    }

    /**
     * Returns whether the reservation table exists and has the index with this default name. Any prefix counts, because
     * a table that was renamed to another prefix keeps the names of its indexes, and must not get them a second time.
     */
    boolean hasIndex(String defaultName) throws SQLException {
        return exists(names.reservation())
                && readIndexes(names.reservation(), false).keySet().stream()
                        .anyMatch(name -> name.endsWith(defaultName));
    }

    /** Returns whether the reservation table has all columns of a migration. Their types are not checked. */
    boolean hasColumnsOf(Migration migration) throws SQLException {
        return exists(names.reservation())
                && readColumns(names.reservation()).keySet().containsAll(migration.columns());
    }

    private Map<String, Column> readColumns(String table) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet none = statement.executeQuery("SELECT * FROM " + names.of(table) + " WHERE 1 = 0")) {
            return Column.of(none.getMetaData());
        }
    }

    /** Returns the column names of each index of a table, by index name. All names are in lower case. */
    private Map<String, List<String>> readIndexes(String name, boolean onlyUnique) throws SQLException {
        Optional<List<IndexColumn>> ofDialect = dialect.indexColumns(connection, names.of(name), onlyUnique);
        Map<String, List<String>> columnsOfIndex = new HashMap<>();
        for (IndexColumn found : ofDialect.isPresent() ? ofDialect.get() : readIndexColumnsOfDriver(name, onlyUnique)) {
            columnsOfIndex
                    .computeIfAbsent(found.index().toLowerCase(Locale.ROOT), any -> new ArrayList<>())
                    .add(found.column().toLowerCase(Locale.ROOT));
        }
        return columnsOfIndex;
    }

    private List<IndexColumn> readIndexColumnsOfDriver(String name, boolean onlyUnique) throws SQLException {
        String table = new Catalog(connection).stored(name);
        List<IndexColumn> columns = new ArrayList<>();
        try (ResultSet rows = connection.getMetaData().getIndexInfo(catalog(), findSchema(), table, onlyUnique, true)) {
            while (rows.next()) {
                columns.add(new IndexColumn(
                        String.valueOf(rows.getString("INDEX_NAME")), String.valueOf(rows.getString("COLUMN_NAME"))));
            }
        }
        return columns;
    }

    /**
     * Returns the catalog for metadata queries. That is the schema of the tables if the driver calls a schema a
     * catalog.
     */
    @Nullable
    String catalog() throws SQLException {
        return names.schema().isEmpty() || connection.getMetaData().supportsSchemasInDataManipulation()
                ? connection.getCatalog()
                : names.schema().get();
    }

    /**
     * Returns the schema that contains the tables, for metadata queries. With a search path, that need not be the
     * connection's current schema.
     */
    private @Nullable String findSchema() throws SQLException {
        Optional<String> found =
                names.schema().isPresent() ? names.schema() : dialect.schemaOf(connection, names.reservation());
        return found.isPresent() ? found.get() : CurrentSchema.of(connection);
    }
}
