// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.spi;

/**
 * Identifies a record. The digest is the SHA-256 hash of the tenant, the principal, the operation and the key parts.
 * Each value is hashed together with its length, so that different values cannot form the same input.
 *
 * @param value the 32 bytes
 */
public record Digest(Bytes value) {
    /** The length of a digest in bytes. */
    public static final int LENGTH = 32;

    /**
     * Checks the length.
     *
     * @param value the 32 bytes
     * @throws IllegalArgumentException if the value does not have 32 bytes
     */
    public Digest {
        if (value.length() != LENGTH) {
            throw new IllegalArgumentException("A digest has " + LENGTH + " bytes, not " + value.length());
        }
    }
}
