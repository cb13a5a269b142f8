// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.value.key;

import java.util.IdentityHashMap;

import io.idempotent.internal.support.types.NotThreadSafe;
import io.idempotent.internal.value.key.Form.Layout;
import org.jspecify.annotations.Nullable;

/**
 * Remembers the forms of a payload's large objects, so that an object which occurs many times is read once. It counts
 * the values that are read, and forgets the forms now and then, so that its memory does not grow with the payload.
 */
@NotThreadSafe
final class SharedForms {
    /** A form with fewer bytes is read again faster than it is remembered. */
    private static final int SHORTEST = 1024;

    private static final int MAX_REMEMBERED_VALUES = 100_000;

    /** Repeated objects retain their encodings up to this total size, so that a repetition only costs its hashing. */
    private static final int MAX_RETAINED_BYTES = 1 << 20;

    private record Known(Form form, PayloadPosition position) {}

    private final IdentityHashMap<Object, Known> known = new IdentityHashMap<>(2);
    private int bytesLeft = MAX_RETAINED_BYTES;
    private long valuesRead;
    private long forgottenAt;

    void countValue() {
        valuesRead++;
    }

    long valuesRead() {
        return valuesRead;
    }

    /** Returns the form of an object, if it is known and holds at this position, too. */
    @Nullable
    Form find(Object value, PayloadPosition position) {
        Known earlier = known.isEmpty() ? null : known.get(value);
        if (earlier == null || !earlier.position().covers(position)) {
            return null;
        }
        if (earlier.form() instanceof Structure repeated && repeated.length(Layout.POSITIONAL) <= bytesLeft) {
            bytesLeft -= repeated.retainEncoding() ? repeated.length(Layout.POSITIONAL) : 0;
        }
        return earlier.form();
    }

    /** Remembers a form, which must not refer to an object outside of itself. */
    void remember(Object value, Form form, PayloadPosition position) {
        if (form.length(Layout.POSITIONAL) < SHORTEST) {
            return;
        }
        if (valuesRead - forgottenAt > MAX_REMEMBERED_VALUES) {
            known.clear();
            forgottenAt = valuesRead;
        }
        known.put(value, new Known(form, position));
    }
}
