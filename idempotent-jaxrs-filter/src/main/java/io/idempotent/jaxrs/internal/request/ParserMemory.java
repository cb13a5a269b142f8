// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.internal.request;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.concurrent.Semaphore;

/**
 * Shares a quarter of the heap among the requests whose bodies are being read by value. A parser can hold many times the
 * size of its body, so a few large bodies at once could otherwise fill the heap. A request waits only for other parsers,
 * and never for a client, because each body has been buffered by then. Thread-safe.
 */
final class ParserMemory {
    private static final int KIB = 1024;

    /** The worst body is an object of short members, each of which becomes three Java objects. */
    private static final int HELD_PER_BYTE = 32;

    /** The limits of {@link CanonicalForm} and {@link FormFields} stop a parser at about this size. */
    private static final int MOST_KIB_OF_ONE = 128 * KIB;

    private static final int ALL_KIB = Math.clamp(Runtime.getRuntime().maxMemory() / 4 / KIB, 1, Integer.MAX_VALUE);
    private static final Semaphore FREE_KIB = new Semaphore(ALL_KIB, true);

    private ParserMemory() {}

    @FunctionalInterface
    interface Parser<T> {
        T parse() throws IOException;
    }

    /** Runs the parser of a body with this many bytes, as soon as its memory is free. A short body never waits. */
    static <T> T reserveFor(long bytes, Parser<T> parser) throws IOException {
        if (bytes <= SpooledBody.IN_MEMORY) {
            return parser.parse();
        }
        int needed = Math.clamp(bytes / KIB * HELD_PER_BYTE, 1, Math.min(MOST_KIB_OF_ONE, ALL_KIB));
        try {
            FREE_KIB.acquire(needed);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("Interrupted while other request bodies were being compared");
        }
        try {
            return parser.parse();
        } finally {
            FREE_KIB.release(needed);
        }
    }
}
