// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.key;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

import io.idempotent.spi.Bytes;
import io.idempotent.spi.Fingerprint;

/**
 * Computes a second fingerprint of a payload, which survives small changes to the payload's classes. It sorts the
 * components of each Java record by name, and omits the null ones. So it stays the same if a new version of the
 * application reorders components or adds an optional one. Nulls in lists and maps are data, and are included.
 *
 * <p>The fingerprint is computed from the canonical form, so that the payload is read only once. The encoding is a
 * stored format; see {@code docs/internals/digest.md}.
 */
final class FingerprintByName {
    private static final byte[] VERSION = "idempotent/by-name/1".getBytes(StandardCharsets.US_ASCII);

    private FingerprintByName() {}

    /**
     * Computes a payload's second fingerprint. It does not depend on the order of a Java record's components, and it
     * omits the components that are null.
     *
     * @param parts the parts of the payload by their names
     * @return the fingerprint, or {@link Fingerprint#NONE} if there are no parts
     */
    static Fingerprint of(Map<String, CanonicalValue> parts) {
        return parts.isEmpty()
                ? Fingerprint.NONE
                : new Fingerprint(Bytes.of(Arrays.copyOf(encoded(parts).sha256(), Fingerprint.LENGTH)));
    }

    /**
     * Returns the bytes to be hashed. Like the components of a record, the parts of the payload are sorted by name, and
     * null parts are omitted.
     */
    static DigestEncoder encoded(Map<String, CanonicalValue> parts) {
        DigestEncoder components = new DigestEncoder().number(parts.size());
        parts.forEach((name, value) -> value.writeTo(components.text(name)));
        return new DigestEncoder().raw(VERSION).raw(components(ByteBuffer.wrap(components.toArray())));
    }

    /**
     * Reads one encoded value from the buffer and encodes it again, with the components of all nested records sorted by
     * name and their nulls omitted.
     */
    private static byte[] value(ByteBuffer form) {
        byte tag = form.get();
        byte[] content = frame(form);
        byte[] normalized = switch (tag) {
            case 'O' -> components(ByteBuffer.wrap(content));
            case 'S' -> elements(ByteBuffer.wrap(content));
            case 's', 'k' -> unordered(ByteBuffer.wrap(content));
            case 'K' -> entries(ByteBuffer.wrap(content));
            default -> content;
        };
        return new DigestEncoder().octet(tag).frame(normalized).toArray();
    }

    private static byte[] components(ByteBuffer form) {
        SortedMap<byte[], byte[]> present = new TreeMap<>(Arrays::compareUnsigned);
        for (int left = form.getInt(); left > 0; left--) {
            byte[] name = frame(form);
            byte[] value = value(form);
            if (value[0] != '0') {
                present.put(name, value);
            }
        }
        DigestEncoder encoder = new DigestEncoder().number(present.size());
        present.forEach((name, value) -> encoder.frame(name).raw(value));
        return encoder.toArray();
    }

    private static byte[] elements(ByteBuffer form) {
        int count = form.getInt();
        DigestEncoder encoder = new DigestEncoder().number(count);
        for (int i = 0; i < count; i++) {
            encoder.raw(value(form));
        }
        return encoder.toArray();
    }

    private static byte[] unordered(ByteBuffer form) {
        List<byte[]> elements = new ArrayList<>();
        for (int left = form.getInt(); left > 0; left--) {
            elements.add(value(form));
        }
        return PayloadForms.sorted(elements);
    }

    private static byte[] entries(ByteBuffer form) {
        int count = form.getInt();
        DigestEncoder encoder = new DigestEncoder().number(count);
        for (int i = 0; i < count; i++) {
            encoder.frame(frame(form)).raw(value(form));
        }
        return encoder.toArray();
    }

    private static byte[] frame(ByteBuffer form) {
        byte[] content = new byte[form.getInt()];
        form.get(content);
        return content;
    }
}
