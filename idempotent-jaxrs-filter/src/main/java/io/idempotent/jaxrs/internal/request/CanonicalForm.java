// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.internal.request;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.List;

/**
 * Decides how much of a body's canonical string is written out. The <em>whole</em> form has every value. The
 * <em>condensed</em> form replaces each long part with its hash as soon as that part is complete, so that a body of any
 * size is read in bounded memory, and an enclosing object copies only the hash. Both forms are stored formats; see
 * {@code docs/internals/digest.md}.
 *
 * @param longestValue the most characters that the value of a JSON member or a form field has without being hashed
 * @param longestSequence the same for the elements of an array, or the pieces of a string, that have been read so far.
 *     It is also the length of such a piece
 * @param mostHeld the most characters that a parser may hold. A body that needs more has no canonical string
 */
record CanonicalForm(int longestValue, int longestSequence, int mostHeld) {
    static final CanonicalForm CONDENSED = new CanonicalForm(64, 4096, 4 * 1024 * 1024);

    /** The whole form of a text that is in memory anyway. */
    static final CanonicalForm WHOLE = wholeUpTo(Integer.MAX_VALUE);

    private static final int HASHED_AT_ONCE = 8 * 1024;

    static CanonicalForm wholeUpTo(int characters) {
        return new CanonicalForm(Integer.MAX_VALUE, characters, characters);
    }

    /** Condenses the value that reaches from {@code start} to the end of the canonical string, if it is long. */
    void condenseValue(StringBuilder canonical, int start) {
        condenseAbove(longestValue, canonical, start);
    }

    /** Condenses the sequence that reaches from {@code start} to the end of the canonical string, if it is long. */
    void condenseSequence(StringBuilder canonical, int start) {
        condenseAbove(longestSequence, canonical, start);
    }

    /** No value begins with {@code #}, and each hash has the same length, so a hash cannot be taken for a value. */
    private static void condenseAbove(int longest, StringBuilder canonical, int start) {
        if (canonical.length() - start > longest) {
            replaceWithHash(canonical, start, List.of());
        }
    }

    /** Replaces the end of the canonical string with the hash that it would have if the pieces were appended. */
    static void replaceWithHash(StringBuilder canonical, int start, List<String> pieces) {
        MessageDigest digest = RequestFingerprint.sha256();
        update(digest, canonical.substring(start));
        pieces.forEach(piece -> update(digest, piece));
        canonical.setLength(start);
        canonical.append('#').append(new String(digest.digest(), StandardCharsets.ISO_8859_1));
    }

    static byte[] hash(String canonical) {
        MessageDigest digest = RequestFingerprint.sha256();
        update(digest, canonical);
        return digest.digest();
    }

    /**
     * Hashes the string's UTF-16 code units directly. Encoding it in a charset would replace all unmappable characters
     * with the same byte, so different strings could get the same hash.
     */
    private static void update(MessageDigest digest, String canonical) {
        char[] piece = new char[Math.min(canonical.length(), HASHED_AT_ONCE)];
        ByteBuffer bytes = ByteBuffer.allocate(piece.length * Character.BYTES);
        for (int from = 0; from < canonical.length(); from += piece.length) {
            int count = Math.min(piece.length, canonical.length() - from);
            // A buffer copies an array in bulk, but a string character by character.
            canonical.getChars(from, from + count, piece, 0);
            bytes.asCharBuffer().put(piece, 0, count);
            digest.update(bytes.array(), 0, count * Character.BYTES);
        }
    }
}
