// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent;

import java.util.OptionalInt;

/**
 * A call with this key started, and it is not known yet whether it took effect, so the method is not run again. The
 * application's reconciler will decide. Retry later with the same key to get its verdict.
 */
public final class InDoubtException extends IdempotencyException {
    private static final long serialVersionUID = 1L;

    /** Zero means that there is no status. The field is an int because {@code OptionalInt} is not serializable. */
    private final int acknowledgedStatus;

    /**
     * Creates the exception.
     *
     * @param operation the operation's name
     * @param acknowledgedStatus the operation's {@link Idempotent#acknowledgeInDoubt()}, or empty if that is not set
     */
    public InDoubtException(String operation, OptionalInt acknowledgedStatus) {
        super(
                Refusal.IN_DOUBT,
                operation,
                "the outcome of an earlier call with this key is unknown, so it is not run again. Retry later with the"
                        + " same key, or settle it as described in docs/operations/runbooks.md#a-call-is-in-doubt.",
                null);
        this.acknowledgedStatus = acknowledgedStatus.orElse(0);
        takeSnapshot();
    }

    /**
     * Returns the status that an HTTP client gets instead of an error, so that it stops retrying.
     *
     * @return a status from 200 to 299; empty if the client gets an error. That is always so if the rejected call was
     *     made inside another idempotent call
     */
    public OptionalInt acknowledgedStatus() {
        return acknowledgedStatus == 0 ? OptionalInt.empty() : OptionalInt.of(acknowledgedStatus);
    }
}
