// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.sql.dialect;

import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

import io.idempotent.internal.sql.Claim;
import io.idempotent.internal.sql.Dialect;
import io.idempotent.internal.sql.Parameters;
import io.idempotent.internal.sql.Row;
import io.idempotent.internal.sql.Row.State;
import io.idempotent.internal.sql.Session;
import io.idempotent.internal.sql.SqlDatabase;
import io.idempotent.internal.sql.SqlStatement;
import io.idempotent.spi.Acquisition;
import io.idempotent.spi.Digest;

/**
 * Claims a key in the caller's transaction: the row is inserted there before the method runs, and commits with it or was never
 * there. While that transaction lives, its uncommitted row keeps all other calls away, so there is no lease to renew and
 * nothing to release.
 *
 * <p>No statement waits for another transaction: the caller holds a connection, and maybe what the other one needs. An error
 * of the database ends the caller's transaction, which is never retried from within.
 */
class StandardClaim {
    private static final int ROUNDS = 3;
    private static final int RETRIES = 3;

    /** How long another transaction will hold the key is not known. */
    private static final Acquisition IN_PROGRESS = new Acquisition.InProgress(Duration.ofSeconds(1));

    /** What became of the insert. */
    enum Insert {
        DONE,
        /** It was not tried, or changed nothing. There may be a row, or a claim that has yet to commit. */
        SKIPPED,
        /** A committed row rejected it. */
        DUPLICATE,
        LOCKED
    }

    final Session session;
    final Claim claim;
    final Digest digest;
    final Dialect dialect;

    StandardClaim(Dialect dialect, Session session, Claim claim) {
        this.dialect = dialect;
        this.session = session;
        this.claim = claim;
        this.digest = claim.reservation().digest();
    }

    final Acquisition run() throws SQLException {
        return runAfter(claim.readsFirst() ? Insert.SKIPPED : insert());
    }

    /** Goes on after the first insert, which may be that of a batch. */
    final Acquisition runAfter(Insert first) throws SQLException {
        boolean tookOver = false;
        for (int round = 0; round < ROUNDS; round++) {
            Insert insert = round == 0 ? first : insert();
            if (insert == Insert.DONE) {
                return new Acquisition.Acquired(claim.reservation().hold(), tookOver);
            }
            if (insert == Insert.LOCKED) {
                return dialect.isLockedByCall(session, digest)
                        ? IN_PROGRESS
                        : unavailable(
                                "A transaction that met a duplicate of another key still holds a gap lock on this one, or a lock has just ended. Retry."
                                        + " At READ COMMITTED this is rare");
            }
            claim.onRowFound().run();
            Optional<Row> row = dialect.read(session, digest);
            if (row.isPresent() && !row.get().absent()) {
                return row.get().replyTo(claim.reservation());
            }
            if (row.isEmpty() && insert == Insert.DUPLICATE) {
                return claim.recurs()
                        ? IN_PROGRESS
                        : unavailable(
                                "Another call with this key has committed since this transaction took its snapshot,"
                                        + " or the table has a unique constraint besides those of the schema script");
            }
            if (!lockKey()) {
                return IN_PROGRESS;
            }
            if (row.isPresent() && discard(row.get())) {
                tookOver = row.get().state() == State.IN_PROGRESS;
            } else if (row.isPresent() && isSafeFromPurge(row.get()) && countsAsHeld(row.get())) {
                return IN_PROGRESS;
            } else if (row.isPresent()) {
                // A purge may have the row, or have removed it. The next insert tells that from a call.
                SqlDatabase.pause(round);
            }
        }
        return new Acquisition.InProgress(Duration.ZERO);
    }

    private boolean isSafeFromPurge(Row row) {
        return row.retentionLeft() > (claim.recurs() ? -SqlStatement.JOB_RETENTION.toMillis() : 0);
    }

    /** Whether the lock on an absent row counts as a call's. Most databases cannot tell a claim's from any other. */
    boolean countsAsHeld(Row row) {
        return true;
    }

    private static Acquisition unavailable(String reason) {
        return Acquisition.unavailable(new SQLException(reason));
    }

    /** Locks are also held for moments, for example by a purge. So a lock counts only if it lasts for some milliseconds. */
    Insert insert() throws SQLException {
        Insert insert = insertOnce();
        for (int tries = 0; insert == Insert.LOCKED && tries < RETRIES; tries++) {
            SqlDatabase.pause(tries);
            insert = insertOnce();
        }
        return insert;
    }

    final Insert insertOnce() throws SQLException {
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

    boolean insertRow() throws SQLException {
        return session.update(SqlStatement.CLAIM, claim.parameters()) == 1;
    }

    /** Takes whatever the next insert needs besides the row. False if another transaction has it. */
    boolean lockKey() throws SQLException {
        return true;
    }

    /** An absent row gives way to a new one, unless another transaction holds it or has removed it. */
    private boolean discard(Row row) throws SQLException {
        List<Long> unlocked = session.find(
                SqlStatement.UNLOCKED,
                found -> found.getLong(1),
                Parameters.of("ids", row.fence().row()));
        return !unlocked.isEmpty() && delete(row);
    }

    /** Deletes a row that this transaction has locked. */
    boolean delete(Row row) throws SQLException {
        return row.change(session, SqlStatement.DISCARD, Parameters.NONE);
    }
}
