// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store.sql.portable;

import java.sql.SQLException;
import java.time.Duration;
import java.util.Optional;

import io.idempotent.internal.store.sql.Claim;
import io.idempotent.internal.store.sql.Dialect;
import io.idempotent.internal.store.sql.Row;
import io.idempotent.internal.store.sql.Row.State;
import io.idempotent.internal.store.sql.Session;
import io.idempotent.internal.store.sql.StatementDialect.Fault;
import io.idempotent.internal.store.sql.VerdictNote;
import io.idempotent.internal.store.sql.statement.Parameters;
import io.idempotent.internal.store.sql.statement.SqlStatement;
import io.idempotent.spi.Acquisition;
import io.idempotent.spi.Digest;

/** Claims a key like {@code StandardClaim}, but waits up to the lock timeout if another transaction holds the key. */
final class PortableClaim {
    private static final int ROUNDS = 5;

    private static final String TRANSACTION_LOST =
            "Another transaction held the key, or another lock, for longer than the"
                    + " lock timeout, after which this database rolls back the whole transaction";

    private final Dialect dialect;
    private final Session session;
    private final Claim claim;
    private final Digest digest;

    PortableClaim(Dialect dialect, Session session, Claim claim) {
        this.dialect = dialect;
        this.session = session;
        this.claim = claim;
        this.digest = claim.reservation().digest();
    }

    /**
     * Claims the key and returns the reply. A lock timeout is reported as "in progress" only if it has left the
     * caller's transaction intact. If the timeout has rolled the transaction back ({@link Fault#ROLLED_BACK}), the
     * reply is "unavailable". Otherwise the caller might skip the call and commit, although its earlier work is lost.
     */
    Acquisition run() throws SQLException {
        return run(true);
    }

    private Acquisition run(boolean mayTryAgain) throws SQLException {
        try {
            return claimInRounds();
        } catch (SQLException failure) {
            Fault fault = dialect.fault(failure);
            if (fault == Fault.ROLLED_BACK) {
                return Acquisition.unavailable(
                        new SQLException(TRANSACTION_LOST, failure.getSQLState(), failure.getErrorCode()));
            }
            if (fault == Fault.LOCKED && dialect.isLockedByCall(session, digest)) {
                return claim.foundLocked(session);
            }
            if (fault == Fault.LOCKED && mayTryAgain && !isReserved()) {
                // The transaction that held the key has ended during the check above.
                return run(false);
            }
            throw failure;
        }
    }

    /**
     * Returns whether a running call has reserved the key. The claim must then fail: the check for a lock may have
     * locked that call's row, and only a rollback of the caller's transaction releases the row in time.
     */
    private boolean isReserved() throws SQLException {
        return dialect.read(session, digest)
                .filter(row -> row.state() == State.IN_PROGRESS)
                .isPresent();
    }

    private Acquisition claimInRounds() throws SQLException {
        for (int round = 0; round < ROUNDS; round++) {
            Optional<Row> row = round > 0 || claim.readsFirst() ? dialect.read(session, digest) : Optional.empty();
            if (row.isPresent() && !row.get().canBeTakenOver()) {
                return row.get().replyTo(claim.reservation());
            }
            boolean discarded =
                    row.isPresent() && row.get().change(session, SqlStatement.DISCARD, Parameters.of("digest", digest));
            if ((row.isEmpty() || discarded) && insert()) {
                row.map(Row::inheritedNote).orElse(VerdictNote.NONE).copyTo(session, claim.reservation());
                return new Acquisition.Acquired(
                        claim.reservation().hold(), discarded && row.get().state() == State.IN_PROGRESS);
            }
        }
        if (dialect.read(session, digest).isEmpty()) {
            throw new SQLException("The table has a unique constraint besides those of the schema script");
        }
        // Other calls have changed the key's row during each of the tries, so ask the caller to retry.
        return new Acquisition.InProgress(Duration.ZERO);
    }

    private boolean insert() throws SQLException {
        try {
            return session.update(SqlStatement.CLAIM, claim.parameters()) == 1;
        } catch (SQLException failure) {
            if (dialect.fault(failure) == Fault.DUPLICATE) {
                return false;
            }
            throw failure;
        }
    }
}
