// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent;

import org.jspecify.annotations.Nullable;

/**
 * The first call with this key has ended, but its result or exception cannot be replayed. It is not run again.
 *
 * <p>Its {@link #refusal()} is {@link Refusal#ANSWER_GONE}.
 */
public final class ResultGoneException extends IdempotencyException {
    private static final long serialVersionUID = 1L;

    /**
     * Creates the exception.
     *
     * @param operation the operation's name
     */
    public ResultGoneException(String operation) {
        this(operation, Refusal.ANSWER_GONE.message(), null);
    }

    /**
     * Creates the exception.
     *
     * @param operation the operation's name
     * @param cause why the result cannot be read
     */
    public ResultGoneException(String operation, Throwable cause) {
        this(operation, Refusal.ANSWER_GONE.message(), cause);
    }

    ResultGoneException(String operation, String message, @Nullable Throwable cause) {
        super(Refusal.ANSWER_GONE, operation, message, cause);
    }
}
