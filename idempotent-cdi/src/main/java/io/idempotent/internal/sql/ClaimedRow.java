// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.sql;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;

import io.idempotent.internal.sql.Row.State;

/**
 * Remembers the row that a claim has inserted with {@link #parameters}, so that the completion can update the row by
 * its id. It is stored as a resource of the caller's transaction.
 */
public final class ClaimedRow {
    private final long id;
    private final Claim claim;
    private final long sentAt;
    private final AtomicBoolean isUnchanged = new AtomicBoolean(true);

    private ClaimedRow(long id, Claim claim, long sentAt) {
        this.id = id;
        this.claim = claim;
        this.sentAt = sentAt;
    }

    /** Returns the claim's parameters for the insert, with the {@link RetentionMargin} added to the retention. */
    public static Parameters parameters(Claim claim) {
        return claim.parameters()
                .and("retention", RetentionMargin.addedTo(claim.reservation().retention()));
    }

    /**
     * Remembers an inserted row in the current transaction, under the owner of the claim.
     *
     * @param sentAt {@link System#nanoTime} before the insert was sent
     */
    public static void remember(Session session, Claim claim, long id, long sentAt) {
        session.putResource(claim.reservation().owner(), new ClaimedRow(id, claim, sentAt));
    }

    public long id() {
        return id;
    }

    /**
     * Returns whether the row already has the state and the retention that a completion asks for, so that only the
     * result has to be written. Only the first call can return true, because the completion changes the row.
     */
    public boolean lacksOnlyResult(Parameters completion) {
        Duration retention = claim.reservation().retention();
        return isUnchanged.getAndSet(false)
                && claim.presumed().outcome().isPresent()
                && completion.get("state") == State.SUCCEEDED
                && completion.get("failure").equals(Optional.empty())
                && completion.get("retention").equals(retention)
                && System.nanoTime() - sentAt < RetentionMargin.of(retention).toNanos();
    }
}
