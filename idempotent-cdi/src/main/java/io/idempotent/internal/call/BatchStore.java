// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.call;

import java.util.List;

import io.idempotent.spi.Acquisition;
import io.idempotent.spi.Completion;
import io.idempotent.spi.Digest;
import io.idempotent.spi.IdempotencyStore;
import io.idempotent.spi.Reservation;

/** A store that claims many keys at once. */
public interface BatchStore extends IdempotencyStore {
    /**
     * Claims each record as {@link #claim} does, in the order of the list.
     *
     * @param reservations of different keys
     * @return the replies in that order. They end with the first one that is neither acquired nor succeeded. Later keys may be
     *     claimed all the same, so the transaction must then roll back
     */
    List<Acquisition> claimAll(List<Reservation> reservations, Completion presumed);

    /** Returns true if another transaction is known to hold the key, and a claim would wait before it reports that. */
    default boolean claimWouldWait(Digest digest) {
        return false;
    }
}
