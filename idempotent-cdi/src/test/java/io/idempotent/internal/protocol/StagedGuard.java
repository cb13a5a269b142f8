// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.protocol;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;

import io.idempotent.internal.protocol.store.TransactionGuard;
import io.idempotent.spi.Digest;
import io.idempotent.spi.Hold;
import io.idempotent.spi.Owner;
import io.idempotent.spi.Transition;

/** Reports about the database's transactions what a test has put into its fields. By default, all is well. */
public final class StagedGuard implements TransactionGuard {
    /** What a rollback has left of each record that it has undone. */
    public final Map<Digest, Written> undone = new HashMap<>();

    public final List<Owner> markers = new ArrayList<>();
    public final List<Digest> releasedClaims = new ArrayList<>();

    public boolean mayRestart;
    public boolean mayLoseCommits;
    public boolean isXa;
    public boolean hasFixedRoute = true;
    public boolean hasAbortedTransaction;
    public boolean hasCommittedEarly;
    public Optional<String> transactionId = Optional.empty();

    /** The reply to each statement that writes or confirms a row. */
    public Transition reply = Transition.APPLIED;

    /** Returns whether the driver knows that the transaction is intact, or throws if it is aborted. */
    public BooleanSupplier driver = () -> true;

    @Override
    public boolean mayRestart() {
        return mayRestart;
    }

    @Override
    public boolean expectsXaBranches() {
        return isXa;
    }

    @Override
    public boolean isInXaBranch(Hold hold) {
        return isXa;
    }

    @Override
    public boolean isInXaBranch() {
        return isXa;
    }

    @Override
    public void preventSilentRollback() {
        requireNotAborted();
    }

    @Override
    public boolean requireNotAborted() {
        return driver.getAsBoolean();
    }

    @Override
    public boolean hasFixedRoute() {
        return hasFixedRoute;
    }

    @Override
    public boolean hasNoAbortedTransaction() {
        return !hasAbortedTransaction;
    }

    @Override
    public Written find(Hold hold) {
        return undone.getOrDefault(hold.digest(), Written.PRESENT);
    }

    @Override
    public boolean commitsBeforeDdl() {
        return mayRestart;
    }

    @Override
    public boolean hasProvisional(List<Hold> completed) {
        return completed.stream().map(this::find).anyMatch(Written.PROVISIONAL::equals);
    }

    @Override
    public boolean isUncommitted(Hold hold) {
        return !hasCommittedEarly;
    }

    @Override
    public boolean isCommitted(Digest digest) {
        return hasCommittedEarly;
    }

    @Override
    public Optional<String> transactionId() {
        return transactionId;
    }

    @Override
    public boolean isStillIn(String id) {
        return transactionId.equals(Optional.of(id));
    }

    @Override
    public Transition releaseProvisional(List<Cleanup> claims) {
        if (reply == Transition.APPLIED) {
            for (Cleanup claim : claims) {
                claim.released().forEach(hold -> releasedClaims.add(hold.digest()));
                claim.warning().run();
            }
        }
        return reply;
    }

    @Override
    public Transition mark(Owner marker) {
        markers.add(marker);
        return reply;
    }

    @Override
    public Transition unmark(Owner marker) {
        return confirmMarker(marker);
    }

    @Override
    public boolean mayLoseCommits() {
        return mayLoseCommits;
    }

    @Override
    public Transition confirmRecord(Hold hold) {
        return find(hold) == Written.PRESENT ? reply : Transition.NOT_OWNER;
    }

    @Override
    public Transition confirmMarker(Owner marker) {
        return markers.remove(marker) ? reply : Transition.NOT_OWNER;
    }
}
