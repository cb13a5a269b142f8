// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store;

import io.idempotent.spi.IdempotencyStore;

/** A store in front of another one, which has the authoritative records. */
public interface LayeredStore extends IdempotencyStore {
    /**
     * The store behind this one.
     *
     * @throws io.idempotent.StoreUnavailableException if it cannot be opened now
     */
    IdempotencyStore behind();

    /** A store without all that is in front of it. */
    static IdempotencyStore innermost(IdempotencyStore store) {
        return store instanceof LayeredStore layered ? innermost(layered.behind()) : store;
    }
}
