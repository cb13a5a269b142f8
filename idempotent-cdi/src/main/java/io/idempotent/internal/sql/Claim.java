// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.sql;

import io.idempotent.internal.sql.Row.State;
import io.idempotent.spi.Completion;
import io.idempotent.spi.Reservation;

/**
 * A request to claim a key in the caller's transaction.
 *
 * @param reservation who asks for what
 * @param presumed how the record is completed if the transaction commits without another completion
 * @param readsFirst see {@link Dialect#readsFirst}
 * @param recurs whether the key has a period, so that a transaction that changes its row is taken for another run
 * @param onRowFound runs if the key turns out to have a row
 */
public record Claim(
        Reservation reservation, Completion presumed, boolean readsFirst, boolean recurs, Runnable onRowFound) {

    /** For a key without a period. */
    public Claim(Reservation reservation, Completion presumed, boolean readsFirst, Runnable onRowFound) {
        this(reservation, presumed, readsFirst, false, onRowFound);
    }

    /** The parameters of {@link SqlStatement#CLAIM}. */
    public Parameters parameters() {
        return Row.parameters(reservation)
                .and("state", presumed.outcome().isPresent() ? State.SUCCEEDED : State.RELEASED_BY_COMMIT)
                .and("result", presumed.outcome());
    }
}
