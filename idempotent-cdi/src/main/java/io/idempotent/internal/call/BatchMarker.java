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
 * Takes the place of the claims that items without a key lack, in a database that {@link TransactionGuard#mayRestart}. Otherwise a
 * deadlock that one item catches would silently undo the items before it.
 */
record BatchMarker(String operation, TransactionGuard guard, Hold hold) {

    /** Marks the calling thread's transaction, if the store needs that. */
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

    /** Throws if the database has rolled back meanwhile. */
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
