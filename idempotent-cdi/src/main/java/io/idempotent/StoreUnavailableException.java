// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent;

import java.time.Duration;

/**
 * The store was unavailable: either the method did not run, or its outcome could not be recorded and its transaction is
 * rolled back. Retrying with the same key is safe.
 */
public final class StoreUnavailableException extends IdempotencyException {
    private static final long serialVersionUID = 1L;

    /**
     * Creates the exception.
     *
     * @param operation the operation's name
     * @param retryAfter how long to wait before a retry
     * @param cause what the store reported
     */
    public StoreUnavailableException(String operation, Duration retryAfter, Throwable cause) {
        super(
                Refusal.UNAVAILABLE,
                operation,
                retryAfter,
                "the idempotency store is unavailable. If the method had started, its transaction is rolled back; what it did outside one stays. Retry with the same key.",
                cause);
    }

    /**
     * Returns how long to wait before a retry.
     *
     * @return the operation's {@link Idempotent#retryAfter()}
     */
    public Duration retryAfter() {
        return repeatAfter().orElseThrow();
    }
}
