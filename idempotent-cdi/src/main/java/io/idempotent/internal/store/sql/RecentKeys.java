// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store.sql;

import java.util.Map;

import io.idempotent.internal.protocol.store.KeyHint;
import io.idempotent.internal.protocol.store.LruMaps;
import io.idempotent.spi.Acquisition;
import io.idempotent.spi.Digest;

/**
 * Remembers the keys that this node has seen recently, to improve the {@link KeyHint} that predicts whether a call is a
 * duplicate. Thread-safe.
 */
final class RecentKeys {
    private static final int MAX_KEYS = 10_000;

    private enum Known {
        SEEN,
        /** The key has a committed row. */
        HAS_ROW,
        /** A commit of this node has released the key's reserved row, and no call here has asked for the key since. */
        RELEASED
    }

    private final Map<Digest, Known> keys = LruMaps.create(MAX_KEYS);
    private volatile boolean lastWasDuplicate;

    /**
     * Predicts whether a call that reserves its key is a duplicate. If the given hint is {@code UNKNOWN}, it returns
     * {@code REPEATED} (probably a duplicate) in two cases: this node has seen the key, or this node's previous
     * reservation, with any key, was a duplicate. Duplicates often come one after another, for example while a consumer
     * reads a topic again.
     */
    KeyHint forReservation(Digest digest, KeyHint hint) {
        return hint == KeyHint.UNKNOWN && (keys.putIfAbsent(digest, Known.SEEN) != null || lastWasDuplicate)
                ? KeyHint.REPEATED
                : hint;
    }

    /**
     * Predicts whether a call that claims its key is a duplicate. Returns {@code REPEATED} (probably a duplicate) if
     * this node knows that the key has a committed row, and otherwise the given hint.
     *
     * <p>With that hint, the claim reads the row before it tries to insert. If the row were not committed yet, the read
     * would give the transaction a snapshot in which the row is missing. So it is not enough that this node has seen
     * the key.
     */
    KeyHint forClaim(Digest digest, KeyHint hint) {
        return keys.getOrDefault(digest, Known.SEEN) != Known.SEEN ? KeyHint.REPEATED : hint;
    }

    boolean contains(Digest digest) {
        return keys.containsKey(digest);
    }

    void replied(Acquisition reply) {
        lastWasDuplicate = !(reply instanceof Acquisition.Acquired);
    }

    void rowFound(Digest digest) {
        keys.put(digest, Known.HAS_ROW);
    }

    void released(Digest digest) {
        keys.put(digest, Known.RELEASED);
    }

    /** Returns true for the first call that asks for a key after {@link #released}. */
    boolean takeRelease(Digest digest) {
        return keys.replace(digest, Known.RELEASED, Known.HAS_ROW);
    }
}
