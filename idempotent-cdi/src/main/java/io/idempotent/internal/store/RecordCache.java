// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store;

import java.time.Duration;

import io.idempotent.spi.Hold;
import io.idempotent.spi.Transition;

/**
 * Corrects a cache's markers, and the copies of results that earlier releases wrote.
 * Unlike the steps of a store, these ignore who owns a record,
 * so they must never reach a record that is in the cache alone. Both return applied or unavailable.
 */
public interface RecordCache {
    /** For a database without a cache. */
    RecordCache NONE = new RecordCache() {
        @Override
        public Transition evict(Hold record) {
            return Transition.APPLIED;
        }

        @Override
        public Transition overwrite(Hold record, Duration retention) {
            return Transition.APPLIED;
        }
    };

    /** Removes a cached success. A record in progress stays. */
    Transition evict(Hold record);

    /**
     * Replaces any record with a marker. A node of an earlier release that has read the outcome from the database can no longer
     * cache it afterwards, which it could after an eviction.
     */
    Transition overwrite(Hold record, Duration retention);
}
