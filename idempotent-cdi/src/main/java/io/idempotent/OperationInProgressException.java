// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent;

import java.time.Duration;

/**
 * A call with this key is still running, here or on another node. It may yet fail, so this is not a success: retry
 * after {@link #retryAfter()}.
 */
public final class OperationInProgressException extends IdempotencyException {
    private static final long serialVersionUID = 1L;

    /**
     * Creates the exception.
     *
     * @param operation the operation's name
     * @param retryAfter how long to wait before a retry
     */
    public OperationInProgressException(String operation, Duration retryAfter) {
        super(
                Refusal.IN_PROGRESS,
                operation,
                retryAfter,
                "a call with this key is still running; retry later with the same key.",
                null);
    }

    /**
     * Returns how long to wait before a retry.
     *
     * @return the operation's {@link Idempotent#retryAfter()}, or the rest of the running attempt's lease if that is
     *     shorter
     */
    public Duration retryAfter() {
        return repeatAfter().orElseThrow();
    }
}
