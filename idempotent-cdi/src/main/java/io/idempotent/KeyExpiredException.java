// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent;

import org.jspecify.annotations.Nullable;

/**
 * The key is a one-time token that has expired. The method did not run.
 *
 * <p>Its {@link #refusal()} is {@link Refusal#TOKEN_EXPIRED}.
 */
public final class KeyExpiredException extends IdempotencyException {
    private static final long serialVersionUID = 1L;

    /**
     * Creates the exception.
     *
     * @param operation the operation's name
     */
    public KeyExpiredException(String operation) {
        this(operation, Refusal.TOKEN_EXPIRED.message(), null);
    }

    KeyExpiredException(String operation, String message, @Nullable Throwable cause) {
        super(Refusal.TOKEN_EXPIRED, operation, message, cause);
    }
}
