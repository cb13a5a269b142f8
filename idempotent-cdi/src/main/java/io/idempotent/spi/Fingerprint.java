// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.spi;

/**
 * A hash of a call's payload or HTTP request, which detects that a key is reused for a different call. It consists of
 * the first 16 bytes of a SHA-256 hash, or is {@link #NONE} if nothing is compared. Two calls match if their
 * fingerprints are equal.
 *
 * @param value the 16 bytes
 */
public record Fingerprint(Bytes value) {
    /** The length of a fingerprint in bytes. */
    public static final int LENGTH = 16;

    /** The fingerprint of an operation that compares nothing. */
    public static final Fingerprint NONE = new Fingerprint(Bytes.of(new byte[LENGTH]));

    /**
     * Checks the length.
     *
     * @param value the 16 bytes
     * @throws IllegalArgumentException if the value does not have 16 bytes
     */
    public Fingerprint {
        if (value.length() != LENGTH) {
            throw new IllegalArgumentException("A fingerprint has " + LENGTH + " bytes, not " + value.length());
        }
    }
}
