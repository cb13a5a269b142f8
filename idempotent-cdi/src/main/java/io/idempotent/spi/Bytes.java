// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.spi;

import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Objects;

/** An immutable sequence of bytes that is compared by content. Its {@code toString()} shows the length only. */
public final class Bytes {
    private static final Bytes EMPTY = new Bytes(new byte[0]);

    private final byte[] content;

    /**
     * Caches the hash code, because one call looks up its digest about a dozen times. The field needs no lock: as in
     * {@code String}, a race only computes the same value twice.
     */
    private int hash;

    private Bytes(byte[] content) {
        this.content = content;
    }

    /**
     * Creates a sequence from a copy of an array.
     *
     * @param content the bytes
     * @return the sequence
     */
    public static Bytes of(byte[] content) {
        return content.length == 0 ? EMPTY : new Bytes(content.clone());
    }

    /**
     * Creates a sequence by concatenating two arrays.
     *
     * @param first the first bytes
     * @param second the bytes after them
     * @return the sequence
     */
    public static Bytes joined(byte[] first, byte[] second) {
        byte[] both = Arrays.copyOf(first, first.length + second.length);
        System.arraycopy(second, 0, both, first.length, second.length);
        return both.length == 0 ? EMPTY : new Bytes(both);
    }

    /**
     * Returns the sequence of length zero.
     *
     * @return the empty sequence
     */
    public static Bytes empty() {
        return EMPTY;
    }

    /**
     * Returns the number of bytes.
     *
     * @return the length
     */
    public int length() {
        return content.length;
    }

    /**
     * Returns a copy of the bytes.
     *
     * @return a new array
     */
    public byte[] toArray() {
        return content.clone();
    }

    /**
     * Returns a copy of a range of the bytes.
     *
     * @param from the index of the first byte, from 0
     * @param to the index after the last byte, from {@code from} to {@link #length()}
     * @return a new array
     * @throws IndexOutOfBoundsException if the range is out of bounds
     */
    public byte[] toArray(int from, int to) {
        Objects.checkFromToIndex(from, to, content.length);
        return Arrays.copyOfRange(content, from, to);
    }

    /**
     * Returns the byte at an index.
     *
     * @param index the index, from 0 to {@link #length()} minus 1
     * @return the byte
     * @throws IndexOutOfBoundsException if the index is out of bounds
     */
    public byte byteAt(int index) {
        return content[index];
    }

    /**
     * Copies all bytes to a buffer's position, and advances the position.
     *
     * @param target the buffer
     * @return the same buffer
     * @throws java.nio.BufferOverflowException if the buffer has too little room; nothing is copied then
     */
    public ByteBuffer appendTo(ByteBuffer target) {
        return target.put(content);
    }

    /**
     * Returns the bytes in lower-case hexadecimal.
     *
     * @return two characters per byte
     */
    public String hex() {
        return HexFormat.of().formatHex(content);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Bytes bytes && MessageDigest.isEqual(content, bytes.content);
    }

    @Override
    public int hashCode() {
        int known = hash;
        if (known == 0) {
            known = Arrays.hashCode(content);
            hash = known;
        }
        return known;
    }

    @Override
    public String toString() {
        return content.length + " bytes";
    }
}
