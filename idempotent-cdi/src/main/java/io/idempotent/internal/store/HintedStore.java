// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store;

import io.idempotent.spi.Acquisition;
import io.idempotent.spi.Completion;
import io.idempotent.spi.IdempotencyStore;
import io.idempotent.spi.Reservation;

/**
 * A store that uses a {@link KeyHint} to choose its first SQL statement, for example a read instead of an insert if the
 * key probably has a record.
 */
public interface HintedStore extends IdempotencyStore {
    Acquisition acquire(Reservation reservation, KeyHint hint);

    Acquisition claim(Reservation reservation, Completion presumed, KeyHint hint);

    @Override
    default Acquisition acquire(Reservation reservation) {
        return acquire(reservation, KeyHint.UNKNOWN);
    }

    @Override
    default Acquisition claim(Reservation reservation, Completion presumed) {
        return claim(reservation, presumed, KeyHint.UNKNOWN);
    }
}
