// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.sql;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;

import io.idempotent.internal.sql.Dialect.Fault;
import io.idempotent.spi.Owner;
import io.idempotent.spi.Renewal;

/**
 * Renewal of one batch, in one transaction that writes only the narrow lease table: a reservation may be held by a
 * commit point, or have been read by a REPEATABLE READ transaction whose commit point would fail for ever if we wrote
 * it. A lease row comes into being with the first renewal, so that short attempts cost none. A lease row that another
 * transaction holds is skipped, and its renewal unknown.
 *
 * <p>Why a takeover and a renewal cannot both succeed. A takeover needs both leases expired by the database's clock at a moment that is not
 * later than what its statement sees, so a renewal that it does not see commits after the lease expired, and the caller
 * takes a confirmation that arrives then for a loss. If the lease row exists already the takeover locks it as well,
 * so that it sees a renewal that is under way. The lease row that a late first renewal may leave behind names the former
 * owner and counts for nothing.
 */
final class SqlRenewal {
    /** Four statements for as many leases, and fewer parameters than any database allows. */
    private static final int BATCH = 1000;

    private SqlRenewal() {}

    /** Each batch in a transaction of its own; a failure of one batch, or of one lease in it, does not affect the others. */
    static List<Renewal.Answer> inBatches(SqlDatabase database, List<Renewal> renewals) {
        List<Renewal.Answer> replies = new ArrayList<>(renewals.size());
        for (int from = 0; from < renewals.size(); from += BATCH) {
            replies.addAll(batch(database, renewals.subList(from, Math.min(from + BATCH, renewals.size()))));
        }
        return replies;
    }

    private static List<Renewal.Answer> batch(SqlDatabase database, List<Renewal> batch) {
        try {
            return database.inNewTransaction(session -> renew(database.dialect(), session, batch));
        } catch (Exception failure) {
            if (isLeaseConflict(database.fault(failure)) && batch.size() > 1) {
                return batch.stream()
                        .flatMap(one -> batch(database, List.of(one)).stream())
                        .toList();
            }
            // A first renewal that loses the race for its lease row is no failure of the database.
            RedactedSqlError.log(
                    System.Logger.Level.DEBUG,
                    "Leases could not be renewed",
                    database.fault(failure) == Fault.DUPLICATE ? failure : database.reported(failure));
            return Collections.nCopies(batch.size(), Renewal.Answer.UNKNOWN);
        }
    }

    /** Another transaction is about to insert, or has just inserted, one of the lease rows. */
    private static boolean isLeaseConflict(Fault fault) {
        return fault.isLockTimeout() || fault == Fault.DUPLICATE;
    }

    /** One result per renewal, in their order. No two have the same owner. */
    private static List<Renewal.Answer> renew(Dialect dialect, Session session, List<Renewal> renewals)
            throws SQLException {
        Map<Owner, Renewal.Answer> replies = dialect.renew(session, renewals);
        return renewals.stream()
                .map(renewal -> replies.getOrDefault(renewal.hold().owner(), Renewal.Answer.LOST))
                .toList();
    }
}
