// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.protocol.store;

import java.util.Optional;

import io.idempotent.spi.Acquisition;
import io.idempotent.spi.Owner;

/** What is committed under a key. */
public sealed interface Sighting {
    /** Identifies a row that no longer blocks its key, and the last attempt that has held it. */
    record OldRow(long id, Owner owner) {}

    /** Returns the row that a claim has to take over or replace, if there is one. */
    default Optional<OldRow> oldRow() {
        return Optional.empty();
    }

    /**
     * No committed record blocks the key. Another transaction may still have claimed the key.
     *
     * @param oldRow the key's row, if it has one whose retention or lease has expired
     */
    record Free(Optional<OldRow> oldRow) implements Sighting {}

    /**
     * An attempt has released the key.
     *
     * @param hasSucceeded whether the attempt committed its work, as under {@code whenSucceeded = RUN_AGAIN}
     */
    record Released(OldRow row, boolean hasSucceeded) implements Sighting {
        @Override
        public Optional<OldRow> oldRow() {
            return Optional.of(row);
        }
    }

    /** The key has a record, for which a duplicate gets the given reply. */
    record Taken(Acquisition reply) implements Sighting {}
}
