// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.protocol;

import java.util.Optional;

import io.idempotent.internal.bridge.PendingAnswer;
import io.idempotent.internal.protocol.operation.FailureType;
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
}
