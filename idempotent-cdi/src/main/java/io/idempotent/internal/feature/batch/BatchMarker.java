// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.feature.batch;

import java.util.Optional;

import io.idempotent.TransactionLostException;
import io.idempotent.internal.protocol.operation.Call;
import io.idempotent.internal.protocol.store.DatabaseStore;
import io.idempotent.internal.protocol.store.TransactionGuard;
import io.idempotent.spi.Owner;
import io.idempotent.spi.Transition;

/**
 * A temporary row that a batch inserts and later deletes. If the row is missing by then, the database has rolled the
 * batch back. Items without a key need this check, because they write no record whose loss would show the rollback.
 *
 * <p>Only a database that can silently continue in a new transaction ({@link TransactionGuard#mayRestart}) needs the
 * row. In such a database, a deadlock that one item catches would otherwise undo the earlier items unnoticed.
 */
record BatchMarker(String operation, TransactionGuard guard, Owner row) {

    /**
     * Inserts the temporary row that reveals a later rollback of the calling thread's transaction. Returns empty if the
     * store cannot roll back unnoticed, and so needs no such row.
     */
    static Optional<BatchMarker> write(Call call) {
        return DatabaseStore.behind(call.configuredStore())
                .map(DatabaseStore::guard)
                .filter(TransactionGuard::mayRestart)
                .map(guard -> {
                    Owner row = Owner.fresh();
                    BatchMarker marker = new BatchMarker(call.operation().name(), guard, row);
                    requireApplied(marker.operation, guard.mark(row));
                    return marker;
                });
    }

    /** Deletes the temporary row. Throws if the row is missing, because the database has then rolled the batch back. */
    void remove() {
        requireApplied(operation, guard.unmark(row));
    }

    static void requireApplied(String operation, Transition reply) {
        if (reply != Transition.APPLIED) {
            throw TransactionLostException.rolledBack(
                    operation,
                    reply.isUnavailable()
                            ? "the batch could not write in its transaction, which is rolled back."
                            : "the database rolled the batch back while it ran, as it does after a deadlock. Rethrow such an SQLException.",
                    reply.cause().orElse(null));
        }
    }
}
