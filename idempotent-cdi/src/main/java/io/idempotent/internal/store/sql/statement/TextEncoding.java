// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store.sql.statement;

import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.function.IntPredicate;
import java.util.function.IntUnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Fits strings into the character set of the tables, so that no call fails because of its key, tenant or operation
 * name.
 *
 * <p>A character that the tables cannot store is written as U+001A and four hexadecimal digits per UTF-16 unit. No
 * stored string contains that control character otherwise, so reading restores the original.
 *
 * @param stores tests whether the tables can store a code point
 * @param width returns how much of a column's length a code point takes
 * @param empty the value that is stored for the empty string
 */
public record TextEncoding(IntPredicate stores, IntUnaryOperator width, String empty) {
    private static final String ESCAPE = "\032";
    private static final Pattern ESCAPED = Pattern.compile(ESCAPE + "([0-9A-F]{4})?");
    private static final int HEX = 16;

    /** The encoding for tables that can store every character. It escapes nothing. */
    public static final TextEncoding UNICODE = storing(any -> true);

    /** Returns an encoding for tables that can store only the code points that the predicate accepts. */
    public static TextEncoding storing(IntPredicate stores) {
        return new TextEncoding(stores, Character::charCount, "");
    }

    /**
     * Returns an encoding for tables in the character set with this Java name. If Java does not know the character set,
     * everything but ASCII is escaped.
     */
    public static TextEncoding of(String charset) {
        Charset known = Charset.isSupported(charset) ? Charset.forName(charset) : StandardCharsets.US_ASCII;
        return storing(character -> character < 0x80 || known.newEncoder().canEncode(Character.toString(character)));
    }

    /** Returns a copy of this encoding for columns whose length is measured in UTF-8 bytes. */
    public TextEncoding countingBytes() {
        return new TextEncoding(
                stores, character -> Character.toString(character).getBytes(StandardCharsets.UTF_8).length, empty);
    }

    /** Returns a copy of this encoding that escapes every character outside ASCII. */
    public TextEncoding asciiOnly() {
        return new TextEncoding(character -> character < 0x80, width, empty);
    }

    /** Returns a copy of this encoding that escapes the empty string, for databases that would store it as NULL. */
    public TextEncoding escapingEmpty() {
        return new TextEncoding(stores, width, ESCAPE);
    }

    @SuppressWarnings("ReferenceEquality") // the components are functions, which can only be compared by identity
    public String encode(Text text) {
        if (this == UNICODE && text.value().length() <= text.length()) {
            return text.value();
        }
        StringBuilder stored = new StringBuilder();
        int left = text.length();
        for (int at = 0; at < text.value().length(); ) {
            int character = text.value().codePointAt(at);
            int end = at + Character.charCount(character);
            if (stores.test(character)) {
                left -= width.applyAsInt(character);
                stored.append(text.value(), at, left < 0 ? at : end);
            } else {
                String escaped = escapeCharacter(text.value().substring(at, end));
                left -= escaped.length();
                stored.append(left < 0 ? "" : escaped);
            }
            at = left < 0 ? text.value().length() : end;
        }
        return stored.isEmpty() ? empty : stored.toString();
    }

    private static String escapeCharacter(String character) {
        return character
                .chars()
                .mapToObj(unit -> ESCAPE + String.format(Locale.ROOT, "%04X", unit))
                .collect(Collectors.joining());
    }

    /** Restores the original string from a column's value, whichever encoding wrote it. */
    public static String decode(String stored) {
        return ESCAPED.matcher(stored)
                .replaceAll(found -> found.group(1) == null
                        ? ""
                        : Matcher.quoteReplacement(String.valueOf((char) Integer.parseInt(found.group(1), HEX))));
    }
}
