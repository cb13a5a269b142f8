// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.protocol;

import java.util.Optional;

import io.idempotent.internal.bridge.PendingAnswer;
import org.jspecify.annotations.Nullable;

/**
 * Describes how a call has returned through the interceptors. This can differ from how the method itself ended, because
 * a commit can fail or a fallback can supply the result.
 */
public sealed interface CallState {

    /**
     * The call has not yet returned or thrown.
     *
     * @param callersTransaction the transaction that existed before the call, and that the caller may own
     */
    record InProgress(Optional<Transaction> callersTransaction) implements CallState {}

    /**
     * The call has returned a result.
     *
     * @param status the kind of HTTP status if the result is an HTTP response, otherwise {@code SUCCESS}
     */
    record Returned(@Nullable Object result, PendingAnswer.Kind status) implements CallState {}

    /**
     * The call has thrown an exception.
     *
     * @param status the kind of HTTP status, if the exception carries an HTTP response
     * @param timedOut whether the exception is a timeout or a cancellation, after which the work may still be running
     * @param rollsBack whether the library rolls back the method's own transaction because of this exception
     */
    record Threw(Throwable failure, FailureType type, PendingAnswer.Kind status, boolean timedOut, boolean rollsBack)
            implements CallState {}

    /**
     * An asynchronous method has started, but the library has no {@code CompletionStage} for it, and so will never
     * learn how it ends.
     */
    record Detached() implements CallState {}

    /** Classifies an exception by the rules that its operation declares. */
    enum FailureType {
        /** The exception is listed in {@code replayOn}, so it is stored and replayed to duplicates. */
        REPLAYED,
        /**
         * The exception is listed in {@code replayOn}, but a timeout caused it, so nobody knows whether the method's
         * work took effect.
         */
        REPLAYED_TIMEOUT,
        /**
         * The exception is listed in {@code dontRollbackOn}, or is an application exception without rollback.
         */
        MEANT_TO_COMMIT,
        /** The exception is checked, and is neither listed in {@code replayOn} nor declared to commit. */
        CHECKED,
        UNCHECKED;

        public boolean isReplayed() {
            return this == REPLAYED || this == REPLAYED_TIMEOUT;
        }

        /**
         * Returns whether the application has declared neither that this exception is replayed nor that it commits. A
         * commit after such an exception may be unintended. This includes unchecked exceptions, because the code that
         * owns the transaction can catch them and commit.
         */
        public boolean isUndeclared() {
            return !isReplayed() && this != MEANT_TO_COMMIT;
        }
    }
}
