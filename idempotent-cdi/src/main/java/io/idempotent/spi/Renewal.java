// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.spi;

import java.time.Duration;

/**
 * A request to a store to renew the lease of one attempt.
 *
 * @param hold identifies the record and the attempt that owns it
 * @param lease the new lease, counted from the store's current time, positive
 */
public record Renewal(Hold hold, Duration lease) {

    /** A store's reply to one renewal. */
    public enum Answer {
        /** The lease now expires at the store's current time plus the requested lease. */
        CONFIRMED,
        /**
         * The lease is not renewed, because the attempt does not own the record or the record is no longer in progress.
         */
        LOST,
        /** The store gave no clear reply, so the library assumes that the lease expires at the last confirmed time. */
        UNKNOWN
    }
}
