// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.protocol.store;

import java.util.Optional;

import io.idempotent.spi.Acquisition;
import io.idempotent.spi.Completion;
import io.idempotent.spi.Digest;
import io.idempotent.spi.Reservation;

/**
 * Claims a key by locking and updating its old row, without reading that row in the caller's transaction first. A
 * database offers this if such a read would fix the transaction's snapshot. The transaction could then neither see that
 * the key is released, nor what its holder has written.
 *
 * <p>A method that returns empty could not decide, because the key's row is not the expected one. The caller should then
 * read the key from outside its transaction.
 */
public interface InPlaceClaims {

    /**
     * Reads the key on a second connection, and reports an old row as taken if a claim has locked it. It ensures that no
     * reservation will use a free row that it has found. A claim that locked a running reservation would keep that call
     * from ending.
     */
    Optional<Sighting> prepare(Reservation reservation);

    /** Returns whether this node expects the lock to have a row. If not, {@link #claimLock} tries to insert one. */
    boolean expectsRow(Digest digest);

    /**
     * Returns whether the caller's transaction reads from a snapshot, as it does above READ COMMITTED.
     *
     * @throws IllegalStateException if the database fails
     */
    boolean usesSnapshot();

    /** Claims the key of a lock by what this node remembers: it takes a prepared row, or else inserts one. */
    Optional<Acquisition> claimLock(Reservation reservation, SnapshotRule rule);

    /**
     * Claims the key of a lock without a second connection. It reads the row in the caller's transaction. That begins a
     * snapshot, which only a transaction that has done nothing else can drop again. So this is the last resort.
     */
    Acquisition claimAfterReading(Reservation reservation, SnapshotRule rule);

    /**
     * Returns whether {@link #claimAfterReading} has left locks in the caller's transaction that keep the holder from
     * ending.
     *
     * @throws IllegalStateException if the database fails
     */
    boolean blocksHolder();

    /** Claims a key that has just been seen to be free. */
    Optional<Acquisition> claimSighted(Sighting seen, Reservation reservation, Completion presumed, SnapshotRule rule);
}
