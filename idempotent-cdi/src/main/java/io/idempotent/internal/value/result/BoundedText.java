// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.value.result;

import java.io.Writer;

import io.idempotent.internal.support.types.UnusableValueException.TooLarge;

/**
 * Collects the serialized text of a result, and throws an exception as soon as the text exceeds the size limit. Only
 * one thread uses an instance.
 */
final class BoundedText extends Writer {
    private final StringBuilder text = new StringBuilder();
    private final int limit;

    /**
     * Creates an empty buffer with a size limit in bytes. The buffer counts characters instead of bytes. That never
     * rejects a text that would fit, since each character takes at least one byte.
     */
    BoundedText(int limit) {
        this.limit = limit;
    }

    BoundedText add(String more) {
        requireRoom(more.length());
        text.append(more);
        return this;
    }

    @Override
    public void write(char[] more, int offset, int length) {
        requireRoom(length);
        text.append(more, offset, length);
    }

    /** Throws unless this many more characters fit. */
    void requireRoom(long length) {
        if (length > limit - text.length()) {
            throw new TooLarge(limit);
        }
        ResultMemory.growTo(text.length() + length);
    }

    @Override
    public void flush() {
        // There is nothing to flush, because all text goes straight into the StringBuilder.
    }

    @Override
    public void close() {
        // There is nothing to close, because this writer holds no resource.
    }

    @Override
    public String toString() {
        return text.toString();
    }
}
