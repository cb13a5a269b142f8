// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.sql.admin;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

import io.idempotent.internal.settings.Message;
import io.idempotent.internal.settings.Problem;
import io.idempotent.internal.settings.Warnings;
import io.idempotent.internal.sql.Parameters;
import io.idempotent.internal.sql.RedactedSqlError;
import io.idempotent.internal.sql.SqlDatabase;

/** Compares the names of the deployed methods with the operations of the newest records. */
public final class SqlOperationNames {
    /** A range of the primary key, so that the cost does not grow with the table. */
    public static final int RECENT_IDS = 10_000;

    private final SqlDatabase database;

    SqlOperationNames(SqlDatabase database) {
        this.database = database;
    }

    /**
     * An operation with recent records that still block duplicates.
     *
     * @param name its name
     * @param isOfMethod whether one of them is marked as that of an annotated method; those of earlier releases are not
     */
    public record Recent(String name, boolean isOfMethod) {}

    /** From now on the records of these operations are marked as those of annotated methods. */
    public void markAsMethods(Set<String> operations) {
        database.markAsMethods(operations);
    }

    /** The operations of the newest records, except the given ones. A failure of the database is logged, and finds none. */
    public List<Recent> recentExcept(Set<String> operations) {
        Set<String> known = operations.stream()
                .flatMap(name -> database.spellings(name).stream())
                .collect(Collectors.toSet());
        try {
            return database.inNewTransaction(session -> {
                long last = session.first(AdminStatement.LAST_ID, row -> row.getLong(1), Parameters.NONE)
                        .orElse(0L);
                return session
                        .find(
                                AdminStatement.OPERATIONS_OF_IDS,
                                row -> new Recent(row.getString(1), row.getInt(2) == 1),
                                Parameters.of("after_id", last - RECENT_IDS).and("id", last))
                        .stream()
                        .filter(recent -> !known.contains(recent.name()))
                        .toList();
            });
        } catch (Exception failure) {
            Warnings.log(
                    new Problem(
                            Message.BACKGROUND_WORK_FAILED,
                            "startup",
                            "The check for records of renamed operations failed."),
                    RedactedSqlError.redact(failure));
            return List.of();
        }
    }
}
