// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store.sql;

import java.sql.SQLException;
import java.sql.SQLTimeoutException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;

import io.idempotent.internal.protocol.store.ChildKeyUse;
import io.idempotent.internal.store.sql.StatementDialect.Fault;
import io.idempotent.internal.store.sql.statement.Parameters;
import io.idempotent.internal.store.sql.statement.Sql;
import io.idempotent.internal.store.sql.statement.SqlStatement;
import io.idempotent.spi.Owner;
import io.idempotent.spi.Reservation;

/**
 * Writes the row that reserves one call's key, and remembers whether that row may have committed. The first insert can
 * be part of a group, whose leader inserts the rows of all its calls in one transaction. A group only ever reserves
 * keys: a call whose row it has not inserted goes on alone, and so gets the same reply as without groups.
 */
final class ReservationWriter {
    private static final System.Logger LOG = System.getLogger("io.idempotent.groups");

    /**
     * The time for which a row is retained after its key has expired. It applies to keys with an expiry time of their
     * own, such as one-time tokens. A duplicate may find such a key still valid, and then be delayed before it inserts
     * its row. If the first call's row were purged during that delay, the insert would succeed and the call would run
     * twice. This margin is longer than any such delay.
     */
    private static final Duration EXPIRY_MARGIN = Duration.ofHours(1);

    /** The SQLState of a statement that the server has cancelled and undone. */
    private static final String CANCELLED = "57014";

    private final SqlDatabase database;
    private final Reservation reservation;
    private final Consumer<ChildKeyUse> earlierUse;
    private final AtomicBoolean wrote = new AtomicBoolean();
    private final AtomicBoolean hasQueued = new AtomicBoolean();
    private final long begunAt = System.nanoTime();

    /** When the latest insert or takeover got its connection, which is just before the database started the lease. */
    private volatile long connectedAt = begunAt;

    private volatile boolean mayBeLockedByOwnGroup;

    ReservationWriter(SqlDatabase database, Reservation reservation, Consumer<ChildKeyUse> earlierUse) {
        this.database = database;
        this.reservation = reservation;
        this.earlierUse = earlierUse;
    }

    /**
     * Inserts and commits the row. A call inside a transaction joins no group, because the leader might wait for a
     * connection or a lock that this transaction holds.
     */
    Insertion insert() throws Exception {
        Insertion inGroup = database.groupsReservations() && !database.isInTransaction() && !hasQueued.getAndSet(true)
                ? database.groups().run(this, this::lead).get(reservation.owner())
                : null;
        return inGroup != null ? inGroup : database.reserving(this::insertAlone);
    }

    /**
     * Inserts the rows of a group, and returns the results of those calls that need not try alone. The group forms only
     * when its leader has a connection, so it grows while the pool is busy, and the routing has been checked by then.
     *
     * <p>A group never uses auto-commit mode. Galera repeats an auto-commit statement after a conflict, and the client
     * still gets the rows that the undone try has returned. Calls would then run without holding their keys.
     */
    private Map<Owner, Insertion> lead(Supplier<List<ReservationWriter>> waiting) throws Exception {
        List<ReservationWriter> group = new ArrayList<>();
        try {
            return database.inNewTransaction(session -> {
                if (group.isEmpty() && database.groupsReservations()) {
                    group.addAll(waiting.get());
                }
                return group.size() > 1
                        ? insertGroup(session, group)
                        : Map.of(reservation.owner(), insertAlone(session));
            });
        } catch (Exception failure) {
            if (group.size() < 2) {
                throw failure;
            }
            // The cause may be one row, one connection or the leader's thread. Even a timeout does not prove an outage,
            // so each call tries alone. If the group has committed after all, a call recognizes its row by the owner.
            boolean isUnexplained = database.fault(failure) == Fault.OTHER;
            group.forEach(call -> call.mayBeLockedByOwnGroup = isUnexplained);
            return Map.of();
        }
    }

    /** Inserts each key once, and in the order of the digests, so that the inserts of two groups cannot deadlock. */
    private Map<Owner, Insertion> insertGroup(Session session, List<ReservationWriter> group) throws SQLException {
        Map<String, Parameters> rows = new TreeMap<>();
        group.forEach(call -> rows.putIfAbsent(call.reservation.digest().value().hex(), call.newRow()));
        ClaimDialect.GroupInsert statement = database.dialect().groupInsert().orElseThrow();
        group.forEach(call -> call.connectedAt = System.nanoTime());
        Map<Owner, Insertion> inserted = statement.run(session, List.copyOf(rows.values())).stream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
        LOG.log(
                System.Logger.Level.DEBUG,
                () -> "A group of " + group.size() + " calls inserts " + inserted.size() + " rows");
        group.forEach(call -> call.wrote.compareAndSet(false, inserted.containsKey(call.reservation.owner())));
        return inserted;
    }

    private Insertion insertAlone(Session session) throws SQLException {
        Optional<Sql> async = database.dialect().asyncReserve();
        connectedAt = System.nanoTime();
        boolean commits = session.isAutoCommit();
        try {
            Insertion insertion = async.isPresent() && reservation.commitsAsync()
                    ? Insertion.of(session.insert(async.get(), newRow()))
                    : database.dialect().reserve(session, newRow());
            wrote.compareAndSet(false, insertion instanceof Insertion.Inserted);
            return insertion;
        } catch (SQLException failure) {
            wrote.compareAndSet(false, commits && mayHaveCommitted(failure));
            throw failure;
        }
    }

    /**
     * Returns whether a failed insert may have committed all the same, because its reply was lost or late. A timeout
     * with an error code comes from the server, which has undone the insert.
     */
    private boolean mayHaveCommitted(SQLException failure) {
        return database.fault(failure) == Fault.OTHER
                && !CANCELLED.equals(failure.getSQLState())
                && !(failure instanceof SQLTimeoutException && failure.getErrorCode() > 0);
    }

    private Parameters newRow() {
        return parameters()
                .and("retention", database.dialect().initialRetention(reservation))
                .and("async", reservation.commitsAsync() ? 1 : 0);
    }

    Parameters parameters() {
        return Row.parameters(reservation)
                .and("min_expiry", earliestExpiry())
                .and(
                        "usable_until",
                        reservation.usableUntil().map(Instant::toEpochMilli).orElse(Long.MAX_VALUE));
    }

    /**
     * Returns the earliest time at which the row may expire, in epoch milliseconds, or 0 if the key never expires. That
     * time is after the key's own expiry, so the purge never removes the row of a key that could still be used.
     */
    private long earliestExpiry() {
        return reservation
                .usableUntil()
                .map(until -> until.plus(EXPIRY_MARGIN).toEpochMilli())
                .orElse(0L);
    }

    boolean takeOver(Session session, Row row) throws SQLException {
        if (Row.hasKeyExpired(session, parameters())) {
            return false;
        }
        connectedAt = System.nanoTime();
        Parameters values = parameters().and(row.inheritedNote().parameter());
        boolean won = row.change(session, SqlStatement.TAKE_OVER, values);
        wrote.compareAndSet(false, won);
        Optional<ChildKeyUse> use = row.childKeyUse();
        if (won && use.isPresent()) {
            // An earlier attempt may have sent child keys (idempotency keys derived from this call's key) to another
            // system. The takeover has just erased that fact from the row. Write it again, so that the next attempt
            // still learns it if this attempt crashes.
            session.update(
                    SqlStatement.NOTE_CHILD_KEY_USE,
                    parameters()
                            .and("id", row.fence().row())
                            .and("owner", reservation.owner())
                            .and("result", use.get().toBytes()));
            earlierUse.accept(use.get());
        }
        return won;
    }

    /** Takes the key's row over without reading it. Returns empty unless a commit had released that row. */
    Optional<Row.FencingToken> takeOverReleased(Session session, Sql update) throws SQLException {
        connectedAt = System.nanoTime();
        Parameters values = parameters().and(VerdictNote.NONE.parameter());
        Optional<Row.FencingToken> fence = session.first(update, Row.FencingToken::read, values);
        wrote.compareAndSet(false, fence.isPresent());
        return fence;
    }

    /** Deletes a free row and inserts the reservation. Returns the new id, or empty if the row has changed. */
    Optional<Long> replace(Session session, Row row) throws SQLException {
        boolean isDeleted =
                !Row.hasKeyExpired(session, parameters()) && row.change(session, SqlStatement.DISCARD, parameters());
        if (isDeleted && insertAlone(session) instanceof Insertion.Inserted inserted) {
            row.inheritedNote().copyTo(session, reservation);
            return Optional.of(inserted.id());
        }
        return Optional.empty();
    }

    /** Returns how long the call had waited, for a connection or a group, before its row was written. */
    Duration queueTime() {
        return Duration.ofNanos(connectedAt - begunAt);
    }

    /**
     * Returns whether the call's group has failed in a way that can leave its transaction open in the database. A lock
     * on the key then does not prove that another call is running, and the reply "in progress" would make a call with
     * {@code SKIP} lose its event.
     *
     * <p>This stays true for the rest of this one reservation, because the client cannot see when the database ends that
     * transaction. Finding another call's row proves nothing either: a group can lock an existing row, too. A retry has a
     * new {@code ReservationWriter}.
     */
    boolean mayBeLockedByOwnGroup() {
        return mayBeLockedByOwnGroup;
    }

    /**
     * Releases this attempt's row if a failure came after the row was written. The row may have committed despite the
     * failure, and would then block the key.
     */
    void retract(Exception failure) {
        try {
            if (wrote.getAndSet(false)) {
                database.reserving(session -> session.update(SqlStatement.RETRACT, Row.parameters(reservation.hold())));
            }
        } catch (Exception second) {
            failure.addSuppressed(second);
        }
    }
}
