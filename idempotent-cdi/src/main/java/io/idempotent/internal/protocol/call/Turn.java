// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.protocol.call;

import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

import io.idempotent.internal.protocol.store.Replies;
import io.idempotent.spi.Acquisition;

/**
 * Makes a call's first try for its key, which is put off until the call's turn has come. A call that gives up earlier
 * still tries once, so that a line alone never rejects a call.
 */
final class Turn {
    private final Place place;
    private final Supplier<Acquisition> firstTry;
    private final AtomicBoolean hasAsked = new AtomicBoolean();

    Turn(Place place, Supplier<Acquisition> firstTry) {
        this.place = place;
        this.firstTry = firstTry;
    }

    /** Returns a copy that makes the given first try, unless this turn has already made its own. */
    Turn withFirstTry(Supplier<Acquisition> other) {
        Turn copy = new Turn(place, other);
        copy.hasAsked.set(hasAsked());
        return copy;
    }

    Place place() {
        return place;
    }

    boolean hasAsked() {
        return hasAsked.get();
    }

    /** Returns the store's reply if it is the call's turn, and otherwise "in progress". */
    Acquisition begin() {
        return place.isTurn() ? ask() : Replies.IN_PROGRESS;
    }

    /** Takes the step that is due after a pause: nothing, the first try, or the given poll. */
    Acquisition resume(Supplier<Acquisition> poll) {
        if (!place.shouldPoll()) {
            return Replies.IN_PROGRESS;
        }
        boolean isFirstTryDue = !hasAsked() && place.isTurn() && !place.awaitsResult();
        return isFirstTryDue ? ask() : place.contactStore(poll);
    }

    /** Does the same for a poll that always asks for the key, which only the first in line may do. */
    Acquisition resumeAsking(Supplier<Acquisition> askAgain) {
        return resume(() -> place.mayAsk() ? askAgain.get() : Replies.IN_PROGRESS);
    }

    /** Returns the reply with which a call stops waiting, given its last one. An interrupted call must not run. */
    Acquisition giveUp(Acquisition last) {
        boolean isFirstTryDue = !hasAsked() && !Thread.currentThread().isInterrupted();
        return last instanceof Acquisition.InProgress && isFirstTryDue ? ask() : last;
    }

    private Acquisition ask() {
        hasAsked.set(true);
        return place.contactStore(firstTry);
    }
}
