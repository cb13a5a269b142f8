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
     * Claims the key of each reservation as {@link #claim} does, in the order of the list.
     *
     * @param reservations the reservations, each for a different key
     * @return the replies in the same order. The list ends with the first reply that is neither {@code Acquired} nor
     *     {@code Succeeded}. Later keys may have been claimed nevertheless, so the transaction must then roll back
     */
    List<Acquisition> claimAll(List<Reservation> reservations, Completion presumed);

    /**
     * Returns a {@link Completer}, which writes the outcomes of all items of a batch at once, and starts to watch the
     * calling thread's transaction for a rollback. Returns empty if each item must write its own outcome.
     *
     * @throws IllegalStateException if the database fails, which must fail the batch
     */
    Optional<Completer> deferCompletions();

    /**
     * Sets a savepoint in the calling thread's transaction, if savepoints are cheap in this database.
     *
     * @return a function that releases the savepoint, and returns false if a commit or a rollback has already removed
     *     it; empty if no savepoint was set
     * @throws IllegalStateException if the database fails to set or to release the savepoint
     */
    Optional<BooleanSupplier> setSavepoint();

    /** Records all items of a batch as done, after the last item has run. */
    @FunctionalInterface
    interface Completer {
        /**
         * Writes the outcome of each successful item to its record. If the database may have rolled an item back, the
         * batch must fail, and the reply is {@code NOT_OWNER}.
         */
        Transition complete(Map<Hold, Completion> completions);
    }

    /**
     * Returns true if another transaction is known to hold the key, and a claim would have to wait before it could
     * report that the key is in progress.
     */
    default boolean claimWouldWait(Digest digest) {
        return false;
    }
}
