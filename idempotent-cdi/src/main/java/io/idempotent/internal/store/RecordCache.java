// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store;

import java.time.Duration;

import io.idempotent.spi.Hold;
import io.idempotent.spi.Transition;

/**
 * Removes or replaces entries in the cache in front of a database. Such an entry is a marker of a completed call, or a
 * copy of a result that an earlier release wrote.
 *
 * <p>Unlike the methods of a store, these methods ignore who owns a record. They must therefore never be used on a
 * record that exists only in the cache. Both return {@code APPLIED}, or report that the cache is unavailable.
 */
public interface RecordCache {
    /** An implementation that does nothing, for a database that has no cache. */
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

    /** Removes the cache entry of a successful call. The entry of a call in progress is left unchanged. */
    Transition evict(Hold record);

    /**
     * Replaces the key's cache entry, whatever its state, with a marker that has no result. The marker prevents a node
     * of an earlier release from caching an outcome that it has just read from the database. An eviction would not
     * prevent that.
     */
    Transition overwrite(Hold record, Duration retention);
}
