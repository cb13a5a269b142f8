// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store.sql;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;

import io.idempotent.internal.store.sql.StatementDialect.Fault;
import io.idempotent.spi.Owner;
import io.idempotent.spi.Renewal;

/**
 * Renews leases in batches, with one transaction per batch.
 *
 * <p>A renewal writes only the lease table, never the reservation. One reason is that the method's transaction may have
 * locked the reservation to complete it. Another is that, at REPEATABLE READ, that transaction could not update a
 * reservation that was changed after it had read it. The first renewal of an attempt inserts its lease row, so short
 * attempts need none. A lease row that another transaction has locked is skipped, and the result of its renewal is
 * unknown.
 *
 * <p>A renewal can race with another attempt that takes the key over, but they cannot both succeed. The takeover
 * requires that the original and the renewed lease have expired by the database's clock, and it sees every renewal that
 * was committed before that clock reading. So a renewal that it misses commits after the lease has expired. The
 * renewing node treats a renewal that is confirmed so late as a lost lease.
 *
 * <p>If the lease row exists already, the takeover locks it too, and so sees a renewal that is under way. A late first
 * renewal may leave a lease row behind, but that row names the former owner and is ignored.
 */
final class SqlRenewal {
    /**
     * The maximum number of leases per transaction. A batch takes about four statements, and has fewer parameters than
     * any database allows.
     */
    private static final int BATCH = 1000;

    private SqlRenewal() {}

    /**
     * Renews leases, each batch in a transaction of its own, and returns one reply per renewal. A failure of one batch,
     * or a conflict over one lease in it, does not affect the others.
     */
    static List<Renewal.Answer> inBatches(SqlDatabase database, List<Renewal> renewals) {
        List<Renewal.Answer> replies = new ArrayList<>(renewals.size());
        for (int from = 0; from < renewals.size(); from += BATCH) {
            replies.addAll(renewBatch(database, renewals.subList(from, Math.min(from + BATCH, renewals.size()))));
        }
        return replies;
    }

    private static List<Renewal.Answer> renewBatch(SqlDatabase database, List<Renewal> batch) {
        try {
            return database.inNewTransaction(session -> renew(database.dialect(), session, batch));
        } catch (Exception failure) {
            if (isLeaseConflict(database.fault(failure)) && batch.size() > 1) {
                return batch.stream()
                        .flatMap(one -> renewBatch(database, List.of(one)).stream())
                        .toList();
            }
            // A duplicate-key error is not reported as a database failure. It only means that another transaction was
            // first to insert the lease row.
            RedactedSqlError.log(
                    System.Logger.Level.DEBUG,
                    "Leases could not be renewed",
                    database.fault(failure) == Fault.DUPLICATE ? failure : database.reported(failure));
            return Collections.nCopies(batch.size(), Renewal.Answer.UNKNOWN);
        }
    }

    /**
     * Returns whether the error means that another transaction is inserting, or has just inserted, one of the lease
     * rows.
     */
    private static boolean isLeaseConflict(Fault fault) {
        return fault.isLockTimeout() || fault == Fault.DUPLICATE;
    }

    /**
     * Renews one batch and returns one reply per renewal, in the same order. No two renewals may have the same owner.
     */
    private static List<Renewal.Answer> renew(ClaimDialect dialect, Session session, List<Renewal> renewals)
            throws SQLException {
        Map<Owner, Renewal.Answer> replies = dialect.renew(session, renewals);
        return renewals.stream()
                .map(renewal -> replies.getOrDefault(renewal.hold().owner(), Renewal.Answer.LOST))
                .toList();
    }
}
