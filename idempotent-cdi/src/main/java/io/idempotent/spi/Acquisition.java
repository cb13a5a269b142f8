// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.spi;

import java.time.Duration;
import java.util.Optional;

import io.idempotent.Refusal;

/** A store's reply to {@link IdempotencyStore#acquire}. Only {@link Acquired} lets the method run. */
public sealed interface Acquisition {

    /**
     * The attempt now owns the key, because there was no record or the previous owner's lease had expired. The library
     * runs the method, and then completes or releases the record.
     *
     * @param hold identifies the record and its new owner in later calls to the store
     * @param tookOver whether another attempt had left the record unfinished. A store that deletes a record when its
     *     lease expires, as Redis does, returns false
     * @param waited how long the store waited, for its cache or for a connection, before it began the reservation. The
     *     lease starts after this wait
     */
    record Acquired(Hold hold, boolean tookOver, Duration waited) implements Acquisition {
        /**
         * Creates the reply of a store whose lease starts as soon as it is asked.
         *
         * @param hold identifies the record and its new owner in later calls to the store
         * @param tookOver whether another attempt had left the record unfinished
         */
        public Acquired(Hold hold, boolean tookOver) {
            this(hold, tookOver, Duration.ZERO);
        }
    }

    /**
     * Another attempt with this key is running. The library rejects the call, or tries again later with a new
     * {@link Owner}.
     *
     * @param remainingLease how long the key stays locked without a renewal; not negative. Zero if the store could not
     *     take the key, but has not seen an attempt that holds it
     */
    record InProgress(Duration remainingLease) implements Acquisition {}

    /**
     * An earlier call with this key has finished. The library replays the stored outcome, and does not run the method.
     *
     * @param outcome the stored result or exception
     * @param remainingRetention how long the record will be retained; positive
     */
    record Succeeded(Bytes outcome, Duration remainingRetention) implements Acquisition {}

    /**
     * The store rejects the call, so the method must not run.
     *
     * @param why the reason. {@link Refusal#KEY_REUSED} means that the record, in any state, has another fingerprint.
     *     {@link Refusal#TOKEN_EXPIRED} means that there is no record, and that the key has expired by the store's
     *     clock. {@link Refusal#IN_DOUBT} means that the outcome of an earlier attempt is unknown, and a reconciler
     *     will decide. {@link Refusal#UNAVAILABLE} means that the store gave no clear reply. In that case this attempt
     *     may own the record, although the store has tried to release it
     * @param cause the failure that made the store unavailable; empty for the other reasons
     * @param lapsedNow whether this call found an attempt with an expired lease, and marked that attempt as in doubt
     */
    record Refused(Refusal why, Optional<Throwable> cause, boolean lapsedNow) implements Acquisition {
        /** The reply if the key was already used with another fingerprint. */
        public static final Acquisition MISMATCH = new Refused(Refusal.KEY_REUSED, Optional.empty(), false);

        /** The reply if the key is a one-time token that has expired. */
        public static final Acquisition EXPIRED = new Refused(Refusal.TOKEN_EXPIRED, Optional.empty(), false);

        /** The reply if it is unknown whether an earlier call with this key took effect. */
        public static final Acquisition IN_DOUBT = new Refused(Refusal.IN_DOUBT, Optional.empty(), false);
    }

    /**
     * Creates the reply for a store that has failed, so that it is unknown whether the key was reserved.
     *
     * @param cause the failure of the store
     * @return the reply
     */
    static Acquisition unavailable(Throwable cause) {
        return new Refused(Refusal.UNAVAILABLE, Optional.of(cause), false);
    }

    /**
     * Returns whether the store was unavailable.
     *
     * @return true for a reply that {@link #unavailable} has created
     */
    default boolean isUnavailable() {
        return this instanceof Refused rejected && rejected.why() == Refusal.UNAVAILABLE;
    }
}
