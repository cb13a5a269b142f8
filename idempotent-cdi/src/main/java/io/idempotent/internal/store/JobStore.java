// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store;

import java.time.Duration;
import java.util.Optional;

import io.idempotent.spi.Digest;
import io.idempotent.spi.Hold;

/**
 * A store that can inspect and end the retention of a periodic job's record. {@code Ticks} needs both if a timer fires
 * late. Neither method throws.
 */
public interface JobStore {
    /**
     * Returns how long ago the record of a successful call expired. The duration is negative if the record has not
     * expired yet. Returns empty if the time is unknown.
     */
    Optional<Duration> sinceExpiry(Digest digest);

    /**
     * Makes the record of a successful call expire now, if the hold's owner still owns that record. Returns false if
     * the store failed.
     */
    boolean expire(Hold hold);
}
