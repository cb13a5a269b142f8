// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store.sql;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;

import io.idempotent.internal.protocol.store.RetentionMargin;
import io.idempotent.internal.store.sql.Row.FencingToken;
import io.idempotent.internal.store.sql.Row.State;
import io.idempotent.internal.store.sql.statement.Parameters;
import io.idempotent.spi.Completion;

/**
 * Remembers the id of the row that a claim has inserted with {@link #parameters}, so that the call's outcome can later
 * be written to the row by that id. An instance is stored as a resource of the caller's transaction.
 */
public final class ClaimedRow {
    private final FencingToken fence;
    private final Claim claim;
    private final long sentAt;
    private final AtomicBoolean isUnchanged = new AtomicBoolean(true);

    private ClaimedRow(FencingToken fence, Claim claim, long sentAt) {
        this.fence = fence;
        this.claim = claim;
        this.sentAt = sentAt;
    }

    /**
     * Returns the parameters for the insert of the claim's row. The retention is extended by the
     * {@link RetentionMargin}, so that a short call need not update the row's expiry when it completes.
     */
    public static Parameters parameters(Claim claim) {
        return claim.parameters()
                .and("retention", RetentionMargin.addedTo(claim.reservation().retention()));
    }

    /**
     * Remembers the row that a claim has inserted, until the current transaction ends. The row is stored as a
     * transaction resource, whose key is the claim's owner (the id of the attempt).
     *
     * @param sentAt {@link System#nanoTime} before the insert was sent
     */
    public static void remember(Session session, Claim claim, long id, long sentAt) {
        remember(session, claim, FencingToken.first(id), sentAt);
    }

    /** Does the same for a row with any attempt number, such as an old row that the claim has updated. */
    public static void remember(Session session, Claim claim, FencingToken fence, long sentAt) {
        session.putResource(claim.reservation().owner(), new ClaimedRow(fence, claim, sentAt));
    }

    public long id() {
        return fence.row();
    }

    boolean isRetired() {
        return fence.isLast();
    }

    boolean isInXaBranch() {
        return claim.isInXaBranch();
    }

    /**
     * Returns whether the row already has the outcome and the retention of the completed call, so that no update is
     * needed. If it returns true, neither this method nor {@link #lacksOnlyResult} does so again.
     */
    boolean covers(Completion completion) {
        return claim.covers(completion, sentAt) && isUnchanged.getAndSet(false);
    }

    /**
     * Returns whether the row already has the state and the retention that the completed call needs, so that only the
     * result has to be written. Only the first invocation of this method can return true, because the row is changed
     * afterwards.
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
