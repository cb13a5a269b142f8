// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.call;

import java.util.Optional;

import io.idempotent.TransactionLostException;
import io.idempotent.internal.operation.Call;
import io.idempotent.internal.store.TransactionGuard;
import io.idempotent.spi.Hold;
import io.idempotent.spi.Transition;

/**
 * A temporary record that reveals whether the database has rolled back a batch whose items have no key, and so no
 * claim. It is needed in a database that can silently continue in a new transaction
 * ({@link TransactionGuard#mayRestart}). Otherwise a deadlock that one item catches would undo the earlier items
 * unnoticed.
 */
record BatchMarker(String operation, TransactionGuard guard, Hold hold) {

    /** Writes a marker in the calling thread's transaction. Returns empty if the store needs no marker. */
    static Optional<BatchMarker> write(Call call) {
        return TransactionGuard.open(call.configuredStore())
                .filter(TransactionGuard::mayRestart)
                .map(guard -> {
                    Hold hold = TransactionGuard.newMarker();
                    BatchMarker marker = new BatchMarker(call.operation().name(), guard, hold);
                    requireApplied(marker.operation, guard.mark(hold));
                    return marker;
                });
    }

    /** Removes the marker, and throws if the database has rolled back since the marker was written. */
    void remove() {
        requireApplied(operation, guard.unmark(hold));
    }

    static void requireApplied(String operation, Transition reply) {
        if (reply != Transition.APPLIED) {
            throw new TransactionLostException(
                    operation,
                    reply.isUnavailable()
                            ? "the batch could not write in its transaction, which is rolled back."
                            : "the database rolled the batch back while it ran, as it does after a deadlock. Rethrow such an SQLException.",
                    reply.cause().orElse(null));
        }
    }
}
