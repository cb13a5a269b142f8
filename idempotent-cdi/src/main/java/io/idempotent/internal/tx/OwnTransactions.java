// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.tx;

import java.util.concurrent.Callable;

import io.idempotent.TransactionBoundary;
import io.idempotent.internal.support.settings.ServerLookup;
import org.jspecify.annotations.Nullable;

/**
 * Runs work in the transactions of {@link ContainerTransactions}, and uses {@link CallingComponent} to separate those
 * transactions from the calling servlet or EJB.
 */
public record OwnTransactions(ContainerTransactions container) {
    /** Runs work that opens connections of its own. They must not join the transaction of a call that is running. */
    public static <T> T outsideTransaction(ServerLookup server, Callable<T> work) throws Exception {
        return ServerTransactions.of(server).get().isPresent()
                ? new OwnTransactions(server.bean(ContainerTransactions.class).orElseThrow()).suspending(work)
                : work.call();
    }

    /** Runs the store's statements in a new transaction ({@code REQUIRES_NEW}). */
    public <T> T inNewTransaction(Callable<T> work) throws Exception {
        return CallingComponent.apart(() -> container.call(() -> CallingComponent.joined(work)));
    }

    /** Runs the store's statements while the caller's transaction is suspended. */
    public <T extends @Nullable Object> T suspending(Callable<T> work) throws Exception {
        return CallingComponent.apart(() -> container.suspending(work));
    }

    /**
     * Runs the application's task in the caller's transaction, a new transaction or no transaction, as the transaction
     * attribute {@code boundary} specifies.
     */
    public @Nullable Object within(TransactionBoundary boundary, Callable<@Nullable Object> task) throws Exception {
        Callable<@Nullable Object> joined = () -> CallingComponent.<@Nullable Object>joined(task);
        return CallingComponent.<@Nullable Object>around(boundary, () -> switch (boundary) {
            case REQUIRED -> container.required(joined);
            case REQUIRES_NEW -> container.<@Nullable Object>suspending(() -> container.requiresNew(joined));
            case NOT_SUPPORTED -> container.<@Nullable Object>suspending(task);
            case CALLERS -> task.call();
        });
    }
}
