// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.key;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

import io.idempotent.internal.types.UnusableValueException;
import org.jspecify.annotations.Nullable;

/**
 * One value of a key or payload in its canonical form: a tag and bytes, the same in every process, zone and locale.
 * Values that mean the same have one form (99.9 and 99.90, one instant in two zones), other values never do. Text is
 * taken as it is: neither trimmed nor folded. {@code docs/internals/digest.md} lists the forms.
 *
 * <p>Immutable; compared by tag and content. Its text form shows no value.
 */
public final class CanonicalValue {
    /** Null in a payload, and an optional part of a key that is absent. */
    static final CanonicalValue ABSENT = new CanonicalValue('0', "");

    /** The length of the longest id, in characters. A longer value is a body. */
    static final int MAX_LENGTH = 255;

    static final String NO_TEXT = "is binary, and cannot be compared as text: remove that option";

    private static final Pattern PLACEHOLDER = Pattern.compile("(?i)null|undefined|0{8}(?:-?0{4}){3}-?0{12}");

    private final char tag;
    private final String text;
    private final byte @Nullable [] bytes;

    /** A value whose content is a string. */
    CanonicalValue(char tag, String text) {
        this(tag, text, null);
    }

    /** A value whose content is bytes, or other values. */
    CanonicalValue(char tag, byte[] bytes) {
        this(tag, "", bytes);
    }

    private CanonicalValue(char tag, String text, byte @Nullable [] bytes) {
        this.tag = tag;
        this.text = text;
        this.bytes = bytes;
    }

    /**
     * A string.
     *
     * @param text any text, also an empty one
     * @return its canonical form
     */
    public static CanonicalValue text(String text) {
        return new CanonicalValue('T', text);
    }

    /**
     * The constant of an enum whose name this text is.
     *
     * @return the constant; this value itself if it is no string, or none that can be such a name
     */
    public CanonicalValue asConstant() {
        return tag == 'T' && text.matches("\\p{javaJavaIdentifierStart}\\p{javaJavaIdentifierPart}*")
                ? new CanonicalValue('E', text)
                : this;
    }

    /**
     * A single value, as a key is made of.
     *
     * @param value a value
     * @return its canonical form; empty for what names nothing: null, an empty Optional, a blank text
     * @throws UnusableValueException if it has none
     */
    static Optional<CanonicalValue> ofKey(@Nullable Object value) {
        Object bare = CanonicalForms.bare(value);
        return bare == null
                ? Optional.empty()
                : Optional.of(CanonicalForms.single(bare)).filter(form -> !form.isBlank());
    }

    /** The string with the canonical text of this value, which is not {@linkplain #isBinary binary}. */
    CanonicalValue asText() {
        return text(text);
    }

    char tag() {
        return tag;
    }

    boolean isBinary() {
        return bytes != null;
    }

    /** Whether it is what a primitive field holds that was never set. */
    boolean isDefault() {
        return switch (tag) {
            case 'N' -> text.equals("0");
            case 'B' -> text.equals("false");
            case 'T' -> text.equals("\0");
            default -> false;
        };
    }

    /** Whether it is what senders make of a missing id. */
    boolean isPlaceholder() {
        return (tag == 'T' || tag == 'U') && PLACEHOLDER.matcher(text).matches();
    }

    /**
     * A value of any shape, as a payload is made of: single values, null, and objects, collections, arrays and maps of them.
     *
     * @param value a value
     * @return its canonical form
     * @throws UnusableValueException if it has none
     */
    static CanonicalValue ofPayload(@Nullable Object value) {
        return PayloadForms.of(value, "", new ArrayList<>()).byName();
    }

    /** The value for display: bytes in hexadecimal, nothing for structures. It must not appear in a message. */
    String text() {
        return tag == 'X' && bytes != null ? HexFormat.of().formatHex(bytes) : text;
    }

    boolean isBody() {
        return bytes == null ? text.length() > MAX_LENGTH : bytes.length > MAX_LENGTH / 2;
    }

    /** The value as the key text of a record shows it: a body by its hash, so that no payload is stored there. */
    String shown() {
        return isBody()
                ? "sha256:"
                        + HexFormat.of()
                                .formatHex(new DigestEncoder().raw(content()).sha256())
                : text();
    }

    private byte[] content() {
        return bytes == null ? text.getBytes(StandardCharsets.UTF_8) : bytes;
    }

    private boolean isBlank() {
        return bytes == null ? text.isBlank() : bytes.length == 0;
    }

    DigestEncoder writeTo(DigestEncoder encoder) {
        encoder.octet(tag);
        return bytes == null ? encoder.text(text) : encoder.frame(bytes);
    }

    static DigestEncoder write(List<CanonicalValue> values, DigestEncoder encoder) {
        encoder.number(values.size());
        for (CanonicalValue value : values) {
            value.writeTo(encoder);
        }
        return encoder;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof CanonicalValue value
                && tag == value.tag
                && text.equals(value.text)
                && Arrays.equals(bytes, value.bytes);
    }

    @Override
    public int hashCode() {
        return 31 * (31 * tag + text.hashCode()) + Arrays.hashCode(bytes);
    }

    @Override
    public String toString() {
        return "CanonicalValue[" + tag + "]";
    }
}
