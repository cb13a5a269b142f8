// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent;

import org.jspecify.annotations.Nullable;

/**
 * The attempt's lease expired, and another call may have taken over its key. Its transaction, if any, is rolled back.
 * Retry with the same key.
 *
 * <p>Its {@link #refusal()} is {@link Refusal#LEASE_LOST}.
 */
public final class LeaseLostException extends IdempotencyException {
    private static final long serialVersionUID = 1L;

    /**
     * Creates the exception.
     *
     * @param operation the operation's name
     */
    public LeaseLostException(String operation) {
        this(operation, Refusal.LEASE_LOST.message(), null);
    }

    LeaseLostException(String operation, String message, @Nullable Throwable cause) {
        super(Refusal.LEASE_LOST, operation, message, cause);
    }
}
