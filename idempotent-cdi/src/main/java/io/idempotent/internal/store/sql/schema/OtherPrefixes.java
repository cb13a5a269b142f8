// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store.sql.schema;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

import io.idempotent.internal.protocol.store.SecretRecords;
import io.idempotent.internal.store.sql.RedactedSqlError;
import io.idempotent.internal.store.sql.Row;
import io.idempotent.internal.store.sql.Session;
import io.idempotent.internal.store.sql.SqlDatabase;
import io.idempotent.internal.store.sql.statement.Parameters;
import io.idempotent.internal.store.sql.statement.Sql;
import io.idempotent.internal.store.sql.statement.TableNames;
import io.idempotent.internal.support.settings.Message;
import io.idempotent.internal.support.settings.Problem;
import io.idempotent.internal.support.settings.TablePrefix;

/**
 * Warns at startup if the table prefix may hide the application's records, because it was added, changed or removed.
 *
 * <p>The check looks at the library's tables that have another prefix and are in use, which means that they have
 * unexpired records or document numbers. Those may also be the tables of a second application. So it warns only if the
 * application's own tables are not in use yet, or if both have an operation or a series of the same name. It does not
 * depend on who created the tables, so it also works with a migration tool.
 */
final class OtherPrefixes {
    /** The number of rows that are read from each table, which keeps the cost independent of its size. */
    private static final Parameters SAMPLE = Parameters.of("limit", 1000);

    private final SqlDatabase database;
    private final TableNames own;

    OtherPrefixes(SqlDatabase database) {
        this.database = database;
        this.own = database.tableNames();
    }

    List<Problem> warnings() {
        try {
            List<TableNames> others = database.read(session -> findOthers(session.connection()));
            if (others.isEmpty()) {
                return List.of();
            }
            Set<String> ownNames = database.read(session -> readNamesInUse(session, own));
            return others.stream()
                    .flatMap(other -> findEvidence(other, ownNames).map(text -> warning(other, text)).stream())
                    .toList();
        } catch (Exception failure) {
            return List.of(new Problem(
                    Message.UNFINISHED_DATABASE_CHECKS,
                    TablePrefix.SETTING,
                    "Startup could not finish its checks for records in tables with another prefix: "
                            + RedactedSqlError.redact(failure).getMessage()));
        }
    }

    /**
     * Returns the tables with another prefix that are in the schema of the application's tables, or that the connection
     * finds without a schema. The latter matter if the schema and the prefix were changed together.
     */
    private List<TableNames> findOthers(Connection connection) throws SQLException {
        Catalog catalog = new Catalog(connection);
        String table = TableNames.DEFAULT.reservation();
        Set<String> prefixes = new TreeSet<>(catalog.prefixesOf(connection.getCatalog(), table));
        if (own.schema().isPresent()) {
            prefixes.addAll(catalog.prefixesOf(tables(connection, own).catalog(), table));
        }
        prefixes.remove(own.prefix().text());
        prefixes.removeIf(prefix -> !TablePrefix.isValid(prefix));
        List<TableNames> others = new ArrayList<>();
        for (String prefix : prefixes) {
            TableNames beside = new TableNames(new TablePrefix(prefix), own.schema(), own.quote());
            for (TableNames names : List.of(beside, beside.unqualified())) {
                if (tables(connection, names).exists(names.reservation())) {
                    others.add(names);
                    break;
                }
            }
        }
        return others;
    }

    private Tables tables(Connection connection, TableNames names) {
        return new Tables(connection, database.dialect(), names);
    }

    /** Returns why the other tables may have this application's records, or empty if nothing suggests that. */
    private Optional<String> findEvidence(TableNames other, Set<String> ownNames) {
        Set<String> otherNames;
        try {
            otherNames = database.read(session -> readNamesInUse(session, other));
        } catch (Exception unreadable) {
            RedactedSqlError.log(System.Logger.Level.DEBUG, other.reservation() + " could not be read", unreadable);
            return ownNames.isEmpty() ? Optional.of("cannot be read, and may have records") : Optional.empty();
        }
        if (ownNames.isEmpty() && !otherNames.isEmpty()) {
            return Optional.of("have records or document numbers, and the application's own have none");
        }
        return Collections.disjoint(ownNames, otherNames)
                ? Optional.empty()
                : Optional.of(
                        "have records or document numbers with the same operation or series as the application's own");
    }

    /**
     * Returns a sample of the names for which the given tables hold data, such as "operation pay" or "series invoice".
     * A name that occurs under two prefixes suggests that one application has used both.
     *
     * <p>The operations come from the newest unexpired records, and the series from the document numbers. The library's
     * own rows are left out, because every application has them. Their series have names in parentheses.
     */
    private static Set<String> readNamesInUse(Session session, TableNames names) throws SQLException {
        Sql records = Sql.of(
                Sql.Locks.NONE,
                "SELECT operation, CASE WHEN {ended} THEN 0 ELSE 1 END FROM " + names.of(names.reservation())
                        + " ORDER BY id DESC {limit}");
        Sql series = Sql.of(
                Sql.Locks.NONE,
                "SELECT series FROM " + names.of(names.series())
                        + " WHERE series NOT LIKE '(%' ORDER BY digest {limit}");
        Set<String> found = new HashSet<>(session.find(series, row -> "series " + Row.string(row, "series"), SAMPLE));
        List<Sampled> sample =
                session.find(records, row -> new Sampled(Row.string(row, "operation"), row.getInt(2) == 1), SAMPLE);
        Set<String> ofLibrary = Set.of(SecretRecords.OPERATION, Probe.OPERATION);
        for (Sampled row : sample) {
            if (row.isUnexpired() && !ofLibrary.contains(row.operation())) {
                found.add("operation " + row.operation());
            }
        }
        return found;
    }

    private record Sampled(String operation, boolean isUnexpired) {}

    private Problem warning(TableNames other, String evidence) {
        return new Problem(
                Message.RECORDS_UNDER_OTHER_PREFIX,
                TablePrefix.SETTING,
                "the application uses " + own.reservation() + ", but the tables " + other.reservation() + " and "
                        + other.series() + " " + evidence
                        + ". If they are this application's, retries of earlier calls run"
                        + " again, and document numbers repeat: "
                        + wayBack(other.prefix())
                        + "rename the tables (docs/operations/runbooks.md#changing-the-prefix). If they are another application's, add "
                        + TablePrefix.SETTING + ":" + Message.RECORDS_UNDER_OTHER_PREFIX.number()
                        + " to idempotent.suppress-checks");
    }

    /**
     * Returns the remedy of using the other tables as they are. There is none if their names have upper-case letters
     * that the database distinguishes, because the setting is always used in lower case.
     */
    private static String wayBack(TablePrefix other) {
        if (other.isEmpty()) {
            return "remove the prefix, or ";
        }
        return TablePrefix.parse(other.text()).equals(Optional.of(other))
                ? "set the prefix to " + other.text() + ", or "
                : "";
    }
}
