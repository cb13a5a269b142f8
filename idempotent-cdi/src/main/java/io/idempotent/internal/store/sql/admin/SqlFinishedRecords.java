// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store.sql.admin;

import java.time.Duration;
import java.util.List;

import io.idempotent.internal.store.sql.Row;
import io.idempotent.internal.store.sql.SqlDatabase;
import io.idempotent.internal.store.sql.statement.Parameters;
import io.idempotent.internal.store.sql.statement.Sql;

/** Finds and deletes the records of an operation's finished calls. Running calls and calls in doubt keep theirs. */
public final class SqlFinishedRecords {
    /** The query takes no lock, because it also reads the rows of other applications. */
    private static final Sql PAGE = Sql.of(Sql.Locks.NONE, """
            SELECT id, operation FROM {reservation}
            WHERE id > :after_id AND state = 'S' AND operation IN (:operation) AND reserved_at <= {now} - :delay
            ORDER BY id {limit}""");

    private static final Sql DELETE = Sql.of(Sql.Locks.SEVERAL, """
            DELETE FROM {reservation} WHERE id = :id AND state = 'S'""");

    private final SqlDatabase database;

    SqlFinishedRecords(SqlDatabase database) {
        this.database = database;
    }

    private record Found(long id, String operation) {}

    /** Returns whether the operation has a finished record of at least this age. */
    public boolean exist(String operation, Duration age) throws Exception {
        return !findPage(operation, age, 0).isEmpty();
    }

    /** Deletes those records, and returns their number. */
    public int delete(String operation, Duration age) throws Exception {
        // A column can compare names without their case, so they are compared again.
        List<String> names =
                new SqlOperationNames(database).listedNames(operation).toList();
        int deleted = 0;
        List<Found> page = findPage(operation, age, 0);
        while (!page.isEmpty()) {
            deleted += delete(page.stream()
                    .filter(found -> names.contains(found.operation()))
                    .toList());
            page = findPage(operation, age, page.getLast().id());
        }
        return deleted;
    }

    private List<Found> findPage(String operation, Duration age, long afterId) throws Exception {
        return database.inNewTransaction(session -> session.find(
                PAGE,
                row -> new Found(row.getLong("id"), Row.string(row, "operation")),
                Parameters.of("operation", database.spellings(operation))
                        .and("delay", age.toMillis())
                        .and("after_id", afterId)
                        .and("limit", Purge.BATCH)));
    }

    private int delete(List<Found> rows) throws Exception {
        return database.inNewTransaction(session -> {
            int deleted = 0;
            for (Found row : rows) {
                deleted += session.update(DELETE, Parameters.of("id", row.id()));
            }
            return deleted;
        });
    }
}
