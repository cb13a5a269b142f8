// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.protocol.store;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;

import io.idempotent.StoreUnavailableException;
import io.idempotent.spi.Acquisition;
import io.idempotent.spi.Completion;
import io.idempotent.spi.Digest;
import io.idempotent.spi.Hold;
import io.idempotent.spi.IdempotencyStore;
import io.idempotent.spi.Reservation;
import io.idempotent.spi.Transition;

/**
 * What the store in the application's database offers beyond the SPI. Only the SQL store implements this interface, so
 * Redis, the memory store and an application's own store have none of these abilities.
 */
public interface DatabaseStore extends IdempotencyStore {
    /**
     * Returns the database behind a store and its cache, or empty if there is none.
     *
     * @throws StoreUnavailableException if the database cannot be opened now
     */
    static Optional<DatabaseStore> behind(IdempotencyStore store) {
        return LayeredStore.innermost(store) instanceof DatabaseStore found ? Optional.of(found) : Optional.empty();
    }

    /** Like {@link #behind}, but returns empty if the database cannot be opened. The call's next step reports that. */
    static Optional<DatabaseStore> ifOpen(IdempotencyStore store) {
        try {
            return behind(store);
        } catch (StoreUnavailableException notOpen) {
            return Optional.empty();
        }
    }

    TransactionGuard guard();

    RecordWatch watch();

    /** Returns the last known isolation level with which the pool hands out its connections. */
    Isolation isolationOfPool();

    /** Asks the connection of the calling thread's transaction for its isolation level. */
    Isolation isolationOfTransaction();

    /** Returns whether a reservation can commit without waiting for the disk, as {@link Reservation#commitsAsync} asks. */
    boolean hasAsyncCommit();

    /** Returns whether {@link #amend} is known to work once the commit of the caller's transaction has begun. */
    boolean canWriteDuringCommit();

    /** Returns whether {@code runAgain} has released a key in an open transaction of the calling thread. */
    boolean hasUncommittedRelease(Digest digest);

    // The following methods use a hint to choose their first statement, for example a read instead of an insert.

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

    // The following methods serve child keys.

    /**
     * Returns the note that an earlier, failed attempt may have sent a derived key to another system, if the record
     * that was just acquired has such a note. A second call returns empty.
     */
    Optional<ChildKeyUse> takeEarlierUse(Hold hold);

    /**
     * Notes in a released record that its failed attempt may have sent a derived key to another system. The record
     * is then retained for the given time, so that a retry finds the note.
     */
    Transition recordUse(Hold hold, ChildKeyUse use, Duration retention);

    // The following methods serve batches.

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
    boolean claimWouldWait(Digest digest);
}
