// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent;

import java.util.Optional;

import org.jspecify.annotations.Nullable;

/**
 * What happened to a call of {@link KeyedCall#callWithStatus}, or to an item of {@link IdempotentOperation#runEach}.
 *
 * @param status what happened
 * @param value what {@link KeyedCall#call} would have returned; in a batch, the item
 * @param failure why it is not done; present for {@link Status#IN_PROGRESS} and {@link Status#FAILED}
 * @param <V> the type of the value
 */
public record CallResult<V extends @Nullable Object>(Status status, V value, Optional<Exception> failure) {

    /** What can happen to a call or an item. */
    public enum Status {
        /** Its code ran and returned. */
        RAN,
        /** It is a duplicate of a call that is done. */
        REPLAYED,
        /** It was skipped, because its key is in progress elsewhere. That call can still fail, so do not acknowledge a message. */
        IN_PROGRESS,
        /** The item failed, and its transaction has rolled back. A single call throws instead. */
        FAILED
    }
}
