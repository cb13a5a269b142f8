// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.protocol;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

import io.idempotent.spi.Digest;

/**
 * Tracks the idempotent calls that a method makes, and that return without being recorded as done. If the outer call is
 * recorded as done, its retry is replayed and never repeats them. Thread-safe.
 */
public final class InnerCalls {
    private final Set<Digest> undone = ConcurrentHashMap.newKeySet();

    /**
     * Notes that a nested call has returned. Only the last return for a key counts, since the outer method may retry
     * it.
     */
    void returned(Attempt inner) {
        if (inner.policy().isDone(inner.state())) {
            undone.remove(inner.call().digest());
        } else {
            undone.add(inner.call().digest());
        }
    }

    public boolean areDone() {
        return undone.isEmpty();
    }
}
