// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.state;

import java.util.Optional;

import io.idempotent.spi.PendingAnswer.Kind;
import org.jspecify.annotations.Nullable;

/** How the call comes back through the interceptors. That can differ from how the method ended: a commit can fail, a fallback respond. */
public sealed interface CallState {

    /**
     * It has not come back.
     *
     * @param callersTransaction the transaction that was there before the call, and that its caller may own
     */
    record InProgress(Optional<Transaction> callersTransaction) implements CallState {}

    /**
     * It came back with a result.
     *
     * @param status what the result reports if it is an HTTP response; otherwise a success
     */
    record Returned(@Nullable Object result, Kind status) implements CallState {}

    /**
     * It came back with an exception.
     *
     * @param status what the exception reports if it carries an HTTP response
     * @param timedOut whether it is a timeout or a cancellation, behind which work may go on
     * @param rollsBack whether the library rolls the method's own transaction back for it
     */
    record Threw(Throwable failure, FailureType type, Kind status, boolean timedOut, boolean rollsBack)
            implements CallState {}

    /** An asynchronous method has started, and nothing will report its end. */
    record Detached() implements CallState {}

    /** What an exception means to its operation. */
    enum FailureType {
        /** Listed in {@code replayOn}. */
        REPLAYED,
        /** Listed in {@code replayOn}, but caused by a timeout, which decides nothing. */
        REPLAYED_TIMEOUT,
        /** Listed in {@code dontRollbackOn}, or an {@code @ApplicationException} that commits. */
        MEANT_TO_COMMIT,
        /** Any other checked exception. */
        CHECKED,
        UNCHECKED;

        boolean isReplayed() {
            return this == REPLAYED || this == REPLAYED_TIMEOUT;
        }

        /** Whether a commit may be unintended. Even an unchecked exception commits if the transaction's owner catches it. */
        public boolean isUndeclared() {
            return !isReplayed() && this != MEANT_TO_COMMIT;
        }
    }
}
