// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.protocol.store;

import java.util.Optional;

import io.idempotent.spi.Acquisition;
import org.jspecify.annotations.Nullable;

/**
 * Reports that a key cannot be claimed, because another call wrote its record after the caller's transaction had taken
 * its snapshot.
 */
public final class StaleSnapshotException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final boolean leavesTransactionUsable;

    private StaleSnapshotException(String message, @Nullable Throwable cause, boolean leavesTransactionUsable) {
        super(message, cause);
        this.leavesTransactionUsable = leavesTransactionUsable;
    }

    /** Returns the reply for a claim whose insert was rejected as a duplicate of a row that it cannot read. */
    public static Acquisition ofInvisibleRow() {
        return Acquisition.unavailable(new StaleSnapshotException(
                "Another call with this key has committed since this transaction took its snapshot, or the table has a"
                        + " unique constraint besides those of the schema script",
                null,
                true));
    }

    /** Returns the reply for a claim at which the database has aborted the transaction. */
    public static Acquisition ofAbort(Throwable error) {
        return Acquisition.unavailable(new StaleSnapshotException(
                "The database has aborted the transaction, because it conflicts with one that has committed since its"
                        + " snapshot",
                error,
                false));
    }

    /** Returns the exception if it is the reason for the store's reply. */
    public static Optional<StaleSnapshotException> in(Acquisition reply) {
        return reply instanceof Acquisition.Refused rejected
                        && rejected.cause().orElse(null) instanceof StaleSnapshotException stale
                ? Optional.of(stale)
                : Optional.empty();
    }

    /** Returns whether the reply reports a stale snapshot, and the caller's transaction can still commit. */
    public static boolean isSurvived(Acquisition reply) {
        return in(reply).filter(stale -> stale.leavesTransactionUsable).isPresent();
    }
}
