// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store.sql;

import java.util.Optional;

import io.idempotent.internal.protocol.store.Replies;
import io.idempotent.internal.protocol.store.RetentionMargin;
import io.idempotent.internal.store.sql.Row.State;
import io.idempotent.internal.store.sql.statement.Parameters;
import io.idempotent.spi.Acquisition;
import io.idempotent.spi.Completion;
import io.idempotent.spi.Owner;
import io.idempotent.spi.Reservation;

/**
 * A request to claim a key, which means to insert its row in the caller's transaction before the method runs.
 *
 * @param reservation the key, and the attempt that asks for it
 * @param presumed the outcome that the row is inserted with; it stands if the transaction commits before the call's
 *     real outcome is written
 * @param readsFirst whether the key's row is read before the insert is tried; see {@link ClaimDialect#readsFirst}
 * @param recurs whether the key belongs to a periodic job, so that another transaction that changes its row counts as
 *     another run of the job
 * @param released an attempt that is known to have released the key, although the transaction's snapshot may still show
 *     it as running
 * @param onRowFound runs if the key turns out to have a row
 * @param isInXaBranch whether the connection that inserts the row was found to be in an XA branch; see {@link XaClaims}
 */
public record Claim(
        Reservation reservation,
        Completion presumed,
        boolean readsFirst,
        boolean recurs,
        Optional<Owner> released,
        Runnable onRowFound,
        boolean isInXaBranch) {

    /** Creates a claim for a key that does not belong to a periodic job. */
    public Claim(Reservation reservation, Completion presumed, boolean readsFirst, Runnable onRowFound) {
        this(reservation, presumed, readsFirst, false, Optional.empty(), onRowFound, false);
    }

    /** Returns whether the key is a lock's, whose calls store no outcome. */
    public boolean isLock() {
        return presumed.outcome().isEmpty();
    }

    /** Returns whether the attempt that the given row names is known to have released the key. */
    public boolean knowsReleaseOf(Row row) {
        return released.filter(row.owner()::equals).isPresent();
    }

    Claim inXaBranch() {
        return new Claim(reservation, presumed, readsFirst, recurs, released, onRowFound, true);
    }

    Claim presuming(Completion other) {
        return new Claim(reservation, other, readsFirst, recurs, released, onRowFound, isInXaBranch);
    }

    /**
     * Returns the reply "in progress" for a key that another transaction holds, and reports the lock to
     * {@link LockedKeys}.
     */
    public Acquisition foundLocked(Session session) {
        // A job's key, and a key whose record is not retained, is locked by one call after another.
        if (!recurs && !isLock()) {
            session.lockedKeys().foundLocked(reservation);
        }
        return Replies.IN_PROGRESS;
    }

    /**
     * Returns whether the row, as this claim has inserted it, has the outcome of the completed call, and expires late
     * enough thanks to the {@link RetentionMargin}.
     *
     * @param sentAt {@link System#nanoTime} before the insert was sent
     */
    boolean covers(Completion completion, long sentAt) {
        return completion.outcome().isPresent()
                && completion.equals(presumed)
                && completion.retention().equals(reservation.retention())
                && System.nanoTime() - sentAt
                        < RetentionMargin.of(completion.retention()).toNanos();
    }

    /** Returns the parameters of {@code SqlStatement.CLAIM}. */
    public Parameters parameters() {
        return Row.parameters(reservation)
                .and("state", presumed.outcome().isPresent() ? State.SUCCEEDED : State.RELEASED_BY_COMMIT)
                .and("result", presumed.outcome());
    }
}
