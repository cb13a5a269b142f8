// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.check;

import java.util.Optional;
import java.util.function.Supplier;

import io.idempotent.Recovery;
import io.idempotent.internal.protocol.Transaction;
import io.idempotent.internal.protocol.operation.Definition;
import io.idempotent.internal.protocol.operation.Operation;
import io.idempotent.internal.support.settings.Message;
import io.idempotent.spi.IdempotencyStore;

/**
 * Rejects calls if the application has forgotten {@code idempotent.store=custom}. Asking the store bean creates it,
 * which can block. So that is left to a synchronous call, which needs the bean anyway. Thread-safe.
 */
public final class VolatileBeanCheck {
    private final IdempotencyStore bean;
    private final Supplier<Optional<Transaction>> transactions;

    /**
     * Creates the check without calling the bean.
     *
     * @param bean the application's only store, which counts as volatile
     * @param transactions returns the calling thread's transaction
     */
    public VolatileBeanCheck(IdempotencyStore bean, Supplier<Optional<Transaction>> transactions) {
        this.bean = bean;
        this.transactions = transactions;
    }

    /** Rejects a call that the missing setting could harm. */
    public void beforeCall(Operation operation) {
        if (!operation.isAsync() && mayWriteTwice(operation) && completesInTransaction()) {
            operation
                    .warnings()
                    .reject(
                            Message.TRANSACTIONAL_STORE_IS_VOLATILE,
                            "the store bean completes in transactions, but counts as volatile, so a call without a"
                                    + " transaction can write, fail and write again; set idempotent.store=custom, or"
                                    + " recovery = RETRY if the operation may run again");
        }
    }

    /** Returns whether the current call has no transaction, and its operation has not accepted a second run. */
    private boolean mayWriteTwice(Operation operation) {
        Definition definition = operation.definition();
        if (operation.transaction().isTransactional()
                || definition.isDurabilityDeclared()
                || definition.recovery() != Recovery.UNSPECIFIED) {
            return false;
        }
        return !operation.joins() || transactions.get().isEmpty();
    }

    private boolean completesInTransaction() {
        try {
            return bean.completesInTransaction();
        } catch (RuntimeException notReady) {
            // The call is about to use the bean, and reports this failure itself.
            return false;
        }
    }
}
