// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.value.key;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.ObjIntConsumer;

import io.idempotent.internal.support.types.NotThreadSafe;
import io.idempotent.internal.value.key.Form.Layout;
import io.idempotent.spi.Bytes;
import io.idempotent.spi.Digest;
import io.idempotent.spi.Fingerprint;
import org.jspecify.annotations.Nullable;

/**
 * Computes the digest that identifies a call's record, and the fingerprint of the call's payload. The encodings are
 * published with test vectors in {@code docs/internals/digest.md}. They are a stored format: a different encoding needs
 * a new version, and would no longer find any existing record.
 *
 * <p>An instance takes the bytes to be hashed. It writes values as frames, each of which begins with its length, so
 * that no content can be mistaken for a delimiter. Numbers have four bytes, in big-endian order.
 */
@NotThreadSafe
public final class DigestEncoder {
    private static final byte[] DIGEST_V1 = "idempotent/digest/1".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] FINGERPRINT_V1 = "idempotent/fingerprint/1".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] BY_NAME_V1 = "idempotent/by-name/1".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] CHILD_V1 = "idempotent/child/1".getBytes(StandardCharsets.US_ASCII);
    private static final int CHILD_KEY_LENGTH = 16;

    /** An idle MessageDigest for reuse: creating one costs more than using it. */
    private static final AtomicReference<MessageDigest> SPARE = new AtomicReference<>();

    private static final int FIRST_CAPACITY = 160;

    /** The size up to which the buffer of a hashing encoder grows. */
    private static final int CHUNK = 4096;

    private final @Nullable MessageDigest function;

    /** Takes the bytes whenever the buffer is full. Without it, the buffer grows. */
    private final @Nullable ObjIntConsumer<byte[]> sink;

    private byte[] content = new byte[FIRST_CAPACITY];
    private int length;

    private DigestEncoder(@Nullable MessageDigest function, @Nullable ObjIntConsumer<byte[]> sink) {
        this.function = function;
        this.sink = sink;
    }

    /** Returns an encoder that streams into a hash, and ends with {@link #sha256}. */
    static DigestEncoder hashing() {
        MessageDigest spare = SPARE.getAndSet(null);
        MessageDigest function = spare == null ? newFunction() : spare;
        return new DigestEncoder(function, (bytes, length) -> function.update(bytes, 0, length));
    }

    /** Returns an encoder that passes on its buffer and the number of its bytes, and ends with {@link #flush}. */
    static DigestEncoder streaming(ObjIntConsumer<byte[]> sink) {
        return new DigestEncoder(null, sink);
    }

    /** Returns an encoder that retains all bytes, and ends with {@link #toArray}. */
    static DigestEncoder collecting() {
        return new DigestEncoder(null, null);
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
        return new Digest(
                Bytes.of(hashing().key(tenant, principal, operation, parts).sha256()));
    }

    /**
     * Computes the fingerprint of a payload: the hash by which a retry is compared with the first call.
     *
     * @param parts the parts of the payload
     * @return the fingerprint, or {@link Fingerprint#NONE} if there are no parts
     */
    static Fingerprint fingerprint(List<? extends Form> parts) {
        return parts.isEmpty() ? Fingerprint.NONE : hashing().payload(parts).toFingerprint();
    }

    /**
     * Computes a payload's second fingerprint, which survives small changes to the payload's classes. The parts are
     * written like the components of an object, in the layout {@link Layout#BY_NAME}.
     *
     * @param parts the parts of the payload by their names
     * @return the fingerprint, or {@link Fingerprint#NONE} if there are no parts
     */
    static Fingerprint fingerprintByName(Map<String, ? extends Form> parts) {
        if (parts.isEmpty()) {
            return Fingerprint.NONE;
        }
        List<Map.Entry<String, ? extends Form>> present = new ArrayList<>(parts.entrySet());
        present.removeIf(part -> part.getValue().tag() == CanonicalValue.ABSENT.tag());
        present.sort((one, other) -> Utf8.compare(one.getKey(), other.getKey()));
        DigestEncoder out = hashing().raw(BY_NAME_V1).number(present.size());
        present.forEach(part -> part.getValue().writeTo(Layout.BY_NAME, out.text(part.getKey())));
        return out.toFingerprint();
    }

    /**
     * Derives a child key: an idempotency key that an idempotent call passes to another system.
     *
     * @param digest the digest of the idempotent call's record
     * @param name distinguishes several child keys of the same call
     * @return 32 hexadecimal digits
     */
    public static String childKey(Digest digest, String name) {
        return HexFormat.of().formatHex(hashing().child(digest, name).sha256(), 0, CHILD_KEY_LENGTH);
    }

    // The following methods append bytes to the encoding.

    DigestEncoder key(
            Optional<String> tenant, Optional<String> principal, String operation, List<CanonicalValue> parts) {
        return raw(DIGEST_V1)
                .optional(tenant)
                .optional(principal)
                .text(operation)
                .parts(parts);
    }

    DigestEncoder payload(List<? extends Form> parts) {
        return raw(FINGERPRINT_V1).parts(parts);
    }

    DigestEncoder child(Digest digest, String name) {
        return raw(CHILD_V1).raw(digest.value().toArray()).text(name);
    }

    private DigestEncoder parts(List<? extends Form> parts) {
        number(parts.size());
        for (Form part : parts) {
            part.writeTo(Layout.POSITIONAL, this);
        }
        return this;
    }

    DigestEncoder octet(int value) {
        makeRoom(1);
        content[length++] = (byte) value;
        return this;
    }

    DigestEncoder number(int value) {
        makeRoom(Integer.BYTES);
        for (int shift = 24; shift >= 0; shift -= 8) {
            content[length++] = (byte) (value >>> shift);
        }
        return this;
    }

    DigestEncoder raw(byte[] bytes) {
        return raw(ByteBuffer.wrap(bytes));
    }

    /** Appends all bytes of a buffer whose position is 0, and does not move that position. */
    DigestEncoder raw(ByteBuffer bytes) {
        for (int from = 0; from < bytes.limit(); from += CHUNK) {
            int count = Math.min(CHUNK, bytes.limit() - from);
            makeRoom(count);
            bytes.get(from, content, length, count);
            length += count;
        }
        return this;
    }

    /** Appends a string in UTF-8, preceded by its length in bytes. */
    DigestEncoder text(String text) {
        int bytes = Math.toIntExact(Utf8.length(text));
        return number(bytes).utf8(text, bytes);
    }

    /** Appends a string that has the given number of bytes in UTF-8. */
    DigestEncoder utf8(String text, int bytes) {
        if (bytes == text.length()) {
            return ascii(text);
        }
        int index = 0;
        while (index < text.length()) {
            int point = text.codePointAt(index);
            index += Character.charCount(point);
            if (point < 0x80) {
                octet(point);
            } else {
                writeMultiByte(point);
            }
        }
        return this;
    }

    private DigestEncoder ascii(String text) {
        for (int from = 0; from < text.length(); from += CHUNK) {
            int count = Math.min(CHUNK, text.length() - from);
            makeRoom(count);
            for (int index = 0; index < count; index++) {
                content[length + index] = (byte) text.charAt(from + index);
            }
            length += count;
        }
        return this;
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

    private void makeRoom(int more) {
        if (length + more <= content.length) {
            return;
        }
        if (sink != null && length + more > CHUNK) {
            flush();
        }
        if (length + more > content.length) {
            content = Arrays.copyOf(content, Math.max(length + more, 2 * content.length));
        }
    }

    void flush() {
        Objects.requireNonNull(sink).accept(content, length);
        length = 0;
    }

    /** Returns the bytes of a {@linkplain #collecting collecting} encoder. */
    byte[] toArray() {
        return Arrays.copyOf(content, length);
    }

    /** Returns the hash of a {@linkplain #hashing hashing} encoder, which must not be used again. */
    byte[] sha256() {
        flush();
        byte[] hash = Objects.requireNonNull(function).digest();
        SPARE.lazySet(function);
        return hash;
    }

    private Fingerprint toFingerprint() {
        return new Fingerprint(Bytes.of(Arrays.copyOf(sha256(), Fingerprint.LENGTH)));
    }

    private static MessageDigest newFunction() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("Every Java platform has SHA-256", e);
        }
    }
}
