// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent;

import org.jspecify.annotations.Nullable;

/**
 * The operation's keys are scoped to the caller, and the caller is not authenticated. The method did not run.
 *
 * <p>Its {@link #refusal()} is {@link Refusal#ANONYMOUS}.
 */
public final class AnonymousCallerException extends IdempotencyException {
    private static final long serialVersionUID = 1L;

    /**
     * Creates the exception.
     *
     * @param operation the operation's name
     */
    public AnonymousCallerException(String operation) {
        this(operation, Refusal.ANONYMOUS.message(), null);
    }

    AnonymousCallerException(String operation, String message, @Nullable Throwable cause) {
        super(Refusal.ANONYMOUS, operation, message, cause);
    }
}
