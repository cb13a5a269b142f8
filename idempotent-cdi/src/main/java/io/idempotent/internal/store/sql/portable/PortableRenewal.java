// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store.sql.portable;

import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import io.idempotent.internal.store.sql.Session;
import io.idempotent.internal.store.sql.standard.StandardRenewal;
import io.idempotent.internal.store.sql.statement.Parameters;
import io.idempotent.internal.store.sql.statement.Sql;
import io.idempotent.internal.store.sql.statement.Sql.Locks;
import io.idempotent.spi.Owner;
import io.idempotent.spi.Renewal;

/**
 * Renews leases without locking reads. It sends one conditional statement per lease, whose update count shows whether
 * the renewal succeeded.
 */
final class PortableRenewal {
    /** The maximum number of ids in one IN list. Some databases allow only 1000 values there. */
    private static final int MAX_VALUES = 500;

    private static final Sql UPDATE_LEASE = Sql.of(Locks.SEVERAL, """
            UPDATE {lease} SET owner = :owner, lease_until = CAST(:renewed_at AS {bigint}) + :lease WHERE reservation_id = :id AND owner = :lease_owner""");

    private static final Sql INSERT_LEASE = Sql.of(Locks.SEVERAL, """
            INSERT INTO {lease} (reservation_id, owner, lease_until) VALUES (:id, :owner, CAST(:renewed_at AS {bigint}) + :lease)""");

    static final List<Sql> STATEMENTS = List.of(UPDATE_LEASE, INSERT_LEASE);

    private PortableRenewal() {}

    /**
     * Renews the leases of the attempts that still own their keys. The other attempts get no entry in the result.
     *
     * @param now the database's time, read in this transaction
     */
    static Map<Owner, Renewal.Answer> renew(Session session, List<Renewal> renewals, long now) throws SQLException {
        Map<Owner, Optional<Owner>> leases = new HashMap<>();
        for (int from = 0; from < renewals.size(); from += MAX_VALUES) {
            leases.putAll(StandardRenewal.leases(
                    session, renewals.subList(from, Math.min(from + MAX_VALUES, renewals.size()))));
        }
        Map<Owner, Renewal.Answer> replies = new HashMap<>();
        for (Renewal renewal : renewals) {
            Owner owner = renewal.hold().owner();
            Optional<Owner> lease = leases.get(owner);
            if (lease != null) {
                Parameters values = StandardRenewal.parameters(renewal).and("renewed_at", now);
                int written = lease.isPresent()
                        ? session.update(UPDATE_LEASE, values.and("lease_owner", lease.get()))
                        : session.update(INSERT_LEASE, values);
                replies.put(owner, written == 1 ? Renewal.Answer.CONFIRMED : Renewal.Answer.UNKNOWN);
            }
        }
        return replies;
    }
}
