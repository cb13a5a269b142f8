// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.attempt;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

import io.idempotent.spi.Digest;

/** The calls within an attempt that returned without being done. A retry never reaches them once the attempt is stored. Thread-safe. */
public final class InnerCalls {
    private final Set<Digest> undone = ConcurrentHashMap.newKeySet();

    /** The last return counts, since the outer method may retry. */
    public void returned(Attempt inner) {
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
