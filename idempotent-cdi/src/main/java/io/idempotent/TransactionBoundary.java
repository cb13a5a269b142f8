// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent;

/** Selects the transaction that the code of an {@link IdempotentOperation} runs in. */
public enum TransactionBoundary {
    /**
     * The code joins the caller's transaction if there is one. Otherwise it runs in a new transaction that ends with
     * the call. The record of a durable call commits with that transaction.
     */
    REQUIRED,
    /** The code runs in a new transaction, which is independent of the caller's transaction. */
    REQUIRES_NEW,
    /**
     * The code joins the caller's transaction if there is one, and the call counts as done only when that transaction
     * commits. Otherwise the code runs without a transaction, so a durable operation must set
     * {@link OperationBuilder#recovery}. Use this for side effects that no transaction covers.
     */
    CALLERS,
    /**
     * The code runs without a transaction, and the caller's transaction is suspended meanwhile. Use this for external
     * side effects.
     */
    NOT_SUPPORTED;

    /**
     * Returns whether the code always runs in a transaction.
     *
     * @return true for {@link #REQUIRED} and {@link #REQUIRES_NEW}
     */
    public boolean isTransactional() {
        return this == REQUIRED || this == REQUIRES_NEW;
    }
}
