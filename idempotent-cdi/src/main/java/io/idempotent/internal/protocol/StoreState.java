// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.protocol;

import io.idempotent.internal.protocol.CompletionDecision.Action;
import io.idempotent.spi.Transition;

/**
 * Tracks how far the store has got in recording the end of an attempt. Several threads may try to end an attempt, but
 * only the thread that changes this state to {@link Busy} calls the store.
 */
public sealed interface StoreState {
    StoreState OPEN = new Open();

    /** The attempt still holds its key. The store has not yet been asked to store an outcome or to release the key. */
    record Open() implements StoreState {}

    record Busy(Action action) implements StoreState {}

    record Replied(Action action, Reply reply) implements StoreState {}

    /** The attempt has ended with the given reply of the store, and its {@code IdempotencyEvent} is fired. */
    record Finished(Replied last) implements StoreState {}

    /** The store's reply to an action: a {@link Transition} without the exception that caused a failure. */
    enum Reply {
        APPLIED,
        ALREADY_COMPLETED,
        NOT_OWNER,
        UNAVAILABLE;

        static Reply of(Transition transition) {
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
