// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.value.outcome;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;

import io.idempotent.spi.Bytes;
import io.idempotent.spi.Digest;
import io.idempotent.spi.Fingerprint;

/**
 * A secret that only the holder of a header key or token can compute. It encrypts the outcome of the key's record, and
 * turns its fingerprints into <em>keyed</em> ones, against which nobody can test a guess without the key.
 * {@code docs/internals/digest.md} defines the hashes.
 */
public final class KeySecret {
    /** Begins each keyed fingerprint, so that a store can keep its record from nodes that cannot compare it. */
    private static final byte[] KEYED = {(byte) 0xc1, 'K', 'E', 'Y'};

    private static final int SEARCH_HASH = 12;

    private final byte[] value;

    public KeySecret(Digest record, String key) {
        this.value = hash("idempotent/secret/1", record.value().toArray(), key.getBytes(StandardCharsets.UTF_8));
    }

    /** Returns a hash by which an operator who has a key finds its records. It reveals nothing of their secrets. */
    public static String searchHash(String key) {
        byte[] hash = hash("idempotent/search/1", new byte[0], key.getBytes(StandardCharsets.UTF_8));
        return HexFormat.of().formatHex(hash, 0, SEARCH_HASH);
    }

    /** Returns true for each keyed fingerprint, and for one in four billion others. */
    public static boolean isKeyed(Fingerprint fingerprint) {
        return Arrays.equals(fingerprint.value().toArray(0, KEYED.length), KEYED);
    }

    public Fingerprint keyed(Fingerprint plain) {
        byte[] hash = hash("idempotent/keyed/1", value, plain.value().toArray());
        return new Fingerprint(Bytes.of(ByteBuffer.allocate(Fingerprint.LENGTH)
                .put(KEYED)
                .put(hash, 0, Fingerprint.LENGTH - KEYED.length)
                .array()));
    }

    Bytes value() {
        return Bytes.of(value);
    }

    private static byte[] hash(String purpose, byte[] prefix, byte[] content) {
        return Sha256.of(purpose.getBytes(StandardCharsets.US_ASCII), prefix, content);
    }
}
