// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.tx;

import java.util.concurrent.Callable;

import io.idempotent.TransactionBoundary;
import org.jspecify.annotations.Nullable;

/** The library's entrance to {@link ContainerTransactions}. It separates them from the {@link CallingComponent}. */
public record OwnTransactions(ContainerTransactions container) {
    /** Runs a step of the store in {@code REQUIRES_NEW}. */
    public <T> T inNewTransaction(Callable<T> work) throws Exception {
        return CallingComponent.apart(() -> container.call(() -> CallingComponent.joined(work)));
    }

    /** Runs a step of the store while the caller's transaction is suspended. */
    public <T extends @Nullable Object> T suspending(Callable<T> work) throws Exception {
        return CallingComponent.apart(() -> container.suspending(work));
    }

    /** Runs the application's code within a boundary. */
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
