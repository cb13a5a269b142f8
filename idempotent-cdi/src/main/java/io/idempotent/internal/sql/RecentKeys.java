// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.sql;

import java.util.Map;

import io.idempotent.internal.store.KeyHint;
import io.idempotent.internal.store.LruMaps;
import io.idempotent.spi.Acquisition;
import io.idempotent.spi.Digest;

/** Refines a hint by the keys that this node has seen recently. Thread-safe. */
final class RecentKeys {
    private static final int MAX_KEYS = 10_000;

    private final Map<Digest, Boolean> hasRow = LruMaps.create(MAX_KEYS);
    private volatile boolean lastWasDuplicate;

    /** Duplicates come in runs, for example while a consumer reads a topic again. */
    KeyHint forReservation(Digest digest, KeyHint hint) {
        return hint == KeyHint.UNKNOWN && (hasRow.putIfAbsent(digest, false) != null || lastWasDuplicate)
                ? KeyHint.REPEATED
                : hint;
    }

    /** Only a committed row counts: a claim that read before the commit would take a snapshot without it. */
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
