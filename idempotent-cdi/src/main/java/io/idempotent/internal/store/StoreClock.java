// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store;

import java.util.function.LongSupplier;

import io.idempotent.spi.IdempotencyStore;

/** A store whose clock can run ahead of this process's, because tests advance it. */
public interface StoreClock {

    /** Nanoseconds since an arbitrary origin. */
    long now();

    /** Reads the clock of a store, or the ticker if it has none. */
    static long now(IdempotencyStore store, LongSupplier ticker) {
        return store instanceof StoreClock clock ? clock.now() : ticker.getAsLong();
    }
}
