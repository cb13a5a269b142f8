// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.spi;

import java.util.UUID;

/**
 * Identifies one attempt as the owner of a record. Each attempt gets its own id, not that of its thread, process or
 * node. Otherwise an attempt that pauses until its lease expires could be mistaken for the attempt that took its key
 * over.
 *
 * @param id a random number
 */
public record Owner(UUID id) {
    /**
     * Creates the owner id for a new attempt.
     *
     * @return an id that was never given before
     */
    public static Owner fresh() {
        return new Owner(UUID.randomUUID());
    }
}
