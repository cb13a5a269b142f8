// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent;

import org.jspecify.annotations.Nullable;

/**
 * An idempotent operation is misconfigured in a way that deployment could not detect. The method did not run.
 *
 * <p>Its {@link #refusal()} is {@link Refusal#INVALID_OPERATION}.
 */
public final class InvalidOperationException extends IdempotencyException {
    private static final long serialVersionUID = 1L;

    /**
     * Creates the exception.
     *
     * @param operation the operation's name
     * @param problem what is wrong and how to fix it
     */
    public InvalidOperationException(String operation, String problem) {
        this(operation, problem, null);
    }

    InvalidOperationException(String operation, String message, @Nullable Throwable cause) {
        super(Refusal.INVALID_OPERATION, operation, message, cause);
    }
}
