// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store;

import java.time.Duration;
import java.util.Optional;

import io.idempotent.spi.Digest;
import io.idempotent.spi.Hold;

/**
 * A store that can report when the record of a periodic job expired, and can expire such a record early. {@code Ticks}
 * needs both, so that a late run of the job does not block the next one. Neither method throws.
 */
public interface JobStore {
    /**
     * Returns how long ago the record of a successful call expired. The duration is negative if the record has not
     * expired yet. Returns empty if the time is unknown.
     */
    Optional<Duration> sinceExpiry(Digest digest);

    /**
     * Makes the record of a successful call expire now, unless another attempt has taken the record over. Returns false
     * if the store failed.
     */
    boolean expire(Hold hold);
}
