// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.state;

import io.idempotent.internal.state.CompletionDecision.Action;
import io.idempotent.spi.Transition;

/** How far the store is with ending the attempt. Only the thread that makes it {@link Busy} carries out an action. */
public sealed interface StoreState {
    StoreState OPEN = new Open();

    /** The attempt holds its key. */
    record Open() implements StoreState {}

    record Busy(Action action) implements StoreState {}

    record Replied(Action action, Reply reply) implements StoreState {}

    /** The attempt has ended with this reply, and its event is fired. */
    record Finished(Replied last) implements StoreState {}

    /** A {@link Transition} without its cause. */
    enum Reply {
        APPLIED,
        ALREADY_COMPLETED,
        NOT_OWNER,
        UNAVAILABLE;

        public static Reply of(Transition transition) {
            if (transition.isUnavailable()) {
                return UNAVAILABLE;
            }
            if (transition == Transition.APPLIED) {
                return APPLIED;
            }
            return transition == Transition.ALREADY_COMPLETED ? ALREADY_COMPLETED : NOT_OWNER;
        }
    }
}
