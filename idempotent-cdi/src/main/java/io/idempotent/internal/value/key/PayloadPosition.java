// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.value.key;

import io.idempotent.internal.support.types.NotThreadSafe;
import io.idempotent.internal.support.types.UnusableValueException;
import org.jspecify.annotations.Nullable;

/** The position of a value inside a payload. */
@NotThreadSafe
final class PayloadPosition {
    private static final int MAX_DEPTH = 32;

    private final @Nullable PayloadPosition outer;
    private final String last;
    private final int depth;
    private final boolean namesRecords;
    private @Nullable String name;

    /** Creates the position of a part of a payload. */
    PayloadPosition(String part) {
        this(null, part, 0, false);
    }

    private PayloadPosition(@Nullable PayloadPosition outer, String last, int depth, boolean namesRecords) {
        this.outer = outer;
        this.last = last;
        this.depth = depth;
        this.namesRecords = namesRecords;
    }

    /** Returns the property path from the payload's part to the value. A map's key appears as its hash. */
    String name() {
        if (name == null) {
            name = outer == null ? last : outer.name() + '.' + last;
        }
        return name;
    }

    /**
     * Returns whether a Java record's encoding includes its class name, in places whose declared type also allows other
     * classes. This is true only inside structures that earlier releases rejected, such as sets. Anywhere else, adding
     * the name would change fingerprints that are already stored.
     */
    boolean namesRecords() {
        return namesRecords;
    }

    PayloadPosition inside(String inner) {
        if (depth + 1 == MAX_DEPTH) {
            throw new UnusableValueException("is cyclic, or nested more than " + MAX_DEPTH
                    + " levels deep: name the properties that identify it");
        }
        return new PayloadPosition(this, inner, depth + 1, namesRecords);
    }

    PayloadPosition namingRecords() {
        return namesRecords ? this : new PayloadPosition(outer, last, depth, true);
    }

    /** Returns whether a value that has a form at this position has the same form at the other one. */
    boolean covers(PayloadPosition other) {
        return depth >= other.depth && namesRecords == other.namesRecords;
    }
}
