// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store.sql.innodb;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;

import io.idempotent.internal.protocol.store.Replies;
import io.idempotent.internal.protocol.store.Sighting.OldRow;
import io.idempotent.internal.store.sql.Claim;
import io.idempotent.internal.store.sql.ClaimedRow;
import io.idempotent.internal.store.sql.Dialect;
import io.idempotent.internal.store.sql.Row;
import io.idempotent.internal.store.sql.Row.State;
import io.idempotent.internal.store.sql.Session;
import io.idempotent.internal.store.sql.StatementDialect.Fault;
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
    private static final Sql LOCK = Sql.of(Locks.NONE, """
            SELECT {columns_without_lease}
            FROM {reservation} r FORCE INDEX (PRIMARY) WHERE r.id = :id AND r.digest = :digest FOR UPDATE NOWAIT""");

    /**
     * At READ COMMITTED, InnoDB gives back the lock of a row that fails the condition. It would keep that lock after a
     * search for {@code id = :id}, so the id is written as a range.
     */
    private static final Sql LOCK_IF_FREE = Sql.of(Locks.NONE, """
            SELECT {columns_without_lease}
            FROM {reservation} r FORCE INDEX (PRIMARY)
            WHERE r.id >= :id AND r.id <= :id AND r.digest = :digest AND (r.state IN ('R', 'C') OR r.owner = :owner)
            FOR UPDATE NOWAIT""");

    /** Leaves the attempt number and its copy in {@code ask_at} alone, because a claim has no fencing token. */
    private static final String UPDATE = """
            UPDATE {reservation}
            SET owner = :new_owner, fingerprint = :fingerprint, operation = :operation, key_text = :key, recovery = :recovery,
                <<2:fingerprint_by_name = :second_fingerprint, of_method = :of_method,>>
                state = :state, result = :result, reserved_at = {now}, lease_until = {now}, handled_at = {now},
                expires_at = {now} + :retention, failure_note = NULL,
                doubt_at = NULL, doubt_reason = NULL, asked = 0, verdict_note = :note
            WHERE id = :id AND owner = :owner AND attempt = :attempt""";

    /** Does not mention the lease table; {@link InnoDbDialect#DISCARD_ENDED} gives the reason. */
    private static final Sql UPDATE_ENDED = Sql.of(Locks.SEVERAL, UPDATE + " AND {ended}");

    private static final Sql UPDATE_ABANDONED = Sql.of(Locks.SEVERAL, UPDATE + " AND {absent}");

    static final List<Sql> STATEMENTS = List.of(LOCK, LOCK_IF_FREE, UPDATE_ENDED, UPDATE_ABANDONED);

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

    /** Returns empty if the row is gone, or if it is not free and has stayed unlocked. */
    Optional<Acquisition> run(OldRow old) throws SQLException {
        Optional<Row> locked;
        try {
            locked = lock(old);
        } catch (SQLException failure) {
            if (dialect.fault(failure) == Fault.LOCKED) {
                return Optional.of(Replies.IN_PROGRESS);
            }
            throw failure;
        }
        return locked.isPresent() ? Optional.of(take(locked.get(), old)) : Optional.empty();
    }

    /** Returns the row if this transaction has locked it. Above READ COMMITTED, that can be a row that is not free. */
    private Optional<Row> lock(OldRow old) throws SQLException {
        Parameters row = Parameters.of("id", old.id())
                .and("digest", claim.reservation().digest())
                .and("owner", old.owner());
        Optional<Row> free = session.first(LOCK_IF_FREE, Row::readWithoutLease, row);
        return free.isEmpty() && session.connection().getTransactionIsolation() > Connection.TRANSACTION_READ_COMMITTED
                ? session.first(LOCK, Row::readWithoutLease, row)
                : free;
    }

    /**
     * Returns the reply for a row that is not free, and stays locked until the caller's transaction ends. A running
     * reservation cannot end before that, so a call that would wait for it gets a reply that rolls its transaction back.
     */
    private Acquisition leaveLocked(Row current) {
        return mayWait && current.state() == State.IN_PROGRESS
                ? Acquisition.unavailable(new IllegalStateException("The claim has locked the row of a running call"))
                : Replies.IN_PROGRESS;
    }

    /** A row that is not released counts as free only if it still belongs to the attempt that was seen to be expired. */
    private static boolean mayBeFree(Row current, OldRow old) {
        return current.state().isReleased() || current.owner().equals(old.owner());
    }

    private Acquisition take(Row current, OldRow old) throws SQLException {
        return mayBeFree(current, old) && update(current)
                ? new Acquisition.Acquired(claim.reservation().hold(), current.state() == State.IN_PROGRESS)
                : leaveLocked(current);
    }

    /** Writes the claim into a row that this transaction has locked. Returns false if that row is not free. */
    private boolean update(Row locked) throws SQLException {
        boolean hasLease = locked.state() == State.IN_PROGRESS;
        if (hasLease) {
            session.update(InnoDbDialect.ADD_EXPIRED_LEASE, locked.asRead());
        }
        long sentAt = System.nanoTime();
        Parameters values = ClaimedRow.parameters(claim)
                .and(locked.asRead())
                .and(locked.inheritedNote().parameter());
        boolean isTaken = Row.change(session, hasLease ? UPDATE_ABANDONED : UPDATE_ENDED, values, hasLease);
        if (isTaken) {
            ClaimedRow.remember(session, claim, locked.fence(), sentAt);
        }
        return isTaken;
    }
}
