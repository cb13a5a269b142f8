// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.protocol;

import java.util.Optional;
import java.util.function.UnaryOperator;

import io.idempotent.IdempotencyEvent.Outcome;
import io.idempotent.internal.protocol.CompletionDecision.Action;
import io.idempotent.spi.Completion;
import io.idempotent.spi.Transition;

/** A feature's part in one attempt, with whatever that feature must remember about the attempt. */
public interface AttemptListener {
    /** Returns what is to be stored now, in place of the given outcome and retention. */
    default Completion beforeWrite(Completion completion) {
        return completion;
    }

    /** Returns how to give the key back now that the transaction has ended, before the call has. */
    default Optional<Action> chooseEarlyRelease() {
        return Optional.empty();
    }

    /** Returns a write that follows the key's release. It may be retried, so it must not refer to the attempt. */
    default Optional<UnaryOperator<Transition>> afterRelease() {
        return Optional.empty();
    }

    /** Is called when the attempt's end is recorded, before its event fires. */
    default void finished(Outcome outcome) {}
}
