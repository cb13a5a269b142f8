// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.feature.batch;

import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * What a batch needs of the running library.
 *
 * @param drivers creates a driver, of which each transaction of a batch needs its own
 * @param pause lets the calling thread wait before a retry. An interrupt ends the pause early
 */
public record BatchServices(Supplier<BatchDriver> drivers, BooleanSupplier hasTransaction, Consumer<Duration> pause) {

    public BatchDriver newBatch() {
        return drivers.get();
    }

    boolean isInTransaction() {
        return hasTransaction.getAsBoolean();
    }
}
