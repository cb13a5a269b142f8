// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.protocol.store;

import io.idempotent.spi.Hold;
import io.idempotent.spi.Transition;

/**
 * Removes entries from the cache in front of a database. An entry says only that a call has finished.
 *
 * <p>Unlike a store, this interface does not check which attempt owns a record, and so can destroy the entry of another
 * attempt. It must therefore never be used on a record that exists only in the cache.
 */
public interface RecordCache {
    /** An implementation that does nothing, for a database that has no cache. */
    RecordCache NONE = record -> Transition.APPLIED;

    /**
     * Removes the cache entry of a successful call. The entry of a call in progress has no result, and is left unchanged.
     *
     * @return {@code APPLIED}, or a report that the cache is unavailable
     */
    Transition evict(Hold record);
}
