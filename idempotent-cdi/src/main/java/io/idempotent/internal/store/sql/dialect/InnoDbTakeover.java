// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store.sql.dialect;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;

import io.idempotent.internal.protocol.store.InPlaceClaims.SnapshotRule;
import io.idempotent.internal.protocol.store.RecordWatch.OldRow;
import io.idempotent.internal.protocol.store.StaleSnapshotException;
import io.idempotent.internal.protocol.store.UnknownEnd;
import io.idempotent.internal.store.sql.Claim;
import io.idempotent.internal.store.sql.ClaimedRow;
import io.idempotent.internal.store.sql.Dialect;
import io.idempotent.internal.store.sql.Dialect.Fault;
import io.idempotent.internal.store.sql.Row;
import io.idempotent.internal.store.sql.Row.State;
import io.idempotent.internal.store.sql.Session;
import io.idempotent.internal.store.sql.statement.Parameters;
import io.idempotent.internal.store.sql.statement.Sql;
import io.idempotent.internal.store.sql.statement.Sql.Locks;
import io.idempotent.spi.Acquisition;

/**
 * Claims a key on MariaDB or MySQL by updating its old row. The row keeps its id, by which a locking read finds it past
 * the transaction's snapshot. Its entry in the index of the digests is not touched, so the claim neither locks a gap
 * there nor waits for the shared lock that a rejected insert has left.
 */
final class InnoDbTakeover {
    /** Does not wait, because two locks in opposite order would then deadlock, and roll a caller back. */
    private static final String LOCKED_ROW =
            " FROM {reservation} r FORCE INDEX (PRIMARY) WHERE r.id = :id AND r.digest = :digest FOR UPDATE NOWAIT";

    private static final Sql LOCK = Sql.of(Locks.NONE, "SELECT {columns_without_lease}, NULL AS seen" + LOCKED_ROW);

    /**
     * Also returns the row's state in the transaction's snapshot, if the row has the same owner there. FOR UPDATE does
     * not apply to the subquery, which runs only once the row is locked.
     */
    private static final Sql LOCK_AND_COMPARE = Sql.of(Locks.NONE, """
            SELECT {columns_without_lease},
              (SELECT s.state FROM {reservation} s FORCE INDEX (PRIMARY) WHERE s.id = r.id AND s.owner = r.owner) AS seen
            """ + LOCKED_ROW);

    /** Leaves the attempt number and its copy in {@code ask_at} alone, because a claim has no fencing token. */
    private static final String UPDATE = """
            UPDATE {reservation}
            SET owner = :new_owner, fingerprint = :fingerprint, operation = :operation, key_text = :key, recovery = :recovery,
                <<2:fingerprint_by_name = :second_fingerprint, of_method = :of_method,>>
                state = :state, result = :result, reserved_at = {now}, lease_until = {now}, handled_at = {now},
                expires_at = {now} + :retention, failure_note = NULL,
                doubt_at = NULL, doubt_reason = NULL, asked = 0, verdict_note = NULL
            WHERE id = :id AND owner = :owner AND attempt = :attempt""";

    /** Does not mention the lease table, in which MySQL would lock a gap even for a row that needs no lease. */
    private static final Sql UPDATE_ENDED =
            Sql.of(Locks.SEVERAL, UPDATE + " AND (state IN ('R', 'C') OR (state = 'S' AND expires_at <= {now}))");

    private static final Sql UPDATE_ABANDONED = Sql.of(Locks.SEVERAL, UPDATE + " AND {absent}");

    static final List<Sql> STATEMENTS = List.of(LOCK, LOCK_AND_COMPARE, UPDATE_ENDED, UPDATE_ABANDONED);

    private final Dialect dialect;
    private final Session session;
    private final Claim claim;

    InnoDbTakeover(Dialect dialect, Session session, Claim claim) {
        this.dialect = dialect;
        this.session = session;
        this.claim = claim;
    }

    /** The result of trying to lock the row. */
    private sealed interface Locking {
        /** The state is that of the row's owner in the snapshot, if the query has looked for it and found it. */
        record Locked(Row row, Optional<State> inSnapshot) implements Locking {
            static Locking read(ResultSet found) throws SQLException {
                return new Locked(
                        Row.readWithoutLease(found),
                        Optional.ofNullable(found.getString("seen")).map(State::of));
            }
        }

        record Busy() implements Locking {}

        record Gone() implements Locking {}
    }

    /** Returns empty if the row is gone. */
    Optional<Acquisition> run(OldRow old, SnapshotRule rule) throws SQLException {
        if (rule instanceof SnapshotRule.Reject reject) {
            return runUnlessStale(old, reject);
        }
        Locking locking = lock(LOCK, old);
        return locking instanceof Locking.Locked locked ? Optional.of(take(locked.row(), old)) : replyTo(locking);
    }

    /**
     * Compares the row in the transaction's snapshot with the current one. That read begins a snapshot if there is none,
     * so it must follow the lock. If this is the transaction's first use of InnoDB, the savepoint then drops both the
     * snapshot and the lock, and the row is locked again. The transaction can so wait for a second lock, too.
     */
    private Optional<Acquisition> runUnlessStale(OldRow old, SnapshotRule.Reject rule) throws SQLException {
        InnoDbSavepoint start = InnoDbSavepoint.setForClaim(session);
        Locking first = lock(LOCK_AND_COMPARE, old);
        start.rollBack(session);
        if (!(first instanceof Locking.Locked current)) {
            return replyTo(first);
        }
        if (!mayBeFree(current.row(), old)) {
            return Optional.of(UnknownEnd.IN_PROGRESS);
        }
        if (current.inSnapshot().isEmpty()) {
            return Optional.of(StaleSnapshotException.ofChangedRow(old));
        }
        Optional<Acquisition> reply = run(old, new SnapshotRule.Ignore());
        boolean missesCommit =
                current.inSnapshot().get() == State.IN_PROGRESS && current.row().state() == State.RELEASED_BY_COMMIT;
        if (missesCommit && reply.orElse(UnknownEnd.IN_PROGRESS) instanceof Acquisition.Acquired) {
            rule.onStaleRun().run();
        }
        return reply;
    }

    private static Optional<Acquisition> replyTo(Locking failed) {
        return failed instanceof Locking.Gone ? Optional.empty() : Optional.of(UnknownEnd.IN_PROGRESS);
    }

    private Locking lock(Sql query, OldRow old) throws SQLException {
        Parameters row =
                Parameters.of("id", old.id()).and("digest", claim.reservation().digest());
        try {
            return session.first(query, Locking.Locked::read, row).orElseGet(Locking.Gone::new);
        } catch (SQLException failure) {
            if (dialect.fault(failure) == Fault.LOCKED) {
                return new Locking.Busy();
            }
            throw failure;
        }
    }

    /** A row that is not released counts as free only if it still belongs to the attempt that was seen to be expired. */
    private static boolean mayBeFree(Row current, OldRow old) {
        return current.state().isReleased() || current.owner().equals(old.owner());
    }

    private Acquisition take(Row current, OldRow old) throws SQLException {
        return mayBeFree(current, old) && update(current)
                ? new Acquisition.Acquired(claim.reservation().hold(), current.state() == State.IN_PROGRESS)
                : UnknownEnd.IN_PROGRESS;
    }

    /** Writes the claim into a row that this transaction has locked. Returns false if that row is not free. */
    private boolean update(Row locked) throws SQLException {
        boolean hasLease = locked.state() == State.IN_PROGRESS;
        if (hasLease) {
            session.update(InnoDbDialect.ADD_EXPIRED_LEASE, locked.asRead());
        }
        long sentAt = System.nanoTime();
        Parameters values = ClaimedRow.parameters(claim).and(locked.asRead());
        boolean isTaken = Row.change(session, hasLease ? UPDATE_ABANDONED : UPDATE_ENDED, values, hasLease);
        if (isTaken) {
            ClaimedRow.remember(session, claim, locked.fence(), sentAt);
        }
        return isTaken;
    }
}
