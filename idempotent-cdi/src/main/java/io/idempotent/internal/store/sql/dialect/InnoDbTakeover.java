// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store.sql.dialect;

import java.sql.SQLException;
import java.util.List;
import java.util.Optional;

import io.idempotent.internal.protocol.store.Replies;
import io.idempotent.internal.protocol.store.Sighting.OldRow;
import io.idempotent.internal.protocol.store.SnapshotRule;
import io.idempotent.internal.protocol.store.StaleSnapshotException;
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
    private static final String BY_ID = """
            SELECT {columns_without_lease}
            FROM {reservation} r FORCE INDEX (PRIMARY) WHERE r.id = :id AND r.digest = :digest""";

    /** Cannot be a subquery of {@link #LOCK}, because MariaDB would then begin a snapshot even if the row is gone. */
    private static final Sql READ = Sql.of(Locks.NONE, BY_ID);

    /** Does not wait, because two locks in opposite order would then deadlock, and roll a caller back. */
    private static final Sql LOCK = Sql.of(Locks.NONE, BY_ID + " FOR UPDATE NOWAIT");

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

    static final List<Sql> STATEMENTS = List.of(READ, LOCK, UPDATE_ENDED, UPDATE_ABANDONED);

    private final Dialect dialect;
    private final Session session;
    private final Claim claim;
    private final boolean mayWait;

    /**
     * Creates an instance for one claim.
     *
     * @param mayWait whether the call may wait after the reply "in progress"; see {@link #leaveLocked}
     */
    InnoDbTakeover(Dialect dialect, Session session, Claim claim, boolean mayWait) {
        this.mayWait = mayWait;
        this.dialect = dialect;
        this.session = session;
        this.claim = claim;
    }

    /** The result of trying to lock the row. */
    private sealed interface Locking {
        record Locked(Row row) implements Locking {}

        record Busy() implements Locking {}

        record Gone() implements Locking {}
    }

    /** Returns empty if the row is gone. */
    Optional<Acquisition> run(OldRow old, SnapshotRule rule) throws SQLException {
        if (rule != SnapshotRule.IGNORE) {
            return runUnlessStale(old, rule);
        }
        Locking locking = lock(old);
        return locking instanceof Locking.Locked locked ? Optional.of(take(locked.row(), old)) : replyTo(locking);
    }

    /**
     * Compares the row in the transaction's snapshot with the current one. That read begins a snapshot if there is none,
     * so it must follow the lock. If this is the transaction's first use of InnoDB, the savepoint then drops both the
     * snapshot and the lock, and the row is locked again. The transaction can so wait for a second lock, too.
     */
    private Optional<Acquisition> runUnlessStale(OldRow old, SnapshotRule rule) throws SQLException {
        InnoDbSavepoint start = InnoDbSavepoint.setForClaim(session);
        return withFreeRow(old, start, current -> {
            Optional<Row> inSnapshot = read(READ, old);
            start.rollBack(session);
            return inSnapshot
                            .filter(seen -> showsLastCommit(seen, current, rule))
                            .isPresent()
                    ? withFreeRow(old, start, again -> Optional.of(take(again, old)))
                    : Optional.of(StaleSnapshotException.ofChangedRow(old));
        });
    }

    /** Locks the row, and takes the next step if the row may be free. Otherwise it rolls back to the savepoint. */
    private Optional<Acquisition> withFreeRow(
            OldRow old, InnoDbSavepoint start, Session.SqlFunction<Row, Optional<Acquisition>> next)
            throws SQLException {
        Locking locking = lock(old);
        if (!(locking instanceof Locking.Locked locked)) {
            start.rollBack(session);
            return replyTo(locking);
        }
        if (mayBeFree(locked.row(), old)) {
            return next.apply(locked.row());
        }
        return Optional.of(start.rollBackWithLocks(session) ? Replies.IN_PROGRESS : leaveLocked(locked.row(), old));
    }

    /** A holder that has reserved the key owns the row both before and after its commit, so the states must be compared. */
    private static boolean showsLastCommit(Row inSnapshot, Row current, SnapshotRule rule) {
        boolean mayHaveCommitted = current.state().committed()
                || (current.state().isReleased() && rule == SnapshotRule.REJECT_EVEN_AFTER_FAILURE);
        boolean missesCommit = inSnapshot.state() == State.IN_PROGRESS && mayHaveCommitted;
        return inSnapshot.owner().equals(current.owner()) && !missesCommit;
    }

    /**
     * Returns the reply for a row that is not free, and stays locked until the caller's transaction ends. A running
     * reservation cannot end before that, so a call that would wait for it gets a reply that rolls its transaction back.
     */
    private Acquisition leaveLocked(Row current, OldRow old) {
        if (!mayWait || current.state() != State.IN_PROGRESS) {
            return Replies.IN_PROGRESS;
        }
        return claim.isLock()
                ? StaleSnapshotException.ofChangedRow(old)
                : Acquisition.unavailable(new IllegalStateException("The claim has locked the row of a running call"));
    }

    private static Optional<Acquisition> replyTo(Locking failed) {
        return failed instanceof Locking.Gone ? Optional.empty() : Optional.of(Replies.IN_PROGRESS);
    }

    private Locking lock(OldRow old) throws SQLException {
        try {
            return read(LOCK, old).<Locking>map(Locking.Locked::new).orElseGet(Locking.Gone::new);
        } catch (SQLException failure) {
            if (dialect.fault(failure) == Fault.LOCKED) {
                return new Locking.Busy();
            }
            throw failure;
        }
    }

    private Optional<Row> read(Sql query, OldRow old) throws SQLException {
        Parameters row =
                Parameters.of("id", old.id()).and("digest", claim.reservation().digest());
        return session.first(query, Row::readWithoutLease, row);
    }

    /** A row that is not released counts as free only if it still belongs to the attempt that was seen to be expired. */
    private static boolean mayBeFree(Row current, OldRow old) {
        return current.state().isReleased() || current.owner().equals(old.owner());
    }

    private Acquisition take(Row current, OldRow old) throws SQLException {
        return mayBeFree(current, old) && update(current)
                ? new Acquisition.Acquired(claim.reservation().hold(), current.state() == State.IN_PROGRESS)
                : leaveLocked(current, old);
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
