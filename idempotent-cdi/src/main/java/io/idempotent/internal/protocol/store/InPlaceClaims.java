// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.protocol.store;

import java.util.Optional;

import io.idempotent.internal.protocol.store.RecordWatch.Sighting;
import io.idempotent.spi.Acquisition;
import io.idempotent.spi.Completion;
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

    /** What a claim does if the transaction's snapshot is older than the commit of the key's previous holder. */
    sealed interface SnapshotRule {
        /** The claim acquires the key, and does not look at the snapshot. */
        record Ignore() implements SnapshotRule {}

        /**
         * The claim replies with a {@link StaleSnapshotException}. But if the snapshot shows the previous holder as
         * running, the claim acquires the key, because programs that read with FOR UPDATE rely on that.
         *
         * @param onStaleRun runs if the claim acquires the key with a stale snapshot
         */
        record Reject(Runnable onStaleRun) implements SnapshotRule {}
    }

    /**
     * Does the same as {@link RecordWatch#probe}, and ensures that no reservation will use a free row that it has found.
     * A claim that locked a running reservation would keep that call from ending.
     */
    Optional<Sighting> prepare(Reservation reservation);

    /** Claims the key of a lock by what this node remembers: it takes a prepared row, or else inserts one. */
    Optional<Acquisition> claimLock(Reservation reservation, SnapshotRule rule);

    /**
     * Claims the key of a lock without a second connection. It reads the row in the caller's transaction, which begins
     * the snapshot, so this is the last resort.
     */
    Acquisition claimAfterReading(Reservation reservation, SnapshotRule rule);

    /** Claims a key that has just been seen to be free. */
    Optional<Acquisition> claimSighted(Sighting seen, Reservation reservation, Completion presumed, SnapshotRule rule);
}
