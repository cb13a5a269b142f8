// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.internal.released;

import java.util.List;
import java.util.Random;
import java.util.StringJoiner;

/** Generates what clients send: valid texts with rare spellings, and damaged ones. One seed gives one sequence. */
record RequestTexts(Random random) {
    /** The lengths 9 and 10 are there because the canonical form sorts members by the digits of a name's length. */
    private static final List<String> NAMES = List.of(
            "", "a", "b", "c", "\\u0061", "ab", "a.b", "é", "\\ud83d", "😀", "1:a", "nine-long", "ten-longer", "\\\"");

    private static final List<String> CHARACTERS = List.of(
            "a", "Z", "0", " ", ":", "{", "é", "€", "😀", "\u007f", "\\n", "\\/", "\\\\", "\\\"", "\\u00e9", "\\uD83D");

    private static final List<String> DAMAGE = List.of(
            "", "\0", "\t", "\u00a0", "\ufeff", "\"", "\\", "\\x", "\\u12", "\\u００４１", ",", ":", "[", "]", "{", "}",
            "-", "+", ".", "e", "0", "٣", "tru", "null");

    private static final List<String> URL_PIECES = List.of(
            "/",
            "/",
            ";",
            "=",
            "=",
            ",",
            "&",
            "&",
            "+",
            "a",
            "b",
            "SO-7",
            "é",
            "%2F",
            "%2b",
            "%20",
            "%C3%A9",
            "%E9",
            "%",
            "%z1",
            "%EF%BF%BD",
            "1:",
            "\n");

    private static final List<String> KEY_PIECES =
            List.of("\"", "\"", "k", "8e03978e", "\\\\", "\\\"", "\\", " ", "\t", ",", ";a=1", ";", "é", "$1");

    <T> T anyOf(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    /** Returns a JSON text. One in three is damaged, and a few are nested about as deeply as is allowed. */
    String json() {
        String text = value(0);
        if (random.nextInt(50) == 0) {
            int depth = 95 + random.nextInt(8);
            text = "[".repeat(depth) + text + "]".repeat(depth);
        }
        return random.nextInt(3) == 0 ? damaged(text) : text;
    }

    /** Returns a path, a query or a form. */
    String urlEncoded() {
        return sequenceOf(URL_PIECES, 9);
    }

    String keyHeader() {
        String content = sequenceOf(KEY_PIECES, 4);
        return random.nextBoolean() ? content : '"' + content + '"';
    }

    private String value(int depth) {
        String value = switch (random.nextInt(depth < 4 ? 8 : 4)) {
            case 0, 1 -> number();
            case 2 -> '"' + sequenceOf(CHARACTERS, 14) + '"';
            case 3 -> anyOf(List.of("true", "false", "null"));
            case 4 -> array(depth);
            default -> object(depth);
        };
        return whitespace() + value + whitespace();
    }

    private String array(int depth) {
        StringJoiner elements = new StringJoiner(",", "[" + whitespace(), "]");
        for (int left = random.nextInt(4); left > 0; left--) {
            elements.add(value(depth + 1));
        }
        return elements.toString();
    }

    private String object(int depth) {
        StringJoiner members = new StringJoiner(",", "{" + whitespace(), "}");
        for (int left = random.nextInt(4); left > 0; left--) {
            members.add(whitespace() + '"' + anyOf(NAMES) + '"' + whitespace() + ':' + value(depth + 1));
        }
        return members.toString();
    }

    private String number() {
        String sign = anyOf(List.of("", "", "-"));
        String integer = random.nextInt(3) == 0 ? "0" : (1 + random.nextInt(9)) + digits(4);
        String fraction = random.nextBoolean() ? "" : "." + digits(4) + random.nextInt(2);
        return sign + integer + fraction + (random.nextInt(3) == 0 ? exponent() : "");
    }

    /** An exponent may have 17 digits after its leading zeros, so some have a few less or more. */
    private String exponent() {
        String mark = anyOf(List.of("e", "E", "e+", "e-", "E-"));
        String digits = random.nextInt(10) == 0 ? "9".repeat(16 + random.nextInt(5)) : digits(2) + random.nextInt(2);
        return mark + "0".repeat(anyOf(List.of(0, 0, 1, 20))) + digits;
    }

    private String digits(int most) {
        return sequenceOf(List.of("0", "0", "1", "5", "9"), most);
    }

    private String whitespace() {
        return anyOf(List.of("", "", "", " ", "\r\n\t"));
    }

    private String sequenceOf(List<String> pieces, int most) {
        StringBuilder text = new StringBuilder();
        for (int left = random.nextInt(most + 1); left > 0; left--) {
            text.append(anyOf(pieces));
        }
        return text.toString();
    }

    /** Inserts a piece, replaces a character by it, or ends the text with it. */
    private String damaged(String text) {
        int start = random.nextInt(text.length());
        int end = anyOf(List.of(start, start + 1, start + 1, text.length()));
        return text.substring(0, start) + anyOf(DAMAGE) + text.substring(end);
    }
}
