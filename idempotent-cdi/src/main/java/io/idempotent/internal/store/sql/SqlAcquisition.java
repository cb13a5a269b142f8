// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store.sql;

import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import java.util.function.Function;

import io.idempotent.Refusal;
import io.idempotent.internal.protocol.store.ChildKeyUse;
import io.idempotent.internal.protocol.store.Replies;
import io.idempotent.internal.store.sql.DatabaseFeatures.Feature;
import io.idempotent.internal.store.sql.Row.FencingToken;
import io.idempotent.internal.store.sql.Row.State;
import io.idempotent.internal.store.sql.StatementDialect.Fault;
import io.idempotent.internal.store.sql.statement.Sql;
import io.idempotent.internal.store.sql.statement.SqlStatement;
import io.idempotent.internal.support.types.NotThreadSafe;
import io.idempotent.spi.Acquisition;
import io.idempotent.spi.Hold;
import io.idempotent.spi.Reservation;

/**
 * Reserves the key for one call. It inserts a row; if the key has one already, it reads that row; and if the row is
 * released or expired, it takes the row over. Each step runs in its own transaction. The key counts as reserved only if
 * a write affected the row, never because a read found the key free. If another call changes the row in between, the
 * steps start again.
 */
@NotThreadSafe
final class SqlAcquisition {
    private static final int ROUNDS = 5;

    private final SqlDatabase database;
    private final RowReplacement replacement;
    private final Reservation reservation;
    private final ReservationWriter writer;

    /** Whether the key's row, as it was last read, belongs to an attempt whose lease has expired. */
    private boolean hasExpiredLease;

    /** The errors of inserts that a unique constraint rejected although no row for the key was found afterwards. */
    private final List<SQLException> unexplained = new ArrayList<>();

    SqlAcquisition(
            SqlDatabase database,
            RowReplacement replacement,
            Reservation reservation,
            Consumer<ChildKeyUse> earlierUse) {
        this.database = database;
        this.replacement = replacement;
        this.reservation = reservation;
        this.writer = new ReservationWriter(database, reservation, earlierUse);
    }

    /**
     * Tries to reserve the key and returns the reply. After a lock timeout it tries once more, unless the lock belongs
     * to a call with the same key.
     *
     * @param readsFirst whether a read outside any transaction precedes the insert
     */
    Acquisition run(Callable<Boolean> readsFirst) {
        return tryOnce(readsFirst, failure -> tryOnce(readsFirst, this::reportUnavailable));
    }

    /**
     * Tries to reserve a key that was free when this node last saw it, as a lock usually is. Returns empty if the key
     * needs the ordinary steps of {@link #run}.
     */
    Optional<Acquisition> takeOverReleased(Sql update) {
        try {
            Optional<Acquisition> reply = database.inNewTransaction(session -> writer.takeOverReleased(session, update))
                    .map(fence -> replyAcquired(fence, false));
            return reply.isPresent() && isLost(reply.get()) ? Optional.empty() : reply;
        } catch (Exception failure) {
            return recoverFromFailure(failure);
        }
    }

    /**
     * Makes one try to reserve the key. If the try ends in a lock timeout although no call holds this key,
     * {@code ifKeyIsUnlocked} supplies the reply.
     */
    private Acquisition tryOnce(Callable<Boolean> readsFirst, Function<Exception, Acquisition> ifKeyIsUnlocked) {
        try {
            return reserveInRounds(readsFirst.call());
        } catch (Exception failure) {
            return recoverFromFailure(failure).orElseGet(() -> ifKeyIsUnlocked.apply(failure));
        }
    }

    private Acquisition reserveInRounds(boolean readsFirst) throws Exception {
        for (int round = 0; round < ROUNDS; round++) {
            Optional<Row> known = readsFirst ? database.read(this::read) : Optional.empty();
            Optional<Acquisition> reply = known.isPresent() ? replyOrTakeOver(known.get()) : insertOrRead();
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
        Insertion insertion = writer.insert();
        if (insertion instanceof Insertion.Inserted row) {
            return Optional.of(replyAcquired(FencingToken.first(row.id()), false));
        }
        Optional<Row> present = database.read(this::read);
        if (present.isEmpty() && insertion instanceof Insertion.Rejected rejected) {
            unexplained.add(rejected.error());
        }
        return present.isPresent() ? replyOrTakeOver(present.get()) : rejectIfExpired();
    }

    private Optional<Row> read(Session session) throws SQLException {
        return database.dialect().read(session, reservation.digest());
    }

    /**
     * Returns the reply {@code EXPIRED} if the key is past its own expiry time, as an old one-time token is, and empty
     * otherwise. This check applies only if the key has no record to replay: an expired key that was used in time is
     * still replayed.
     */
    private Optional<Acquisition> rejectIfExpired() throws Exception {
        boolean isExpired = reservation.usableUntil().isPresent()
                && database.read(session -> Row.hasKeyExpired(session, writer.parameters()));
        return isExpired ? Optional.of(Acquisition.Refused.EXPIRED) : Optional.empty();
    }

    private Optional<Acquisition> replyOrTakeOver(Row row) throws Exception {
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
            return replace(row);
        }
        boolean won = database.inNewTransaction(session -> writer.takeOver(session, row));
        return won
                ? Optional.of(replyAcquired(row.fence().next(), row.state() == State.IN_PROGRESS))
                : rejectIfExpired();
    }

    private Optional<Acquisition> replace(Row row) throws Exception {
        RowReplacement.Result result = replacement.run(reservation.digest(), row, writer);
        if (result instanceof RowReplacement.Result.Replaced replaced) {
            return Optional.of(replyAcquired(FencingToken.first(replaced.id()), row.state() == State.IN_PROGRESS));
        }
        return result instanceof RowReplacement.Result.Locked ? Optional.of(Replies.IN_PROGRESS) : rejectIfExpired();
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
                session -> row.change(session, SqlStatement.MARK_EXPIRED_IN_DOUBT, writer.parameters()));
        return doubted
                ? Optional.of(new Acquisition.Refused(Refusal.IN_DOUBT, Optional.empty(), true))
                : Optional.empty();
    }

    /**
     * Returns the reply after the latest insert or takeover has reserved the key. The time that the call has queued for
     * a connection does not count against its lease.
     */
    private Acquisition replyAcquired(FencingToken fence, boolean tookOver) {
        return new Acquisition.Acquired(hold(fence), tookOver, writer.queueTime());
    }

    private Hold hold(FencingToken fence) {
        return new Hold(
                reservation.digest(), reservation.fingerprint(), reservation.owner(), OptionalLong.of(fence.number()));
    }

    /**
     * Returns the reply after a try to reserve the key has thrown an exception. Returns empty if another try may
     * succeed, because the failure was a lock timeout and no call holds the key.
     */
    private Optional<Acquisition> recoverFromFailure(Exception failure) {
        writer.retract(failure);
        Fault fault = database.fault(failure);
        if (!fault.isLockTimeout() || writer.mayBeLockedByOwnGroup()) {
            return Optional.of(reportUnavailable(failure));
        }
        if (fault == Fault.ROLLED_BACK) {
            // A database can report this kind of lock timeout at once, while it is allocating new row ids. Give it a
            // moment to finish before the check below.
            Backoff.pause(/* tries= */ 2);
        }
        try {
            return isLockedByCall() ? Optional.of(reportLocked()) : Optional.empty();
        } catch (Exception second) {
            failure.addSuppressed(second);
            return Optional.of(reportUnavailable(failure));
        }
    }

    private Acquisition reportLocked() {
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

    private Acquisition reportUnavailable(Exception failure) {
        return Acquisition.unavailable(database.reported(failure));
    }
}
