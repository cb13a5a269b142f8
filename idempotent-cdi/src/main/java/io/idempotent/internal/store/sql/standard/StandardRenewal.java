// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store.sql.standard;

import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.idempotent.internal.store.sql.Row;
import io.idempotent.internal.store.sql.Row.FencingToken;
import io.idempotent.internal.store.sql.Session;
import io.idempotent.internal.store.sql.statement.Parameters;
import io.idempotent.internal.store.sql.statement.Sql;
import io.idempotent.internal.store.sql.statement.Sql.Locks;
import io.idempotent.internal.store.sql.statement.SqlStatement;
import io.idempotent.spi.Owner;
import io.idempotent.spi.Renewal;

/** Renews leases in several plain statements: read, lock the lease rows that exist, then update or insert. */
public final class StandardRenewal {
    /**
     * Extends leases without checking which attempts own their rows, so it is safe only for rows that this transaction
     * has locked.
     */
    public static final Sql EXTEND_LEASES = Sql.of(Locks.SEVERAL, """
            UPDATE {lease} SET lease_until = {now} + :lease WHERE reservation_id IN (:ids)""");

    public static final Sql DROP_LEASES = Sql.of(Locks.SEVERAL, """
            DELETE FROM {lease} WHERE reservation_id IN (:ids)""");

    private static final Sql INSERT_LEASES = Sql.of(Locks.SEVERAL, """
            INSERT INTO {lease} (reservation_id, owner, lease_until) VALUES (:id, :owner, {now} + :lease)""");

    public static final List<Sql> STATEMENTS = List.of(EXTEND_LEASES, DROP_LEASES, INSERT_LEASES);

    private StandardRenewal() {}

    static Map<Owner, Renewal.Answer> renew(Session session, List<Renewal> renewals) throws SQLException {
        Map<Owner, Optional<Owner>> leases = leases(session, renewals);
        List<Renewal> live = renewals.stream()
                .filter(renewal -> leases.containsKey(renewal.hold().owner()))
                .toList();
        Set<Long> locked = lockLeases(session, live, leases);
        List<Renewal> own = new ArrayList<>();
        List<Renewal> former = new ArrayList<>();
        List<Renewal> first = new ArrayList<>();
        for (Renewal renewal : live) {
            Owner owner = renewal.hold().owner();
            Optional<Owner> lease = leases.getOrDefault(owner, Optional.empty());
            if (lease.isEmpty()) {
                first.add(renewal);
            } else if (locked.contains(row(renewal))) {
                (lease.get().equals(owner) ? own : former).add(renewal);
            }
        }
        extend(session, own);
        drop(session, former);
        insert(session, Stream.concat(former.stream(), first.stream()).toList());
        Map<Owner, Renewal.Answer> replies = new HashMap<>();
        live.forEach(renewal -> replies.put(renewal.hold().owner(), Renewal.Answer.UNKNOWN));
        Stream.of(own, former, first)
                .flatMap(List::stream)
                .forEach(renewal -> replies.put(renewal.hold().owner(), Renewal.Answer.CONFIRMED));
        return replies;
    }

    /**
     * Reads which of the attempts to be renewed are still in progress. The result has one entry for each reservation in
     * progress, under the id of the attempt that owns it. The entry's value is the owner of the reservation's row in
     * the lease table, which can be an earlier attempt. The value is empty if there is no such row.
     */
    public static Map<Owner, Optional<Owner>> leases(Session session, List<Renewal> renewals) throws SQLException {
        Map<Owner, Optional<Owner>> leases = new HashMap<>();
        session.find(
                SqlStatement.LEASES,
                row -> leases.put(
                        Row.owner(row.getBytes("owner")),
                        Optional.ofNullable(row.getBytes("lease_owner")).map(Row::owner)),
                Parameters.of("ids", rows(renewals)));
        return leases;
    }

    private static Set<Long> lockLeases(Session session, List<Renewal> live, Map<Owner, Optional<Owner>> leases)
            throws SQLException {
        List<Long> rows = rows(live.stream()
                .filter(renewal -> leases.getOrDefault(renewal.hold().owner(), Optional.empty())
                        .isPresent())
                .toList());
        return rows.isEmpty()
                ? Set.of()
                : Set.copyOf(session.find(SqlStatement.LOCK_LEASES, row -> row.getLong(1), Parameters.of("ids", rows)));
    }

    /** Extends existing lease rows, with one statement for each distinct lease duration. */
    private static void extend(Session session, List<Renewal> own) throws SQLException {
        Map<Duration, List<Long>> byLease = own.stream()
                .collect(Collectors.groupingBy(
                        Renewal::lease, Collectors.mapping(StandardRenewal::row, Collectors.toList())));
        for (Map.Entry<Duration, List<Long>> group : byLease.entrySet()) {
            session.update(EXTEND_LEASES, Parameters.of("lease", group.getKey()).and("ids", group.getValue()));
        }
    }

    private static void drop(Session session, List<Renewal> former) throws SQLException {
        if (!former.isEmpty()) {
            session.update(DROP_LEASES, Parameters.of("ids", rows(former)));
        }
    }

    private static void insert(Session session, List<Renewal> fresh) throws SQLException {
        if (!fresh.isEmpty()) {
            session.insertAll(
                    INSERT_LEASES,
                    fresh.stream().map(StandardRenewal::parameters).toList());
        }
    }

    public static Parameters parameters(Renewal renewal) {
        return Row.parameters(renewal.hold()).and("lease", renewal.lease());
    }

    private static List<Long> rows(List<Renewal> renewals) {
        return renewals.stream().map(StandardRenewal::row).toList();
    }

    private static long row(Renewal renewal) {
        return FencingToken.of(renewal.hold()).row();
    }
}
