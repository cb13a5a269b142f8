// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store;

import java.time.Duration;
import java.util.Optional;

import io.idempotent.spi.Digest;
import io.idempotent.spi.Hold;

/** A store that helps {@code Ticks} with late runs. Neither method throws. */
public interface JobStore {
    /** Returns how long ago the record of a success has expired: negative if it has not, and empty if unknown. */
    Optional<Duration> sinceExpiry(Digest digest);

    /** Ends the retention of this owner's success, if it still has the record. Returns false if the store failed. */
    boolean expire(Hold hold);
}
