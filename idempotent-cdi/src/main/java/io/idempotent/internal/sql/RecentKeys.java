// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.sql;

import java.util.Map;

import io.idempotent.internal.store.KeyHint;
import io.idempotent.internal.store.LruMaps;
import io.idempotent.spi.Acquisition;
import io.idempotent.spi.Digest;

/**
 * Remembers the keys that this node has seen recently, to improve the {@link KeyHint} that predicts whether a call is a
 * duplicate. Thread-safe.
 */
final class RecentKeys {
    private static final int MAX_KEYS = 10_000;

    private final Map<Digest, Boolean> hasRow = LruMaps.create(MAX_KEYS);
    private volatile boolean lastWasDuplicate;

    /**
     * Turns an unknown hint into {@code REPEATED} if this node has seen the key, or if its last reservation was a
     * duplicate. Duplicates often come in a series, for example while a consumer reads a topic again.
     */
    KeyHint forReservation(Digest digest, KeyHint hint) {
        return hint == KeyHint.UNKNOWN && (hasRow.putIfAbsent(digest, false) != null || lastWasDuplicate)
                ? KeyHint.REPEATED
                : hint;
    }

    /**
     * Returns the hint {@code REPEATED} if this node knows that the key has a committed row, and otherwise the given
     * hint. {@code REPEATED} makes a claim read the row before it tries to insert. It is not enough that the key was
     * seen: a read before the row is committed would give the transaction a snapshot in which the row is missing.
     */
    KeyHint forClaim(Digest digest, KeyHint hint) {
        return hasRow.getOrDefault(digest, false) ? KeyHint.REPEATED : hint;
    }

    void replied(Acquisition reply) {
        lastWasDuplicate = !(reply instanceof Acquisition.Acquired);
    }

    void rowFound(Digest digest) {
        hasRow.put(digest, true);
    }
}
