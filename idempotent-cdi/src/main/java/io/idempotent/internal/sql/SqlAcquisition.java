// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.sql;

import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;

import io.idempotent.Refusal;
import io.idempotent.internal.sql.Dialect.Fault;
import io.idempotent.internal.sql.Row.Fence;
import io.idempotent.internal.sql.Row.State;
import io.idempotent.spi.Acquisition;
import io.idempotent.spi.Hold;
import io.idempotent.spi.Reservation;

/**
 * One call of acquire: insert if absent, else read, both in one transaction; else take over, in a second one. An affected row
 * decides, never what was read. A call that finds the record changed meanwhile begins anew.
 */
final class SqlAcquisition {
    private static final int ROUNDS = 5;

    /** More than a statement that has looked at the clock can wait. */
    private static final Duration LATEST = Duration.ofHours(1);

    private final SqlDatabase database;
    private final Reservation reservation;
    private final AtomicBoolean wrote = new AtomicBoolean();
    private final AtomicBoolean isExpired = new AtomicBoolean();

    SqlAcquisition(SqlDatabase database, Reservation reservation) {
        this.database = database;
        this.reservation = reservation;
    }

    /**
     * Runs the call.
     *
     * @param readFirst whether a read precedes the first insert: duplicates then wait for no lock, at the price of one
     *     more statement for a first call
     */
    Acquisition run(boolean readFirst) {
        try {
            return rounds(readFirst);
        } catch (Exception failure) {
            return unclear(failure);
        }
    }

    private Acquisition rounds(boolean readFirst) throws Exception {
        for (int round = 0; round < ROUNDS; round++) {
            Optional<Acquisition> answer = round(readFirst);
            if (answer.isPresent()) {
                return answer.get();
            }
        }
        return new Acquisition.InProgress(Duration.ZERO); // other calls keep changing the row
    }

    /**
     * At SERIALIZABLE no read comes first: a transaction that reads and writes the same index can make the database refuse
     * the commit of another call, whose key is another one.
     */
    private Optional<Acquisition> round(boolean readFirst) throws Exception {
        AtomicLong inserted = new AtomicLong();
        Optional<Row> present = database.inNew(session -> {
            Optional<Row> known = readFirst && !database.isSerializable(session) ? read(session) : Optional.empty();
            inserted.set(known.isPresent() ? 0 : insert(session).orElse(0));
            return known.isPresent() || inserted.get() > 0 ? known : read(session);
        });
        if (inserted.get() > 0) {
            return Optional.of(acquired(Fence.first(inserted.get()), false));
        }
        return present.isPresent() ? found(present.get()) : expired();
    }

    private Optional<Row> read(Session session) throws SQLException {
        return session.first(SqlStatement.READ, Row::read, reservation.digest());
    }

    /** What was used is answered as ever; what was not can no longer be. */
    private Optional<Acquisition> expired() {
        return isExpired.get() ? Optional.of(Acquisition.Refused.EXPIRED) : Optional.empty();
    }

    /**
     * By the database's clock, in the transaction that reserves: purge goes by the same clock, so that what it has
     * removed cannot be reserved again.
     */
    private boolean isUsable(Session session) throws SQLException {
        Optional<Instant> until = reservation.usableUntil();
        isExpired.set(until.isPresent()
                && session.first(
                                        SqlStatement.TIME_LEFT,
                                        left -> left.getLong(1),
                                        until.get().toEpochMilli())
                                .orElseThrow()
                        < 0);
        return !isExpired.get();
    }

    private OptionalLong insert(Session session) throws SQLException {
        if (!isUsable(session)) {
            return OptionalLong.empty();
        }
        try {
            OptionalLong id = session.insert(
                    reservation.commitsAsync() && session.has(SqlStatement.RESERVE_ASYNC)
                            ? SqlStatement.RESERVE_ASYNC
                            : SqlStatement.RESERVE,
                    Row.values(reservation, reservation.lease(), reservation.retention(), keptAtLeast()));
            wrote.compareAndSet(false, id.isPresent());
            return id;
        } catch (SQLException failure) {
            if (database.fault(failure) == Fault.DUPLICATE && database.dialect().goesOnAfterErrors()) {
                return OptionalLong.empty();
            }
            throw failure;
        }
    }

    /** Beyond the key's own end, so that purge never forgets what could still be used. */
    private long keptAtLeast() {
        return reservation
                .usableUntil()
                .map(until -> until.plus(LATEST).toEpochMilli())
                .orElse(0L);
    }

    private Optional<Acquisition> found(Row row) throws Exception {
        if (row.lapsedIntoDoubt()) {
            return lapsed(row);
        }
        if (!row.absent()) {
            return Optional.of(
                    row.state() == State.IN_PROGRESS && row.owner().equals(reservation.owner()) && !isOther(row)
                            ? acquired(row.fence(), false)
                            : live(row, reservation));
        }
        if (row.fence().isLast()) {
            database.inNew(session -> change(session, row, SqlStatement.DISCARD, seen(row)));
            return Optional.empty();
        }
        boolean won = database.inNew(session -> takeOver(session, row));
        return won ? Optional.of(acquired(row.fence().next(), row.state() == State.IN_PROGRESS)) : expired();
    }

    /** Told only when it is in force: until then its owner may yet commit, and is in progress while it holds the row. */
    private Optional<Acquisition> lapsed(Row row) throws Exception {
        if (isOther(row)) {
            return Optional.of(Acquisition.Refused.MISMATCH);
        }
        boolean doubted = database.inNew(session -> change(session, row, SqlStatement.DOUBT_LAPSED, seen(row)));
        return doubted
                ? Optional.of(new Acquisition.Refused(Refusal.IN_DOUBT, Optional.empty(), true))
                : Optional.empty();
    }

    private boolean isOther(Row row) {
        return !row.fingerprint().equals(reservation.fingerprint());
    }

    private boolean takeOver(Session session, Row row) throws SQLException {
        if (!isUsable(session)) {
            return false;
        }
        boolean won = change(
                session,
                row,
                SqlStatement.TAKE_OVER,
                reservation.owner(),
                reservation.fingerprint(),
                Row.text(reservation.origin().operation(), Row.OPERATION_LENGTH),
                reservation.recovery(),
                reservation.lease(),
                reservation.retention(),
                keptAtLeast(),
                row.fence().row(),
                row.owner(),
                row.fence().attempt());
        wrote.compareAndSet(false, won);
        return won;
    }

    /** The lease row first, in the order in which all who need both take them, and so that a renewal is waited for. */
    static boolean change(Session session, Row row, SqlStatement step, Object... values) throws SQLException {
        if (row.isRenewed()) {
            session.update(SqlStatement.DROP_ENDED_LEASE, row.fence().row(), row.owner());
        }
        return session.update(step, values) == 1;
    }

    static Object[] seen(Row row) {
        return new Object[] {row.fence().row(), row.owner(), row.fence().attempt()};
    }

    /** What a row says that another attempt has. */
    static Acquisition live(Row row, Reservation reservation) {
        if (!row.fingerprint().equals(reservation.fingerprint())) {
            return Acquisition.Refused.MISMATCH;
        }
        if (row.state() == State.IN_DOUBT || row.lapsedIntoDoubt()) {
            return Acquisition.Refused.IN_DOUBT;
        }
        if (row.state() == State.SUCCEEDED) {
            return new Acquisition.Succeeded(row.outcome().orElseThrow(), row.remainingRetention());
        }
        return new Acquisition.InProgress(row.remainingLease());
    }

    private Acquisition acquired(Fence fence, boolean tookOver) {
        Hold hold = new Hold(
                reservation.digest(), reservation.fingerprint(), reservation.owner(), OptionalLong.of(fence.number()));
        return new Acquisition.Acquired(hold, tookOver);
    }

    /** What holds a row for longer than we wait is at work on it. */
    private Acquisition unclear(Exception failure) {
        if (wrote.get()) {
            retract(failure);
        }
        return database.fault(failure) == Fault.LOCKED && isAtWork(failure)
                ? new Acquisition.InProgress(reservation.lease())
                : Acquisition.unavailable(DatabaseRefusal.presentable(failure));
    }

    private boolean isAtWork(Exception failure) {
        try {
            return database.inNew(session -> database.isAtWork(session, reservation.digest()));
        } catch (Exception second) {
            failure.addSuppressed(second);
            return false;
        }
    }

    /** The commit failed after the row was written: a row that has committed all the same would block the key. */
    private void retract(Exception failure) {
        try {
            database.inNew(session -> session.update(SqlStatement.RETRACT, reservation.digest(), reservation.owner()));
        } catch (Exception second) {
            failure.addSuppressed(second);
        }
    }
}
