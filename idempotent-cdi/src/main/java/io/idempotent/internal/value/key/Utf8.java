// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.value.key;

/**
 * Measures and compares strings as {@link DigestEncoder} writes them, without encoding them. An unpaired surrogate
 * counts like any other character of its range.
 */
final class Utf8 {
    private Utf8() {}

    static long length(String text) {
        long length = text.length();
        for (int index = 0; index < text.length(); index++) {
            char next = text.charAt(index);
            if (next >= 0x80) {
                length += next < 0x800 ? 1 : 2;
                // The two characters of a pair have four bytes together.
                index += Character.charCount(text.codePointAt(index)) - 1;
            }
        }
        return length;
    }

    /** Compares the encodings as unsigned bytes, which gives the order of the code points. */
    static int compare(String one, String other) {
        int index = 0;
        while (index < one.length() && index < other.length()) {
            int point = one.codePointAt(index);
            if (point != other.codePointAt(index)) {
                return Integer.compare(point, other.codePointAt(index));
            }
            index += Character.charCount(point);
        }
        return Integer.compare(one.length(), other.length());
    }

    /** Compares the encodings together with the lengths that precede them. */
    static int compareFrames(String one, String other) {
        int byLength = Long.compare(length(one), length(other));
        return byLength == 0 ? compare(one, other) : byLength;
    }
}
