// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store.sql.standard;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Optional;

import io.idempotent.internal.protocol.store.StaleSnapshotException;
import io.idempotent.internal.store.sql.Backoff;
import io.idempotent.internal.store.sql.Claim;
import io.idempotent.internal.store.sql.Dialect;
import io.idempotent.internal.store.sql.GapLockException;
import io.idempotent.internal.store.sql.Row;
import io.idempotent.internal.store.sql.Row.State;
import io.idempotent.internal.store.sql.Session;
import io.idempotent.internal.store.sql.StatementDialect.Fault;
import io.idempotent.internal.store.sql.VerdictNote;
import io.idempotent.internal.store.sql.statement.Parameters;
import io.idempotent.internal.store.sql.statement.SqlStatement;
import io.idempotent.internal.support.settings.Message;
import io.idempotent.internal.support.settings.Problem;
import io.idempotent.internal.support.settings.Warnings;
import io.idempotent.spi.Acquisition;
import io.idempotent.spi.Digest;

/**
 * Claims a key in the caller's transaction. The row is inserted before the method runs, and commits or rolls back with
 * that transaction. Until then the uncommitted row blocks all other calls with the key, so there is no lease to renew
 * and nothing to release.
 *
 * <p>No statement waits for another transaction, because the caller holds a connection and may hold locks that the
 * other transaction needs. A database error ends the caller's transaction, and the claim never retries within it.
 */
public class StandardClaim {
    private static final int ROUNDS = 3;
    private static final int RETRIES = 3;
    private static final String SAVEPOINT = "idempotent_claim";
    private static final String NO_SUCH_SAVEPOINT = "3B001";

    /** The result of trying to insert the claim's row. */
    public enum Insert {
        DONE,
        /**
         * The insert was not tried, or inserted nothing without an error. Either the key may already have a row, or
         * another transaction may have claimed the key and not yet committed.
         */
        SKIPPED,
        /** The insert was rejected, because the key has a committed row. */
        DUPLICATE,
        LOCKED
    }

    /** The result of trying to delete a key's released or expired row. */
    public enum Discard {
        DONE,
        /** Another transaction has locked, changed or removed the row. */
        MISSED,
        /** This transaction has locked the row, but the row has changed since it was read. */
        CHANGED,
        /** The deletion waited too long for the transaction of a rejected duplicate. Only the statement has failed. */
        TIMED_OUT
    }

    protected final Session session;
    protected final Claim claim;
    protected final Digest digest;
    protected final Dialect dialect;

    protected StandardClaim(Dialect dialect, Session session, Claim claim) {
        this.dialect = dialect;
        this.session = session;
        this.claim = claim;
        this.digest = claim.reservation().digest();
    }

    public final Acquisition run() throws SQLException {
        return runAfter(claim.readsFirst() ? Insert.SKIPPED : insert());
    }

    /**
     * Continues to claim the key after the first try to insert its row, and returns the reply. The result of that try
     * is a parameter, because a batch may have sent one insert for many keys.
     */
    public final Acquisition runAfter(Insert first) throws SQLException {
        boolean tookOver = false;
        VerdictNote inherited = VerdictNote.NONE;
        for (int round = 0; round < ROUNDS; round++) {
            Insert insert = round == 0 ? first : insert();
            if (insert == Insert.LOCKED) {
                if (dialect.isLockedByCall(session, digest)) {
                    return claim.foundLocked(session);
                }
                // The lock may have belonged to a call that has rolled back since the insert. The key is then free.
                insert = insert();
            }
            if (insert == Insert.DONE) {
                inherited.copyTo(session, claim.reservation());
                return new Acquisition.Acquired(claim.reservation().hold(), tookOver);
            }
            if (insert == Insert.LOCKED) {
                return dialect.isLockedByCall(session, digest)
                        ? claim.foundLocked(session)
                        : Acquisition.unavailable(new GapLockException());
            }
            claim.onRowFound().run();
            Optional<Row> row = dialect.read(session, digest);
            boolean isReleased = row.filter(claim::knowsReleaseOf).isPresent();
            if (row.isPresent() && !row.get().canBeTakenOver() && !isReleased) {
                return isLockOutOfSight(row.get())
                        ? StaleSnapshotException.ofInvisibleRow()
                        : row.get().replyTo(claim.reservation());
            }
            if (row.isEmpty() && insert == Insert.DUPLICATE) {
                return claim.recurs() ? claim.foundLocked(session) : StaleSnapshotException.ofInvisibleRow();
            }
            if (!lockKey()) {
                return claim.foundLocked(session);
            }
            if (row.isEmpty()) {
                continue;
            }
            Discard discard = discard(row.get());
            Optional<Acquisition> inPlace = claimInPlace(row.get(), discard);
            if (inPlace.isPresent()) {
                return inPlace.get();
            }
            if (discard == Discard.DONE) {
                tookOver = row.get().state() == State.IN_PROGRESS && !isReleased;
                inherited = row.get().inheritedNote();
            } else if (discard == Discard.TIMED_OUT) {
                warnOfLockedRecord();
                reportIfLeaseExpired(row.get());
                return claim.foundLocked(session);
            } else if (isSafeFromPurge(row.get()) && countsAsHeld(row.get())) {
                reportIfLeaseExpired(row.get());
                return claim.foundLocked(session);
            } else {
                // The old row could not be deleted, possibly because the purge has locked or removed it. Wait briefly
                // and try again. If a call holds the key instead, the next insert shows that.
                Backoff.pause(round);
                if (round == ROUNDS - 1) {
                    reportIfLeaseExpired(row.get());
                }
            }
        }
        return new Acquisition.InProgress(Duration.ZERO);
    }

    /**
     * Returns whether a released lock will look held for the rest of this transaction, whose snapshot shows a running
     * call.
     */
    protected boolean isLockOutOfSight(Row inSnapshot) throws SQLException {
        return claim.isLock()
                && claim.released().isPresent()
                && inSnapshot.state() == State.IN_PROGRESS
                && session.connection().getTransactionIsolation() > Connection.TRANSACTION_READ_COMMITTED;
    }

    private void reportIfLeaseExpired(Row locked) {
        if (locked.hasExpiredLease()) {
            session.lockedKeys().foundLockedAfterLease(claim.reservation());
        }
    }

    private boolean isSafeFromPurge(Row row) {
        return row.retentionLeft() > (claim.recurs() ? -SqlStatement.JOB_RETENTION.toMillis() : 0);
    }

    /**
     * Returns whether a call holds the key, given that the key's row is released or expired but locked by another
     * transaction. The lock may belong to a claim that is replacing the row. The default is true, because most
     * databases do not show whether a lock belongs to a claim.
     */
    protected boolean countsAsHeld(Row row) {
        return true;
    }

    /**
     * Inserts the row, and retries a few times if the key is locked. Some locks last only a moment, for example those
     * of a purge, so a lock counts only if it lasts for several milliseconds.
     */
    protected Insert insert() throws SQLException {
        Insert insert = insertOnce();
        for (int tries = 0; insert == Insert.LOCKED && tries < RETRIES; tries++) {
            Backoff.pause(tries);
            insert = insertOnce();
        }
        return insert;
    }

    protected final Insert insertOnce() throws SQLException {
        try {
            return insertRow() ? Insert.DONE : Insert.SKIPPED;
        } catch (SQLException failure) {
            return switch (dialect.fault(failure)) {
                case DUPLICATE -> Insert.DUPLICATE;
                case LOCKED -> Insert.LOCKED;
                case TRANSIENT, ROLLED_BACK, OTHER -> throw failure;
            };
        }
    }

    protected boolean insertRow() throws SQLException {
        return session.update(SqlStatement.CLAIM, claim.parameters()) == 1;
    }

    /**
     * Takes any further lock that the dialect needs before it inserts the key's row, for example an advisory lock.
     * Returns false if another transaction has that lock. By default no such lock is needed.
     */
    protected boolean lockKey() throws SQLException {
        return true;
    }

    /** Deletes a released or expired row to make room for the claim's row. */
    private Discard discard(Row row) throws SQLException {
        if (!lockRow(row)) {
            return Discard.MISSED;
        }
        try {
            return delete(row) ? Discard.DONE : Discard.CHANGED;
        } catch (SQLException failure) {
            if (dialect.fault(failure) != Fault.LOCKED) {
                throw failure;
            }
            return Discard.TIMED_OUT;
        }
    }

    private void warnOfLockedRecord() {
        Warnings.log(new Problem(
                Message.OLD_RECORD_LOCKED,
                "operation '" + claim.reservation().origin().operation() + "'",
                "a call counts as in progress, because the open transaction of a duplicate locks the key's old"
                        + " record. Under SKIP, neither call may run. End such transactions sooner, or use"
                        + " REQUIRES_NEW if the method's writes may commit without its caller's"));
    }

    /** Lets a dialect decide about a row that could not be deleted. Returns empty if it leaves that to this class. */
    protected Optional<Acquisition> claimInPlace(Row row, Discard discard) throws SQLException {
        return Optional.empty();
    }

    /**
     * Locks a row without waiting. Returns false if another transaction has locked, taken over or removed it.
     *
     * <p>If a reservation takes the row over during the statement, the database keeps the lock all the same. That call
     * could then not end while this one waits for it, so a savepoint gives the lock back. No reservation takes over a
     * retired row.
     */
    protected boolean lockRow(Row row) throws SQLException {
        boolean mayWait = claim.isLock() || claim.released().isPresent();
        if (!mayWait || row.fence().isLast()) {
            return lockAsRead(row);
        }
        StandardDialect.execute(session.connection(), "SAVEPOINT " + SAVEPOINT);
        boolean isLocked = lockAsRead(row);
        try {
            if (!isLocked) {
                StandardDialect.execute(session.connection(), "ROLLBACK TO SAVEPOINT " + SAVEPOINT);
            }
            StandardDialect.execute(session.connection(), "RELEASE SAVEPOINT " + SAVEPOINT);
        } catch (SQLException failure) {
            // With autosave and cleanupSavepoints, PostgreSQL's driver can release the savepoint, and survives this
            // error.
            if (!NO_SUCH_SAVEPOINT.equals(failure.getSQLState())) {
                throw failure;
            }
        }
        return isLocked;
    }

    private boolean lockAsRead(Row row) throws SQLException {
        Parameters values = row.asRead().and("digest", digest);
        return session.first(SqlStatement.LOCK_AS_READ, found -> true, values).isPresent();
    }

    /** Deletes a row that this transaction has locked. */
    protected boolean delete(Row row) throws SQLException {
        return row.change(session, SqlStatement.DISCARD, Parameters.of("digest", digest));
    }
}
