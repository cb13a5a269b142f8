// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.bridge;

import java.util.Optional;
import java.util.function.Predicate;

import io.idempotent.KeyInvalidException;
import io.idempotent.spi.Fingerprint;

/** The idempotency key of the current JAX-RS request, for the bean methods that the request calls. Thread-safe. */
public interface RequestKey {
    /** Precedes the name of the header where a {@link KeyInvalidException} names its part. */
    String PLACE = "in the header ";

    /** Stands for a call that only pretends to be a request, as in a test. */
    RequestKey NONE = new RequestKey() {
        @Override
        public Optional<String> read(String header, String operation, boolean isOptional) {
            if (isOptional) {
                return Optional.empty();
            }
            throw KeyInvalidException.missing(operation, PLACE + header, "is missing");
        }

        @Override
        public boolean isIn(String header, Predicate<String> isKeyPart) {
            return false;
        }

        @Override
        public KeyUses uses() {
            return new KeyUses();
        }

        @Override
        public void markReplayed() {
            // There is no response to mark.
        }
    };

    /**
     * Returns the key by the rules of a resource method. It is empty if the request only reads, as a GET does, or omits
     * an optional key.
     *
     * @throws KeyInvalidException if the key is missing or malformed
     */
    Optional<String> read(String header, String operation, boolean isOptional);

    /** Returns whether the application has read the header itself, and has made its value a part of a key. */
    boolean isIn(String header, Predicate<String> isKeyPart);

    /** Returns the fingerprint of the request, or empty if its body could not be compared. */
    default Optional<Fingerprint> fingerprint() {
        return Optional.empty();
    }

    /** Returns false if the resource method is {@code void}, and so passes no data to its client. */
    default boolean hasResult() {
        return true;
    }

    /** Returns the calls that the request has made with the key. */
    KeyUses uses();

    /** Lets the response tell the client that it is a replay. */
    void markReplayed();
}
