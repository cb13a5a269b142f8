// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.feature.childkey;

import java.util.Collections;
import java.util.Set;

import io.idempotent.internal.protocol.operation.Call;
import io.idempotent.internal.protocol.store.LruMaps;
import io.idempotent.internal.support.settings.Message;
import io.idempotent.internal.support.settings.Warnings;

/**
 * Keeps a job or a lock from sending one child key for the work of several runs. All their runs have one key, so the
 * receiver would drop each later run as a duplicate. Thread-safe.
 *
 * <p>A job is certain to run again. A lock may never do so, and its runs leave no record. So this node remembers the child
 * keys of the runs that have succeeded, and sees when one is used again.
 */
public final class RepeatedRuns {
    private static final int MOST_KEYS = 10_000;
    private static final String REMEDY = ", so its receiver can drop later runs as duplicates. Put what identifies the"
            + " work into the name, as in childKey(\"invoice-\" + id). Do not use the current time, or a retry takes"
            + " effect twice. The library cannot tell whether a name identifies the work, so then suppress this check";

    /** The first 64 bits of the child keys that successful runs of locks have used. */
    private final Set<Long> sent = Collections.newSetFromMap(LruMaps.create(MOST_KEYS));

    /** Throws if the method must not get this child key. */
    void check(Call call, String name, long childKey) {
        Warnings warnings = call.operation().warnings();
        if (call.definition().hasPeriod()) {
            warnings.reject(Message.CHILD_KEY_IN_JOB, "childKey returns the same key in every period" + REMEDY);
        } else if (call.definition().isLock() && sent.contains(childKey)) {
            String text = "childKey returns the same key as in an earlier run of the lock" + REMEDY;
            if (isConstant(name)) {
                warnings.reject(Message.CHILD_KEY_IN_JOB, text);
            } else {
                // A computed name can identify the work, and this run is then a retry that needs the same key.
                warnings.once(Message.CHILD_KEY_IN_JOB, text);
            }
        }
    }

    void succeeded(Call call, Set<Long> childKeys) {
        if (call.definition().isLock()) {
            sent.addAll(childKeys);
        }
    }

    /** Java interns each constant string, so only a constant is the very object that interning a copy returns. */
    @SuppressWarnings("ReferenceEquality")
    private static boolean isConstant(String name) {
        return String.valueOf(name.toCharArray()).intern() == name;
    }
}
