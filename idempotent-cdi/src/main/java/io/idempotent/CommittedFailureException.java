// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent;

import org.jspecify.annotations.Nullable;

/**
 * The first call with this key threw an exception that is not listed in {@link Idempotent#replayOn()}, and its transaction
 * committed. The method is not run again.
 *
 * <p>Its {@link #refusal()} is {@link Refusal#FAILED}.
 */
public final class CommittedFailureException extends IdempotencyException {
    private static final long serialVersionUID = 1L;

    /**
     * Creates the exception.
     *
     * @param operation the operation's name
     */
    public CommittedFailureException(String operation) {
        this(operation, Refusal.FAILED.message(), null);
    }

    CommittedFailureException(String operation, String message, @Nullable Throwable cause) {
        super(Refusal.FAILED, operation, message, cause);
    }
}
