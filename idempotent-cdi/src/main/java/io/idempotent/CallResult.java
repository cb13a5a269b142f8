// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent;

import java.util.Optional;

import org.jspecify.annotations.Nullable;

/**
 * Reports what happened to a call of {@link KeyedCall#callWithStatus}, or to an item of
 * {@link IdempotentOperation#runEach}.
 *
 * @param status whether the call ran, was replayed, was skipped or failed
 * @param value the result that {@link KeyedCall#call} would have returned; in a batch, the item itself
 * @param failure the exception that explains why the call is not done; present for {@link Status#IN_PROGRESS} and
 *     {@link Status#FAILED}
 * @param <V> the type of the value
 */
public record CallResult<V extends @Nullable Object>(Status status, V value, Optional<Exception> failure) {

    /** The possible outcomes of a call, or of an item in a batch. */
    public enum Status {
        /** The callback ran and returned normally. */
        RAN,
        /** The callback did not run, because an earlier call with the same key has completed. */
        REPLAYED,
        /**
         * The callback did not run, because another call with the same key is still running. That call can still fail,
         * so do not acknowledge the message that you are processing.
         *
         * <p>A batch item also has this status if it has rolled back because of another call: it has met a taken lock, a
         * deadlock or a lock timeout. Deliver it again.
         */
        IN_PROGRESS,
        /**
         * The batch item failed by its own fault, and its transaction has rolled back. A call outside a batch throws its exception
         * instead of returning this status.
         */
        FAILED
    }
}
