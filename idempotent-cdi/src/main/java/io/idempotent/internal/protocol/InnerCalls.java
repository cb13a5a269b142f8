// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.protocol;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

import io.idempotent.spi.Digest;

/**
 * Tracks the idempotent calls that a method makes, and that return without being recorded as done. They cause a warning
 * if the outer call is recorded as done, because its retry is then replayed and never repeats them. Thread-safe.
 */
final class InnerCalls {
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

    boolean areDone() {
        return undone.isEmpty();
    }
}
