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
import io.idempotent.internal.sql.Dialect.Fault;
import io.idempotent.internal.sql.Row.FencingToken;
import io.idempotent.internal.sql.Row.State;
import io.idempotent.internal.store.ChildKeyUse;
import io.idempotent.spi.Acquisition;
import io.idempotent.spi.Hold;
import io.idempotent.spi.Reservation;

/**
 * One call of acquire: insert if absent, else read, else take over, each in its own transaction. An affected row
 * decides, never what was read. A call that finds the record changed meanwhile begins anew.
 */
final class SqlAcquisition {
    private static final int ROUNDS = 5;

    /** More than a statement that has looked at the clock can wait. */
    private static final Duration EXPIRY_MARGIN = Duration.ofHours(1);

    /** The SQLState of a statement that the server has cancelled and undone. */
    private static final String CANCELLED = "57014";

    private final SqlDatabase database;
    private final Reservation reservation;
    private final Consumer<ChildKeyUse> earlierUse;
    private final AtomicBoolean wrote = new AtomicBoolean();
    private final AtomicBoolean isExpired = new AtomicBoolean();

    /** The errors of inserts that a unique constraint rejected although no row for the digest was found. */
    private final List<SQLException> unexplained = new ArrayList<>();

    SqlAcquisition(SqlDatabase database, Reservation reservation, Consumer<ChildKeyUse> earlierUse) {
        this.database = database;
        this.reservation = reservation;
        this.earlierUse = earlierUse;
    }

    /**
     * Runs the call.
     *
     * @param readsFirst whether a read outside any transaction precedes the insert
     */
    Acquisition run(Callable<Boolean> readsFirst) {
        return once(readsFirst, failure -> once(readsFirst, this::unavailable));
    }

    /** Leaves the reply to {@code ifKeyIsUnlocked} after a timeout for a lock that has ended, or that was not this key's. */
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
            if (reply.isPresent()) {
                return reply.get();
            }
        }
        if (unexplained.size() >= ROUNDS) {
            throw unexplained.get(0); // no purge is that persistent: it is another constraint
        }
        return new Acquisition.InProgress(Duration.ZERO); // other calls keep changing the row
    }

    /** A rejected insert can block other keys until its transaction ends, so the read comes after that. */
    private Optional<Acquisition> insertOrRead() throws Exception {
        Insertion insertion =
                database.reserving(session -> isUsable(session) ? insertAndNote(session) : new Insertion.Skipped());
        if (insertion instanceof Insertion.Inserted row) {
            return Optional.of(acquired(FencingToken.first(row.id()), false));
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

    /** An expired key that was used is still replayed; an unused one is rejected. */
    private Optional<Acquisition> expired() {
        return isExpired.get() ? Optional.of(Acquisition.Refused.EXPIRED) : Optional.empty();
    }

    /**
     * By the database's clock, just before the row is written: purge goes by the same clock, so that what it has
     * removed cannot be reserved again.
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

    /** The reply to an insert can be lost or late. A timeout with an error code is the server's, which has undone the insert. */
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
        return Row.parameters(reservation).and("min_expiry", minimumRetention());
    }

    /** Beyond the key's own end, so that purge never forgets what could still be used. */
    private long minimumRetention() {
        return reservation
                .usableUntil()
                .map(until -> until.plus(EXPIRY_MARGIN).toEpochMilli())
                .orElse(0L);
    }

    private Optional<Acquisition> found(Row row) throws Exception {
        if (row.expiredIntoDoubt()) {
            return markInDoubt(row);
        }
        if (!row.absent()) {
            return Optional.of(
                    row.state() == State.IN_PROGRESS
                                    && row.owner().equals(reservation.owner())
                                    && row.matches(reservation)
                            ? acquired(row.fence(), false)
                            : row.replyTo(reservation));
        }
        if (row.fence().isLast()) {
            database.inNewTransaction(session -> row.change(session, SqlStatement.DISCARD, Parameters.NONE));
            return Optional.empty();
        }
        boolean won = database.inNewTransaction(session -> takeOver(session, row));
        return won ? Optional.of(acquired(row.fence().next(), row.state() == State.IN_PROGRESS)) : expired();
    }

    /** Reported only once the doubt is committed: until then its owner may yet commit, and is in progress while it holds the row. */
    private Optional<Acquisition> markInDoubt(Row row) throws Exception {
        if (!row.matches(reservation)) {
            return Optional.of(Acquisition.Refused.MISMATCH);
        }
        boolean doubted = database.inNewTransaction(
                session -> row.change(session, SqlStatement.MARK_EXPIRED_IN_DOUBT, Parameters.NONE));
        return doubted
                ? Optional.of(new Acquisition.Refused(Refusal.IN_DOUBT, Optional.empty(), true))
                : Optional.empty();
    }

    private boolean takeOver(Session session, Row row) throws SQLException {
        if (!isUsable(session)) {
            return false;
        }
        boolean won = row.change(session, SqlStatement.TAKE_OVER, parameters());
        wrote.compareAndSet(false, won);
        Optional<ChildKeyUse> use = row.childKeyUse();
        if (won && use.isPresent()) {
            // The note must survive a crash of this attempt, too.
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

    private Acquisition acquired(FencingToken fence, boolean tookOver) {
        Hold hold = new Hold(
                reservation.digest(), reservation.fingerprint(), reservation.owner(), OptionalLong.of(fence.number()));
        return new Acquisition.Acquired(hold, tookOver);
    }

    /** Empty after a lock timeout, if no call holds the key. */
    private Optional<Acquisition> afterFailure(Exception failure) {
        if (wrote.getAndSet(false)) {
            retract(failure);
        }
        Fault fault = database.fault(failure);
        if (!fault.isLockTimeout()) {
            return Optional.of(unavailable(failure));
        }
        if (fault == Fault.ROLLED_BACK) {
            SqlDatabase.pause(2); // the database may not have waited at all, and still be allocating ids
        }
        try {
            return isLockedByCall() ? Optional.of(new Acquisition.InProgress(reservation.lease())) : Optional.empty();
        } catch (Exception second) {
            failure.addSuppressed(second);
            return Optional.of(unavailable(failure));
        }
    }

    /** Never commits: the probe's own timeout may have rolled its transaction back. */
    private boolean isLockedByCall() throws Exception {
        return DryRun.rolledBack(database, session -> database.dialect().isLockedByCall(session, reservation.digest()));
    }

    private Acquisition unavailable(Exception failure) {
        return Acquisition.unavailable(database.reported(failure));
    }

    /** The commit failed after the row was written: a row that has committed all the same would block the key. */
    private void retract(Exception failure) {
        try {
            database.reserving(session -> session.update(SqlStatement.RETRACT, Row.parameters(reservation.hold())));
        } catch (Exception second) {
            failure.addSuppressed(second);
        }
    }
}
