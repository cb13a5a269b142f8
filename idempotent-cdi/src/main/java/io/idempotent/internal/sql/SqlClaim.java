// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.sql;

import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

import io.idempotent.internal.sql.Dialect.Fault;
import io.idempotent.internal.sql.Row.State;
import io.idempotent.spi.Acquisition;
import io.idempotent.spi.Completion;
import io.idempotent.spi.Digest;
import io.idempotent.spi.Reservation;

/**
 * Claims a key in the caller's transaction: the row is inserted there before the business runs, commits with it, or was never
 * there. While that transaction lives, its uncommitted row keeps all other calls away, so there is no lease to renew and
 * nothing to release.
 *
 * <p>No statement waits for another transaction: the caller holds a connection, and maybe what the other one needs. An error
 * of the database ends the caller's transaction, which is never repeated from within.
 */
final class SqlClaim {
    private static final int ROUNDS = 3;
    private static final int TRIES = 3;

    /** How long another transaction will hold the key is not known. */
    private static final Duration A_WHILE = Duration.ofSeconds(1);

    private final SqlDatabase database;
    private final Set<Digest> known;
    private final Reservation reservation;
    private final Completion unlessTold;

    SqlClaim(SqlDatabase database, Set<Digest> known, Reservation reservation, Completion unlessTold) {
        this.database = database;
        this.known = known;
        this.reservation = reservation;
        this.unlessTold = unlessTold;
    }

    Acquisition run() {
        try {
            return database.inCallersWithoutWaiting(this::claimed);
        } catch (SQLException | RuntimeException failure) {
            return Acquisition.unavailable(DatabaseRefusal.presentable(failure));
        }
    }

    private Acquisition claimed(Session session) throws SQLException {
        database.countClaim(session);
        boolean readsFirst = known.contains(reservation.digest());
        boolean tookOver = false;
        for (int round = 0; round < ROUNDS; round++) {
            Optional<Fault> refusal = readsFirst ? Optional.of(Fault.DUPLICATE) : insertPatiently(session);
            if (refusal.isEmpty()) {
                return acquired(tookOver);
            }
            if (refusal.get() == Fault.LOCKED) {
                return locked(session);
            }
            known.add(reservation.digest());
            Optional<Row> row = session.first(SqlStatement.READ, Row::read, reservation.digest());
            if (row.isPresent() && !row.get().absent()) {
                return SqlAcquisition.live(row.get(), reservation);
            }
            if (row.isEmpty() && !readsFirst && database.dialect().seesWhatRefusesIt()) {
                return Acquisition.unavailable(new SQLException(
                        "Another call with this key has committed since this transaction took its snapshot"));
            }
            if (!hasKeyLock(session)) {
                return new Acquisition.InProgress(A_WHILE);
            }
            if (row.isPresent() && discarded(session, row.get())) {
                tookOver = row.get().state() == State.IN_PROGRESS;
            } else if (row.isPresent() && row.get().retentionLeft() > 0) {
                return new Acquisition.InProgress(A_WHILE);
            } else if (row.isPresent()) {
                // A purge may have the row, or have removed it. The next insert tells that from a call.
                SqlDatabase.pause(round);
            }
            readsFirst = false;
        }
        return new Acquisition.InProgress(A_WHILE);
    }

    private Acquisition locked(Session session) throws SQLException {
        return database.isAtWork(session, reservation.digest())
                ? new Acquisition.InProgress(A_WHILE)
                : Acquisition.unavailable(new SQLException(
                        "A transaction that was given the answer of a neighbouring key still locks this one"));
    }

    /** It comes before the lock of a free row: of two callers that had one of the two each, neither would run. */
    private boolean hasKeyLock(Session session) throws SQLException {
        return !session.has(SqlStatement.LOCK_KEY)
                || session.first(SqlStatement.LOCK_KEY, found -> found.getBoolean(1), reservation.digest())
                        .orElseThrow();
    }

    /** A free row gives way to a new one, unless another transaction holds it or has removed it. */
    private boolean discarded(Session session, Row row) throws SQLException {
        List<Long> unlocked = session.findMany(
                SqlStatement.UNLOCKED,
                found -> found.getLong(1),
                List.of(row.fence().row()));
        if (unlocked.isEmpty()) {
            return false;
        }
        if (row.state() == State.IN_PROGRESS && session.has(SqlStatement.ADD_ENDED_LEASE)) {
            session.update(SqlStatement.ADD_ENDED_LEASE, row.fence().row(), row.owner());
        }
        return SqlAcquisition.change(session, row, SqlStatement.DISCARD, SqlAcquisition.seen(row));
    }

    /**
     * InnoDB locks gaps between rows for moments, in which it refuses a neighbour's first call as it does a key at work: so a
     * refusal counts when it lasts for some milliseconds. MySQL has waited for a second before it refuses.
     */
    private Optional<Fault> insertPatiently(Session session) throws SQLException {
        Optional<Fault> refusal = insert(session);
        int repeats = database.dialect().refusesAtOnce() ? TRIES : 0;
        for (int tries = 0; refusal.equals(Optional.of(Fault.LOCKED)) && tries < repeats; tries++) {
            SqlDatabase.pause(tries);
            refusal = insert(session);
        }
        return refusal;
    }

    /** Empty where the row is inserted; else whether another transaction is at work there, or there is a row. */
    private Optional<Fault> insert(Session session) throws SQLException {
        Object[] values = Row.values(
                reservation,
                unlessTold.outcome().isPresent() ? State.SUCCEEDED : State.FREED_BY_COMMIT,
                unlessTold.outcome(),
                reservation.retention());
        try {
            return inserts(session, values) ? Optional.empty() : Optional.of(Fault.DUPLICATE);
        } catch (SQLException failure) {
            Fault fault = database.fault(failure);
            if (database.dialect().goesOnAfterErrors() && (fault == Fault.DUPLICATE || fault == Fault.LOCKED)) {
                return Optional.of(fault);
            }
            throw failure;
        }
    }

    /** The caller's transaction can be long: what completes the claim there must lock no gap, and needs the row's id for that. */
    private boolean inserts(Session session, Object[] values) throws SQLException {
        if (!database.dialect().locksGaps()) {
            return session.update(SqlStatement.CLAIM, values) == 1;
        }
        OptionalLong row = session.insert(SqlStatement.CLAIM, values);
        row.ifPresent(id -> database.noteClaim(reservation.owner(), id));
        return row.isPresent();
    }

    private Acquisition acquired(boolean tookOver) {
        return new Acquisition.Acquired(reservation.hold(), tookOver);
    }
}
