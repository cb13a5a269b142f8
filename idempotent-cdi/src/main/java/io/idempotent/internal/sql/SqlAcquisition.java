// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.sql;

import java.sql.SQLException;
import java.sql.SQLTimeoutException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Function;

import io.idempotent.Refusal;
import io.idempotent.internal.sql.DatabaseFeatures.Feature;
import io.idempotent.internal.sql.Dialect.Fault;
import io.idempotent.internal.sql.Row.FencingToken;
import io.idempotent.internal.sql.Row.State;
import io.idempotent.internal.sql.statement.Parameters;
import io.idempotent.internal.sql.statement.Sql;
import io.idempotent.internal.sql.statement.SqlStatement;
import io.idempotent.internal.store.ChildKeyUse;
import io.idempotent.spi.Acquisition;
import io.idempotent.spi.Hold;
import io.idempotent.spi.Reservation;

/**
 * Reserves the key for one call. It inserts a row; if the key has one already, it reads that row; and if the row is
 * released or expired, it takes the row over. Each step runs in its own transaction. The key counts as reserved only if
 * a write affected the row, never because a read found the key free. If another call changes the row in between, the
 * steps start again.
 */
final class SqlAcquisition {
    private static final int ROUNDS = 5;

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
    private final AtomicBoolean isExpired = new AtomicBoolean();

    private final long begunAt = System.nanoTime();

    /** When the latest insert or takeover got its connection, which is just before the database started the lease. */
    private volatile long connectedAt = begunAt;

    /** Whether the key's row, as it was last read, belongs to an attempt whose lease has expired. */
    private volatile boolean hasExpiredLease;

    /** The errors of inserts that a unique constraint rejected although no row for the key was found afterwards. */
    private final List<SQLException> unexplained = new ArrayList<>();

    SqlAcquisition(SqlDatabase database, Reservation reservation, Consumer<ChildKeyUse> earlierUse) {
        this.database = database;
        this.reservation = reservation;
        this.earlierUse = earlierUse;
    }

    /**
     * Tries to reserve the key and returns the reply. After a lock timeout it tries once more, unless the lock belongs
     * to a call with the same key.
     *
     * @param readsFirst whether a read outside any transaction precedes the insert
     */
    Acquisition run(Callable<Boolean> readsFirst) {
        return once(readsFirst, failure -> once(readsFirst, this::unavailable));
    }

    /**
     * Makes one try to reserve the key. If the try ends in a lock timeout although no call holds this key,
     * {@code ifKeyIsUnlocked} supplies the reply.
     */
    private Acquisition once(Callable<Boolean> readsFirst, Function<Exception, Acquisition> ifKeyIsUnlocked) {
        try {
            return rounds(readsFirst.call());
        } catch (Exception failure) {
            return afterFailure(failure).orElseGet(() -> ifKeyIsUnlocked.apply(failure));
        }
    }

    private Acquisition rounds(boolean readsFirst) throws Exception {
        for (int round = 0; round < ROUNDS; round++) {
            Optional<Row> known = readsFirst ? database.read(this::read) : Optional.empty();
            Optional<Acquisition> reply = known.isPresent() ? found(known.get()) : insertOrRead();
            if (reply.isPresent() && !isLost(reply.get())) {
                return reply.get();
            }
        }
        if (unexplained.size() >= ROUNDS) {
            // Every insert was rejected although the key had no row. A purge cannot have removed the row each time, so
            // the inserts violate another unique constraint.
            throw unexplained.get(0);
        }
        // Other calls have changed the key's row during each of the tries, so ask the caller to retry.
        return new Acquisition.InProgress(Duration.ZERO);
    }

    /** Returns whether the reservation's commit was lost, so that the method would run without holding its key. */
    private boolean isLost(Acquisition reply) throws Exception {
        return database.has(Feature.LOST_COMMITS)
                && reply instanceof Acquisition.Acquired
                && !new LostCommits(database)
                        .finds(session -> read(session)
                                .filter(row -> row.owner().equals(reservation.owner()))
                                .isPresent());
    }

    /**
     * Inserts the row, or reads the existing row if the insert fails. The read runs after the insert's transaction has
     * ended, because a rejected insert can block other keys until then.
     */
    private Optional<Acquisition> insertOrRead() throws Exception {
        Insertion insertion =
                database.reserving(session -> isUsable(session) ? insertAndNote(session) : new Insertion.Skipped());
        if (insertion instanceof Insertion.Inserted row) {
            return Optional.of(written(FencingToken.first(row.id()), false));
        }
        Optional<Row> present = database.read(this::read);
        if (present.isEmpty() && insertion instanceof Insertion.Rejected rejected) {
            unexplained.add(rejected.error());
        }
        return present.isPresent() ? found(present.get()) : expired();
    }

    private Optional<Row> read(Session session) throws SQLException {
        return database.dialect().read(session, reservation.digest());
    }

    /**
     * Returns the reply {@code EXPIRED} if the key is past its own expiry time, as an old one-time token is, and empty
     * otherwise. This check applies only if the key has no record to replay: an expired key that was used in time is
     * still replayed.
     */
    private Optional<Acquisition> expired() {
        return isExpired.get() ? Optional.of(Acquisition.Refused.EXPIRED) : Optional.empty();
    }

    /**
     * Checks that the key has not passed its own expiry time, if it has one, just before its row is written. The purge
     * removes the row of such a key only after that time, by the database's clock. This check uses the same clock, so a
     * key whose row was purged always counts as expired and cannot be reserved again.
     */
    private boolean isUsable(Session session) throws SQLException {
        Optional<Instant> until = reservation.usableUntil();
        isExpired.set(until.isPresent()
                && session.first(
                                        SqlStatement.TIME_LEFT,
                                        left -> left.getLong(1),
                                        Parameters.of(
                                                "usable_until", until.get().toEpochMilli()))
                                .orElseThrow()
                        < 0);
        return !isExpired.get();
    }

    private Insertion insertAndNote(Session session) throws SQLException {
        connectedAt = System.nanoTime();
        boolean commits = session.isAutoCommit();
        try {
            Insertion insertion = insert(session);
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

    private Insertion insert(Session session) throws SQLException {
        Parameters values = parameters().and("retention", database.dialect().initialRetention(reservation));
        Optional<Sql> async = database.dialect().asyncReserve().filter(any -> reservation.commitsAsync());
        return async.isPresent()
                ? Insertion.of(session.insert(async.get(), values))
                : database.dialect().reserve(session, values);
    }

    private Parameters parameters() {
        return Row.parameters(reservation).and("min_expiry", earliestExpiry());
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

    private Optional<Acquisition> found(Row row) throws Exception {
        hasExpiredLease = row.hasExpiredLease();
        if (row.expiredIntoDoubt()) {
            return markInDoubt(row);
        }
        if (!row.canBeTakenOver()) {
            return Optional.of(
                    row.state() == State.IN_PROGRESS
                                    && row.owner().equals(reservation.owner())
                                    && row.matches(reservation)
                            ? new Acquisition.Acquired(hold(row.fence()), false)
                            : row.replyTo(reservation));
        }
        if (row.fence().isLast()) {
            database.inNewTransaction(session -> row.change(session, SqlStatement.DISCARD, parameters()));
            return Optional.empty();
        }
        boolean won = database.inNewTransaction(session -> takeOver(session, row));
        return won ? Optional.of(written(row.fence().next(), row.state() == State.IN_PROGRESS)) : expired();
    }

    /**
     * Marks a row whose lease has expired as in doubt, which means that nobody knows whether its call took effect.
     * Returns the reply "in doubt" only after that update has committed, because until then the attempt that owns the
     * row may still commit. While that attempt locks the row, the update cannot succeed, and the call counts as in
     * progress.
     */
    private Optional<Acquisition> markInDoubt(Row row) throws Exception {
        if (!row.matches(reservation)) {
            return Optional.of(Acquisition.Refused.MISMATCH);
        }
        boolean doubted = database.inNewTransaction(
                session -> row.change(session, SqlStatement.MARK_EXPIRED_IN_DOUBT, parameters()));
        return doubted
                ? Optional.of(new Acquisition.Refused(Refusal.IN_DOUBT, Optional.empty(), true))
                : Optional.empty();
    }

    private boolean takeOver(Session session, Row row) throws SQLException {
        if (!isUsable(session)) {
            return false;
        }
        connectedAt = System.nanoTime();
        boolean won = row.change(session, SqlStatement.TAKE_OVER, parameters());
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

    /**
     * Returns the reply after the latest insert or takeover has reserved the key. The time that the call has queued for
     * a connection does not count against its lease.
     */
    private Acquisition written(FencingToken fence, boolean tookOver) {
        return new Acquisition.Acquired(hold(fence), tookOver, Duration.ofNanos(connectedAt - begunAt));
    }

    private Hold hold(FencingToken fence) {
        return new Hold(
                reservation.digest(), reservation.fingerprint(), reservation.owner(), OptionalLong.of(fence.number()));
    }

    /**
     * Returns the reply after a try to reserve the key has thrown an exception. Returns empty if another try may
     * succeed, because the failure was a lock timeout and no call holds the key.
     */
    private Optional<Acquisition> afterFailure(Exception failure) {
        if (wrote.getAndSet(false)) {
            retract(failure);
        }
        Fault fault = database.fault(failure);
        if (!fault.isLockTimeout()) {
            return Optional.of(unavailable(failure));
        }
        if (fault == Fault.ROLLED_BACK) {
            // A database can report this kind of lock timeout at once, while it is allocating new row ids. Give it a
            // moment to finish before the check below.
            Backoff.pause(2);
        }
        try {
            return isLockedByCall() ? Optional.of(locked()) : Optional.empty();
        } catch (Exception second) {
            failure.addSuppressed(second);
            return Optional.of(unavailable(failure));
        }
    }

    private Acquisition locked() {
        if (hasExpiredLease) {
            database.lockedKeys().foundLockedAfterLease(reservation);
        } else {
            database.lockedKeys().foundLocked(reservation);
        }
        return new Acquisition.InProgress(reservation.lease());
    }

    /**
     * Asks the dialect whether the lock that caused a timeout belongs to a call with this key. The check runs in a
     * transaction that is never committed, because another timeout during the check may already have rolled that
     * transaction back.
     */
    private boolean isLockedByCall() throws Exception {
        return DryRun.rolledBack(database, session -> database.dialect().isLockedByCall(session, reservation.digest()));
    }

    private Acquisition unavailable(Exception failure) {
        return Acquisition.unavailable(database.reported(failure));
    }

    /**
     * Releases this attempt's row after a failure that came after the row was written. The row may have committed
     * despite the failure, and would then block the key.
     */
    private void retract(Exception failure) {
        try {
            database.reserving(session -> session.update(SqlStatement.RETRACT, Row.parameters(reservation.hold())));
        } catch (Exception second) {
            failure.addSuppressed(second);
        }
    }
}
