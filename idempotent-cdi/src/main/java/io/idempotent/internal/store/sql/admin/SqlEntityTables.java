// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store.sql.admin;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Optional;

import io.idempotent.internal.store.sql.RedactedSqlError;
import io.idempotent.internal.store.sql.Session;
import io.idempotent.internal.store.sql.SqlDatabase;

/**
 * Observes whether the tables of the application's entities are new. A provider only logs a drop that fails, for example
 * for lack of a privilege, so its setting proves nothing.
 */
public final class SqlEntityTables {
    /** The class of the SQL states for a missing table. */
    private static final String UNKNOWN_NAME = "42";

    private final SqlDatabase database;

    SqlEntityTables(SqlDatabase database) {
        this.database = database;
    }

    /** What a table shows. */
    public enum Age {
        /** The table has no row from before this start. */
        NEW,
        /** The table may have such rows. */
        OLD,
        /** There is no such table, for example because its entity is abstract. */
        MISSING
    }

    /**
     * Examines a table, and remembers its id for the next start. If the ids do not tell, a table is new if it has no more
     * rows than the load script inserts.
     */
    public Age examine(String table, int loadedRows) throws Exception {
        try {
            Optional<Boolean> hasNewId = database.inNewTransaction(session -> replaceId(session, table));
            int allowed = hasNewId.isPresent() ? 0 : loadedRows;
            boolean isNew =
                    hasNewId.orElse(false) || database.inNewTransaction(session -> hasAtMost(session, table, allowed));
            return isNew ? Age.NEW : Age.OLD;
        } catch (Exception failure) {
            if (RedactedSqlError.databaseErrors(failure).stream()
                    .anyMatch(error -> String.valueOf(error.getSQLState()).startsWith(UNKNOWN_NAME))) {
                return Age.MISSING;
            }
            throw failure;
        }
    }

    /** Returns whether the table's id has changed, or empty if one of the two ids is unknown. */
    private Optional<Boolean> replaceId(Session session, String table) throws SQLException {
        Optional<Long> id = database.dialect().tableId(session.connection(), table);
        if (id.isEmpty()) {
            return Optional.empty();
        }
        ExtraRow row = ExtraRow.of("table ids", "(id of table " + table + ")", table);
        Optional<Long> earlier = row.read(session);
        if (earlier.isEmpty()) {
            row.insert(session);
        }
        row.set(session, id.get());
        return earlier.map(known -> !known.equals(id.get()));
    }

    private static boolean hasAtMost(Session session, String table, int rows) throws SQLException {
        try (Statement statement = session.connection().createStatement()) {
            statement.setMaxRows(rows + 1);
            try (ResultSet found = statement.executeQuery("SELECT 1 FROM " + table)) {
                int count = 0;
                while (found.next()) {
                    count++;
                }
                return count <= rows;
            }
        }
    }
}
