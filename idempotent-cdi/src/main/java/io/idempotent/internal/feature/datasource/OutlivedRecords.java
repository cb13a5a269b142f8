// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.feature.datasource;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

import io.idempotent.internal.operator.ActivityLog;
import io.idempotent.internal.store.sql.RedactedSqlError;
import io.idempotent.internal.store.sql.SqlStore;
import io.idempotent.internal.store.sql.admin.SqlAdmin;
import io.idempotent.internal.support.settings.Findings;
import io.idempotent.internal.support.settings.Message;
import io.idempotent.internal.support.settings.Problem;
import io.idempotent.internal.support.settings.Warnings;

/**
 * Deletes the finished records of an application whose data was dropped at this start. Generated ids begin again, so such
 * a record would skip new work. A call in doubt keeps its record, because a remote system still knows that call.
 *
 * <p>Redis needs no change. It only hints that a call has finished, and the database decides.
 *
 * @param application the name of this application, if it has one
 */
public record OutlivedRecords(Optional<String> application, Findings findings) {
    /** Call this method before the operations first use the database. It never throws. */
    public void remove(SchemaDrop drop, SqlStore database, List<String> operations) {
        SqlAdmin admin = SqlAdmin.of(database);
        try {
            switch (drop) {
                case SchemaDrop.None _ -> {}
                case SchemaDrop.Done(long seenAt) -> deleteOwn(admin, operations, seenAt);
                case SchemaDrop.Partial(String reason) -> warnOfKept(admin, operations, reason);
            }
        } catch (Exception failure) {
            Warnings.log(
                    new Problem(
                            Message.BACKGROUND_WORK_FAILED,
                            "startup",
                            "The records of dropped tables could not be deleted, so new work can be skipped."),
                    RedactedSqlError.redact(failure));
        }
    }

    private void deleteOwn(SqlAdmin admin, List<String> operations, long droppedAt) throws Exception {
        List<String> shared = new ArrayList<>();
        int deleted = 0;
        for (String operation : operations) {
            if (admin.owners().hasOtherOwner(operation, application)) {
                shared.add(operation);
            } else {
                // A builder can define an operation long after the start, and other nodes may have used it since.
                deleted += admin.finishedRecords().delete(operation, Duration.ofNanos(System.nanoTime() - droppedAt));
            }
        }
        if (deleted > 0) {
            ActivityLog.deletedWithTables(deleted);
        }
        warnOfKept(admin, shared, "another application has deployed these operations, too");
    }

    private void warnOfKept(SqlAdmin admin, List<String> operations, String reason) throws Exception {
        List<String> kept = new ArrayList<>();
        for (String operation : operations) {
            if (admin.finishedRecords().exist(operation, Duration.ZERO)) {
                kept.add(operation);
            }
        }
        if (!kept.isEmpty()) {
            findings.warn(new Problem(
                    Message.RECORDS_OUTLIVE_TABLES,
                    "schema-generation",
                    "a persistence unit is set to drop its tables at startup, but the records of " + kept
                            + " stay, because " + reason + ". If their data is gone, a call with an earlier key skips"
                            + " its work, so use a new database. If the data is meant to stay, turn the drop off"));
        }
    }
}
