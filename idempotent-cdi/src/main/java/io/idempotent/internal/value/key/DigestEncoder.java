// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.value.key;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;

import io.idempotent.internal.support.types.NotThreadSafe;
import io.idempotent.spi.Bytes;
import io.idempotent.spi.Digest;
import io.idempotent.spi.Fingerprint;

/**
 * Computes the digest that identifies a call's record, and the fingerprint of the call's payload. The encodings are
 * published with test vectors in {@code docs/internals/digest.md}. They are a stored format: a different encoding needs
 * a new version, and would no longer find any existing record.
 *
 * <p>An instance collects the bytes to be hashed. It writes values as frames, each of which begins with its length, so
 * that no content can be mistaken for a delimiter. Numbers have four bytes, in big-endian order.
 */
@NotThreadSafe
public final class DigestEncoder {
    private static final byte[] DIGEST_V1 = "idempotent/digest/1".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] FINGERPRINT_V1 = "idempotent/fingerprint/1".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] CHILD_V1 = "idempotent/child/1".getBytes(StandardCharsets.US_ASCII);
    private static final int CHILD_KEY_LENGTH = 16;

    /** An idle MessageDigest for reuse: creating one costs more than using it. */
    private static final AtomicReference<MessageDigest> SPARE = new AtomicReference<>();

    /** The room that an encoder starts with, and that it adds behind a long value for the short ones that follow. */
    private static final int ROOM = 160;

    private byte[] content;
    private int length;

    /** Creates an empty encoder. */
    DigestEncoder() {
        this(ROOM);
    }

    /** Creates an empty encoder that takes the given number of bytes before it has to grow. */
    DigestEncoder(int capacity) {
        this.content = new byte[capacity];
    }

    /**
     * Computes the digest that identifies the record of a call.
     *
     * @param tenant the tenant, if the application has tenants
     * @param principal the caller, if the key belongs to a caller
     * @param operation the operation's name; empty if one key serves all operations
     * @param parts the parts of the key
     * @return the digest
     */
    public static Digest digest(
            Optional<String> tenant, Optional<String> principal, String operation, List<CanonicalValue> parts) {
        return new Digest(Bytes.of(encoded(tenant, principal, operation, parts).sha256()));
    }

    static DigestEncoder encoded(
            Optional<String> tenant, Optional<String> principal, String operation, List<CanonicalValue> parts) {
        return CanonicalValue.write(
                parts,
                new DigestEncoder()
                        .raw(DIGEST_V1)
                        .optional(tenant)
                        .optional(principal)
                        .text(operation));
    }

    /**
     * Computes the fingerprint of a payload: the hash by which a retry is compared with the first call.
     *
     * @param parts the parts of the payload
     * @return the fingerprint, or {@link Fingerprint#NONE} if there are no parts
     */
    static Fingerprint fingerprint(List<CanonicalValue> parts) {
        return parts.isEmpty()
                ? Fingerprint.NONE
                : new Fingerprint(Bytes.of(Arrays.copyOf(encoded(parts).sha256(), Fingerprint.LENGTH)));
    }

    static DigestEncoder encoded(List<CanonicalValue> payload) {
        return CanonicalValue.write(payload, new DigestEncoder().raw(FINGERPRINT_V1));
    }

    /**
     * Derives a child key: an idempotency key that an idempotent call passes to another system.
     *
     * @param digest the digest of the idempotent call's record
     * @param name distinguishes several child keys of the same call
     * @return 32 hexadecimal digits
     */
    public static String childKey(Digest digest, String name) {
        return HexFormat.of().formatHex(encoded(digest, name).sha256(), 0, CHILD_KEY_LENGTH);
    }

    static DigestEncoder encoded(Digest digest, String childName) {
        return new DigestEncoder().raw(CHILD_V1).raw(digest.value().toArray()).text(childName);
    }

    // The following methods append bytes to the encoding.

    DigestEncoder octet(int value) {
        ensureCapacity(1);
        content[length++] = (byte) value;
        return this;
    }

    DigestEncoder number(int value) {
        return octet(value >>> 24).octet(value >>> 16).octet(value >>> 8).octet(value);
    }

    DigestEncoder raw(byte[] bytes) {
        return raw(bytes, 0, bytes.length);
    }

    DigestEncoder raw(byte[] bytes, int from, int to) {
        ensureCapacity(to - from);
        System.arraycopy(bytes, from, content, length, to - from);
        length += to - from;
        return this;
    }

    /** Begins a frame whose length is not known yet, and returns the position that {@link #endFrame} needs. */
    int beginFrame() {
        int start = length;
        number(0);
        return start;
    }

    /** Writes the length of everything that was appended since {@link #beginFrame} returned {@code start}. */
    DigestEncoder endFrame(int start) {
        int end = length;
        length = start;
        number(end - start - Integer.BYTES);
        length = end;
        return this;
    }

    DigestEncoder frame(byte[] bytes) {
        return number(bytes.length).raw(bytes);
    }

    /** Appends a string in UTF-8, preceded by its length in bytes. */
    DigestEncoder text(String text) {
        int start = beginFrame();
        int index = writeAscii(text);
        while (index < text.length()) {
            int point = text.codePointAt(index);
            index += Character.charCount(point);
            if (point < 0x80) {
                octet(point);
            } else {
                writeMultiByte(point);
            }
        }
        return endFrame(start);
    }

    /**
     * Appends the leading ASCII characters of a string, as a fast path. Returns the index of the first non-ASCII
     * character, or the string's length if there is none.
     */
    private int writeAscii(String text) {
        ensureCapacity(text.length());
        int index = 0;
        while (index < text.length() && text.charAt(index) < 0x80) {
            content[length + index] = (byte) text.charAt(index);
            index++;
        }
        length += index;
        return index;
    }

    /**
     * Appends a non-ASCII code point in UTF-8. An unpaired surrogate is written as three bytes, like any other
     * character of its range. The JDK's encoder would replace it with a question mark, so different strings would
     * collide.
     */
    private void writeMultiByte(int point) {
        if (point < 0x800) {
            octet(0xC0 | (point >>> 6));
        } else if (point < 0x10000) {
            octet(0xE0 | (point >>> 12)).octet(continuation(point >>> 6));
        } else {
            octet(0xF0 | (point >>> 18)).octet(continuation(point >>> 12)).octet(continuation(point >>> 6));
        }
        octet(continuation(point));
    }

    private static int continuation(int bits) {
        return 0x80 | (bits & 0x3F);
    }

    /**
     * Appends an optional string. A leading byte marks whether the string is present, so that an absent string differs
     * from every string, even the empty one.
     */
    DigestEncoder optional(Optional<String> text) {
        return text.isPresent() ? octet(1).text(text.get()) : octet(0);
    }

    private void ensureCapacity(int more) {
        int needed = Math.addExact(length, more);
        if (needed > content.length) {
            content = Arrays.copyOf(content, Math.max(Math.addExact(needed, ROOM), 2 * content.length));
        }
    }

    byte[] toArray() {
        return Arrays.copyOf(content, length);
    }

    /** Returns the SHA-256 hash of the bytes that were appended so far. */
    byte[] sha256() {
        MessageDigest spare = SPARE.getAndSet(null);
        MessageDigest function = spare == null ? newFunction() : spare;
        function.update(content, 0, length);
        byte[] hash = function.digest();
        SPARE.lazySet(function);
        return hash;
    }

    private static MessageDigest newFunction() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("Every Java platform has SHA-256", e);
        }
    }
}
