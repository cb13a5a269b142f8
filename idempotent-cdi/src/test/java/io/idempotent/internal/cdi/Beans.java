// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.cdi;

import io.idempotent.internal.tx.ContainerTransactions;

/** The library's bean classes, for containers that do not scan. */
public final class Beans {
    private Beans() {}

    public static Class<?>[] classes() {
        return new Class<?>[] {
            IdempotencyRuntime.class,
            Producers.OfContext.class,
            Producers.OfNumbers.class,
            Producers.OfRecords.class,
            Producers.OfMonitoring.class,
            Producers.OfIdempotency.class,
            Producers.OfRunningRequests.class,
            Producers.OfRequestNotes.class,
            HttpBridge.class,
            RequestState.class,
            ContainerTransactions.class,
            Producers.OfAfterCommitTasks.class,
            OutsideInterceptor.class,
            InsideInterceptor.class,
            MethodInterceptor.class
        };
    }
}
