// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;

import io.idempotent.spi.Acquisition;
import io.idempotent.spi.Completion;
import io.idempotent.spi.Digest;
import io.idempotent.spi.Hold;
import io.idempotent.spi.IdempotencyStore;
import io.idempotent.spi.Reservation;
import io.idempotent.spi.Transition;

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

    /**
     * Begins to watch the calling thread's transaction for a rollback, if batches are to be completed together.
     *
     * @throws IllegalStateException if the database fails, which must fail the batch
     */
    Optional<Completer> deferCompletions();

    /**
     * Sets a savepoint in the calling thread's transaction, if that is cheap.
     *
     * @return what releases it, and returns false if a commit or a rollback has removed it
     * @throws IllegalStateException if the database fails at either step
     */
    Optional<BooleanSupplier> setSavepoint();

    /** Completes the claims of a batch after its last item. */
    @FunctionalInterface
    interface Completer {
        /** Stores successes. The reply is not owner if the database may have rolled an item back. */
        Transition complete(Map<Hold, Completion> completions);
    }

    /** Returns true if another transaction is known to hold the key, and a claim would wait before it reports that. */
    default boolean claimWouldWait(Digest digest) {
        return false;
    }
}
