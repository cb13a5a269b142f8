// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.value.key;

/**
 * A value of a payload as it is hashed: a tag, the length of its content, and the content. A form knows its length
 * before it is written, so that it can stream into a digest. {@code docs/internals/digest.md} specifies the encoding.
 */
sealed interface Form permits CanonicalValue, Structure {
    /** The number of bytes before the content. */
    int HEADER = 1 + Integer.BYTES;

    /** The order of an object's components. Each of a payload's two fingerprints has its own. */
    enum Layout {
        /** All components, in the order in which they were read. */
        POSITIONAL,
        /**
         * The components that are not null, sorted by name. This layout stays the same if a new version of the
         * application reorders components or adds an optional one. Nulls in lists and maps are data, and are included.
         */
        BY_NAME
    }

    char tag();

    /** Returns the number of bytes of the content. */
    int length(Layout layout);

    void writeContent(Layout layout, DigestEncoder out);

    /** Compares the encoded content with that of a form which has the same tag and length, as unsigned bytes. */
    int compareContent(Form other, Layout layout);

    default DigestEncoder writeTo(Layout layout, DigestEncoder out) {
        writeContent(layout, out.octet(tag()).number(length(layout)));
        return out;
    }

    /** Compares two forms as their encodings compare, without writing them. */
    @SuppressWarnings("ReferenceEquality") // The same form needs no comparison of its content.
    static int compare(Form one, Form other, Layout layout) {
        if (one.tag() != other.tag()) {
            return Character.compare(one.tag(), other.tag());
        }
        int byLength = Integer.compare(one.length(layout), other.length(layout));
        return byLength != 0 || one == other ? byLength : one.compareContent(other, layout);
    }
}
