// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.sql;

import java.util.function.BooleanSupplier;

import jakarta.transaction.TransactionSynchronizationRegistry;

import io.idempotent.internal.tx.JtaTransaction;

/**
 * Watches one connection until the caller's transaction ends. If an error has aborted that transaction, the database would roll back, its
 * driver would report success, and Redis would store an effect that is not there.
 */
final class AbortWatch {
    private static final String ABORTED =
            "A statement of this transaction has failed, so the database would roll back instead of committing. If its"
                    + " SQLException was caught, let it pass, or run that statement in a transaction of its own.";

    private final BooleanSupplier isAborted;
    private final TransactionSynchronizationRegistry registry;

    AbortWatch(BooleanSupplier isAborted, TransactionSynchronizationRegistry registry) {
        this.isAborted = isAborted;
        this.registry = registry;
    }

    /** Fails the transaction, now or before its commit, if it is aborted. Each call adds a check, behind the synchronizations that are registered so far. */
    void preventSilentRollback() {
        if (isAborted.getAsBoolean()) {
            // Not logged: the method may just have thrown that exception.
            throw new IllegalStateException(ABORTED);
        }
        new JtaTransaction(registry, registry.getTransactionKey()).beforeCommit(this::requireNotAborted);
    }

    /** Fails a commit that has begun, if the transaction is aborted. */
    void requireNotAborted() {
        if (isAborted.getAsBoolean()) {
            throw SqlDatabase.logged(ABORTED);
        }
    }
}
