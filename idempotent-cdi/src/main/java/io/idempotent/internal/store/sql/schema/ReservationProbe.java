// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store.sql.schema;

import java.sql.SQLException;
import java.time.Duration;
import java.util.Optional;

import io.idempotent.internal.store.sql.DryRun;
import io.idempotent.internal.store.sql.Insertion;
import io.idempotent.internal.store.sql.Row;
import io.idempotent.internal.store.sql.Session;
import io.idempotent.internal.store.sql.SqlDatabase;
import io.idempotent.internal.store.sql.statement.TableNames;
import io.idempotent.spi.Reservation;

/**
 * Checks at startup that an insert which violates the unique constraint fails alone, and does not roll its whole
 * transaction back. The probe inserts one key twice, checks that the first row still exists, and rolls back. The
 * library relies on this when a duplicate call tries to claim its key in the caller's transaction. Otherwise the caller
 * would lose its earlier work unnoticed, and commit only the rest.
 */
final class ReservationProbe {
    private static final Duration LONG_AGO = Duration.ofDays(365);

    private ReservationProbe() {}

    /**
     * Runs the probe, and returns a description of the problem with its remedy, or empty if there is none. Throws if
     * another error keeps the probe from deciding.
     */
    static Optional<String> problem(SqlDatabase database) throws Exception {
        return DryRun.rolledBack(database, session -> findProblem(database, session));
    }

    private static Optional<String> findProblem(SqlDatabase database, Session session) throws SQLException {
        Reservation witness = Probe.reservation();
        if (!(database.dialect().reserve(session, Probe.values(witness)) instanceof Insertion.Inserted)) {
            return Optional.of(
                    "The database does not report the row that an insert has written, so that first calls would"
                            + " be taken for duplicates. Remove the trigger or rule that redirects inserts, and use declarative"
                            + " partitions instead (docs/operations/scaling.md#partitions).");
        }
        if (database.dialect().reserve(session, Probe.values(witness)) instanceof Insertion.Inserted) {
            return Optional.of("The database accepts the same key twice, so that duplicates would run. Give "
                    + database.tableNames().reservation()
                    + ".digest the unique constraint that it has in schema.sql, enabled and not deferred.");
        }
        try {
            Optional<Row> row = database.dialect().read(session, witness.digest());
            return row.isPresent()
                    ? checkTimeColumns(row.get(), database.tableNames())
                    : Optional.of(describeLoss("rolls the whole transaction back"));
        } catch (SQLException failure) {
            if (!isOfEndedTransaction(failure)) {
                throw failure;
            }
            return Optional.of(describeLoss("aborts the whole transaction (SQLState " + failure.getSQLState() + ")"));
        }
    }

    /**
     * Returns a problem if a row that was just inserted appears to have expired long ago. That shows that its time
     * columns are too small for milliseconds since 1970. Some databases then silently store the largest value that
     * fits, and the largest 32-bit value means a day in January 1970.
     */
    private static Optional<String> checkTimeColumns(Row row, TableNames names) {
        return Math.min(row.leaseLeft(), row.retentionLeft()) > -LONG_AGO.toMillis()
                ? Optional.empty()
                : Optional.of(
                        "A new record has expired already, so that duplicates would run. Give " + names.reservation()
                                + ".lease_until and expires_at the 64-bit type that they have in schema.sql.");
    }

    /**
     * Returns whether the error shows that the transaction was aborted. SQLState class 25 means an invalid transaction
     * state.
     */
    private static boolean isOfEndedTransaction(SQLException failure) {
        return String.valueOf(failure.getSQLState()).startsWith("25");
    }

    private static String describeLoss(String how) {
        return "A duplicate key " + how
                + ", so that a duplicate call would undo its caller's earlier work. Switch off the setting"
                + " of the database, driver or proxy that ends a transaction at its first error, or use a database of docs/operations/tables.md.";
    }
}
