// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.sql;

import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.idempotent.internal.sql.Dialect.Fault;
import io.idempotent.internal.sql.Row.Fence;
import io.idempotent.spi.Owner;
import io.idempotent.spi.Renewal;

/**
 * Renewal of one batch, in one transaction that writes only the narrow lease table: a reservation may be held by a
 * commit point, or have been read by a REPEATABLE READ transaction whose commit point would fail for ever if we wrote
 * it. A lease row comes into being with the first renewal, so that short attempts cost none. A lease row that another
 * transaction holds is skipped, and its renewal unknown.
 *
 * <p>Why a takeover and a renewal cannot both be believed, in the words of the lease model: <em>lost once is lost for
 * good; takeover in one step</em>. A takeover needs both leases ended by the database's clock at a moment that is not
 * later than what its statement sees, so a renewal that it does not see commits after the lease ended, and the caller
 * takes a confirmation that arrives then for a loss. Where the lease row exists already the takeover locks it as well,
 * so that it sees a renewal that is under way. The lease row that a late first renewal may leave behind names the former
 * owner and counts for nothing.
 */
final class SqlRenewal {
    /** Four statements for as many leases, and fewer parameters than any database allows. */
    private static final int BATCH = 1000;

    private SqlRenewal() {}

    /** Each batch in a transaction of its own; the trouble of one batch, or of one lease in it, is kept from the others. */
    static List<Renewal.Answer> inBatches(SqlDatabase database, List<Renewal> renewals) {
        List<Renewal.Answer> answers = new ArrayList<>(renewals.size());
        for (int from = 0; from < renewals.size(); from += BATCH) {
            answers.addAll(batch(database, renewals.subList(from, Math.min(from + BATCH, renewals.size()))));
        }
        return answers;
    }

    private static List<Renewal.Answer> batch(SqlDatabase database, List<Renewal> batch) {
        try {
            return database.inNew(session -> renew(session, batch));
        } catch (Exception failure) {
            if (oneIsInTheWay(database.fault(failure)) && batch.size() > 1) {
                return batch.stream()
                        .flatMap(one -> batch(database, List.of(one)).stream())
                        .toList();
            }
            DatabaseRefusal.log(System.Logger.Level.DEBUG, "Leases could not be renewed", failure);
            return Collections.nCopies(batch.size(), Renewal.Answer.UNKNOWN);
        }
    }

    /** Another transaction is about to insert, or has just inserted, one of the lease rows. */
    private static boolean oneIsInTheWay(Fault fault) {
        return fault == Fault.LOCKED || fault == Fault.OTHER_DUPLICATE;
    }

    /** One answer per renewal, in their order. No two have the same owner. */
    static List<Renewal.Answer> renew(Session session, List<Renewal> renewals) throws SQLException {
        Map<Owner, Renewal.Answer> answers =
                session.has(SqlStatement.RENEW) ? inOneTrip(session, renewals) : inSeveralTrips(session, renewals);
        return renewals.stream()
                .map(renewal -> answers.getOrDefault(renewal.hold().owner(), Renewal.Answer.LOST))
                .toList();
    }

    private static Map<Owner, Renewal.Answer> inOneTrip(Session session, List<Renewal> renewals) throws SQLException {
        Map<Owner, Renewal.Answer> answers = new HashMap<>();
        session.find(
                SqlStatement.RENEW,
                row -> answers.put(
                        Row.owner(row.getBytes("owner")),
                        row.getBoolean("confirmed") ? Renewal.Answer.CONFIRMED : Renewal.Answer.UNKNOWN),
                rows(renewals),
                renewals.stream().map(renewal -> renewal.hold().owner()).toList(),
                renewals.stream().map(Renewal::lease).toList());
        return answers;
    }

    private static Map<Owner, Renewal.Answer> inSeveralTrips(Session session, List<Renewal> renewals)
            throws SQLException {
        Map<Owner, Optional<Owner>> leases = leases(session, renewals);
        List<Renewal> live = renewals.stream()
                .filter(renewal -> leases.containsKey(renewal.hold().owner()))
                .toList();
        Set<Long> locked = locked(session, live, leases);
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
        prolong(session, own);
        drop(session, former);
        insert(session, Stream.concat(former.stream(), first.stream()).toList());
        Map<Owner, Renewal.Answer> answers = new HashMap<>();
        live.forEach(renewal -> answers.put(renewal.hold().owner(), Renewal.Answer.UNKNOWN));
        Stream.of(own, former, first)
                .flatMap(List::stream)
                .forEach(renewal -> answers.put(renewal.hold().owner(), Renewal.Answer.CONFIRMED));
        return answers;
    }

    /** Of those that are in progress and still belong to who asks: whose lease row there is, if any. */
    private static Map<Owner, Optional<Owner>> leases(Session session, List<Renewal> renewals) throws SQLException {
        Map<Owner, Optional<Owner>> leases = new HashMap<>();
        session.findMany(
                SqlStatement.LEASES,
                row -> leases.put(
                        Row.owner(row.getBytes("owner")),
                        Optional.ofNullable(row.getBytes("lease_owner")).map(Row::owner)),
                rows(renewals));
        return leases;
    }

    private static Set<Long> locked(Session session, List<Renewal> live, Map<Owner, Optional<Owner>> leases)
            throws SQLException {
        List<Long> rows = rows(live.stream()
                .filter(renewal -> leases.getOrDefault(renewal.hold().owner(), Optional.empty())
                        .isPresent())
                .toList());
        return rows.isEmpty()
                ? Set.of()
                : Set.copyOf(session.findMany(SqlStatement.LOCK_LEASES, row -> row.getLong(1), rows));
    }

    /** One statement per length of lease. */
    private static void prolong(Session session, List<Renewal> own) throws SQLException {
        Map<Duration, List<Long>> byLease = own.stream()
                .collect(Collectors.groupingBy(
                        Renewal::lease, Collectors.mapping(SqlRenewal::row, Collectors.toList())));
        for (Map.Entry<Duration, List<Long>> group : byLease.entrySet()) {
            List<Object> values = new ArrayList<>(List.of(group.getKey()));
            values.addAll(group.getValue());
            session.updateMany(SqlStatement.PROLONG_LEASES, group.getValue().size(), values);
        }
    }

    private static void drop(Session session, List<Renewal> former) throws SQLException {
        if (!former.isEmpty()) {
            session.updateMany(SqlStatement.DROP_LEASES, former.size(), rows(former));
        }
    }

    private static void insert(Session session, List<Renewal> fresh) throws SQLException {
        if (!fresh.isEmpty()) {
            List<Object> values = fresh.stream()
                    .flatMap(renewal ->
                            Stream.<Object>of(row(renewal), renewal.hold().owner(), renewal.lease()))
                    .toList();
            session.updateMany(SqlStatement.INSERT_LEASES, fresh.size(), values);
        }
    }

    private static List<Long> rows(List<Renewal> renewals) {
        return renewals.stream().map(SqlRenewal::row).toList();
    }

    private static long row(Renewal renewal) {
        return Fence.of(renewal.hold()).row();
    }
}
