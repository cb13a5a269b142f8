// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.value.key;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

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

    private final byte[] form;
    private final ByteBuffer numbers;

    private FingerprintByName(byte[] form) {
        this.form = form;
        this.numbers = ByteBuffer.wrap(form);
    }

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
        byte[] form = components.toArray();
        DigestEncoder out = new DigestEncoder(VERSION.length + form.length).raw(VERSION);
        new FingerprintByName(form).writeComponents(0, out);
        return out;
    }

    // The following methods copy the part of the canonical form that begins at the index "at" to "out", with the
    // components of all nested records sorted by name and their nulls omitted.

    /** Copies a value, which is a tag and a frame. */
    private void writeValue(int at, DigestEncoder out) {
        int content = at + 1 + Integer.BYTES;
        int frame = out.octet(form[at]).beginFrame();
        switch (form[at]) {
            case 'O' -> writeComponents(content, out);
            case 'S' -> writeElements(content, out);
            case 's', 'k' -> writeUnordered(content, out);
            case 'K' -> writeEntries(content, out);
            default -> out.raw(form, content, endOfValue(at));
        }
        out.endFrame(frame);
    }

    private void writeComponents(int at, DigestEncoder out) {
        List<Integer> present = new ArrayList<>();
        int name = at + Integer.BYTES;
        for (int left = numbers.getInt(at); left > 0; left--) {
            int value = endOfFrame(name);
            if (form[value] != CanonicalValue.ABSENT.tag()) {
                present.add(name);
            }
            name = endOfValue(value);
        }
        present.sort(this::compareFrames);
        out.number(present.size());
        present.forEach(component -> writeEntry(component, out));
    }

    private void writeElements(int at, DigestEncoder out) {
        int count = numbers.getInt(at);
        out.number(count);
        for (int next = at + Integer.BYTES; count > 0; count--, next = endOfValue(next)) {
            writeValue(next, out);
        }
    }

    private void writeUnordered(int at, DigestEncoder out) {
        List<byte[]> elements = new ArrayList<>();
        for (int next = at + Integer.BYTES; elements.size() < numbers.getInt(at); next = endOfValue(next)) {
            DigestEncoder element = new DigestEncoder(endOfValue(next) - next);
            writeValue(next, element);
            elements.add(element.toArray());
        }
        out.raw(PayloadForms.sorted(elements));
    }

    private void writeEntries(int at, DigestEncoder out) {
        int count = numbers.getInt(at);
        out.number(count);
        for (int next = at + Integer.BYTES; count > 0; count--, next = endOfValue(endOfFrame(next))) {
            writeEntry(next, out);
        }
    }

    /** Copies a name, which is a frame, and the value after it. */
    private void writeEntry(int at, DigestEncoder out) {
        writeValue(endOfFrame(at), out.raw(form, at, endOfFrame(at)));
    }

    private int compareFrames(int one, int other) {
        return Arrays.compareUnsigned(
                form, one + Integer.BYTES, endOfFrame(one), form, other + Integer.BYTES, endOfFrame(other));
    }

    private int endOfFrame(int at) {
        return at + Integer.BYTES + numbers.getInt(at);
    }

    private int endOfValue(int at) {
        return endOfFrame(at + 1);
    }
}
