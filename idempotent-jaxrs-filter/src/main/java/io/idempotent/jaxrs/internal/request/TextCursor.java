// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.internal.request;

import java.io.IOException;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.nio.CharBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntPredicate;

/**
 * Reads characters for a parser, from a string or from a stream of any length. If the stream fails, a method throws
 * {@link UncheckedIOException}.
 */
final class TextCursor {
    private static final int BUFFER = 8 * 1024;

    private final Reader rest;

    /** The characters that have been read from the stream. The buffer's position is the next one to consume. */
    private final CharBuffer buffer;

    TextCursor(String text) {
        this.rest = Reader.nullReader();
        this.buffer = CharBuffer.wrap(text.toCharArray());
    }

    TextCursor(Reader text) {
        this.rest = text;
        this.buffer = CharBuffer.allocate(BUFFER).limit(0);
    }

    boolean hasNext() {
        return buffer.hasRemaining() || refill();
    }

    private boolean refill() {
        try {
            int read = rest.read(buffer.array());
            return buffer.position(0).limit(Math.max(0, read)).hasRemaining();
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    /** Returns the next character without consuming it, or 0 at the end of the text. */
    char peek() {
        return hasNext() ? buffer.get(buffer.position()) : 0;
    }

    /** Consumes the next character, or returns 0 at the end of the text. */
    char next() {
        return hasNext() ? buffer.get() : 0;
    }

    /** Consumes the next character if it is the expected one. */
    boolean take(char expected) {
        return peek() == expected && next() == expected;
    }

    /** Consumes characters as long as they are accepted, but not more than {@code most}. */
    String readWhile(IntPredicate accepts, int most) {
        String beginning = readBuffered(accepts, most);
        if (buffer.hasRemaining()) {
            return beginning;
        }
        // A growing builder would need up to three times the memory of these pieces.
        List<String> pieces = new ArrayList<>(List.of(beginning));
        int left = most - beginning.length();
        while (!buffer.hasRemaining() && refill()) {
            pieces.add(readBuffered(accepts, left));
            left -= pieces.getLast().length();
        }
        return String.join("", pieces);
    }

    private String readBuffered(IntPredicate accepts, int most) {
        char[] all = buffer.array();
        int start = buffer.position();
        int last = start + Math.min(most, buffer.remaining());
        int end = start;
        while (end < last && accepts.test(all[end])) {
            end++;
        }
        buffer.position(end);
        return new String(all, start, end - start);
    }
}
