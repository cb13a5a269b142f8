// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.internal.request;

import java.nio.CharBuffer;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Converts JSON to a canonical string. Two documents have the same canonical string exactly if they hold the same
 * values, whatever their member order, whitespace, escapes and number notation. An exponent is never expanded into
 * digits. A text has no canonical string if it is not JSON, has a duplicate member name, or is nested too deeply.
 */
final class JsonValues {
    private static final int DEEPEST = 100;
    private static final int LONGEST_EXPONENT = 17;
    private static final Pattern NUMBER =
            Pattern.compile("(-?)(0|[1-9][0-9]*+)(?:\\.([0-9]++))?(?:[eE]([+-]?)0*+([0-9]*+)(?<=[0-9]))?");
    private static final String ESCAPES = "\"\\/bfnrt";
    private static final String ESCAPED = "\"\\/\b\f\n\r\t";

    /** The JSON text. The buffer's position is the next character to read. */
    private final CharBuffer text;

    private JsonValues(String text) {
        this.text = CharBuffer.wrap(text);
    }

    /**
     * Signals that the text has no canonical form. The exception has no stack trace, because this is not an error and
     * may happen for many requests.
     */
    private static final class NoValueException extends Exception {
        private static final long serialVersionUID = 1L;

        NoValueException() {
            super(null, null, false, false);
        }
    }

    /**
     * Returns the canonical form of the JSON text without the ignored members, or empty if the text has no canonical
     * form. An ignored member is given as a path of names joined by dots. The path passes through arrays, and applies
     * to each element.
     */
    static Optional<String> canonical(String text, Set<String> ignored) {
        JsonValues reader = new JsonValues(text);
        try {
            String value = reader.value(0, ignored);
            return reader.next() == 0 ? Optional.of(value) : Optional.empty();
        } catch (NoValueException none) {
            return Optional.empty();
        }
    }

    /** Skips whitespace, and returns the next character without consuming it. At the end of the text it returns 0. */
    private char next() throws NoValueException {
        while (text.hasRemaining() && " \t\r\n".indexOf(text.charAt(0)) >= 0) {
            text.get();
        }
        char next = text.hasRemaining() ? text.charAt(0) : 0;
        require(next != 0 || !text.hasRemaining());
        return next;
    }

    private boolean skip(char expected) throws NoValueException {
        boolean isThere = next() == expected;
        return isThere && text.get() == expected;
    }

    private static void require(boolean holds) throws NoValueException {
        if (!holds) {
            throw new NoValueException();
        }
    }

    private String value(int depth, Set<String> ignored) throws NoValueException {
        require(depth < DEEPEST);
        return switch (next()) {
            case '{' -> object(depth, ignored);
            case '[' -> array(depth, ignored);
            case '"' -> framed(string());
            case 't' -> literal("true");
            case 'f' -> literal("false");
            case 'n' -> literal("null");
            default -> number();
        };
    }

    private String object(int depth, Set<String> ignored) throws NoValueException {
        Map<String, String> members = new TreeMap<>();
        skip('{');
        if (!skip('}')) {
            do {
                require(next() == '"');
                String name = string();
                require(skip(':'));
                String value = value(depth + 1, below(name, ignored));
                require(ignored.contains(name) || members.put(framed(name), value) == null);
            } while (skip(','));
            require(skip('}'));
        }
        StringBuilder canonical = new StringBuilder("{");
        members.forEach((name, value) -> canonical.append(name).append(value));
        return canonical.append('}').toString();
    }

    private static Set<String> below(String name, Set<String> paths) {
        return paths.isEmpty()
                ? paths
                : paths.stream()
                        .filter(path -> path.startsWith(name) && path.startsWith(".", name.length()))
                        .map(path -> path.substring(name.length() + 1))
                        .collect(Collectors.toSet());
    }

    private String array(int depth, Set<String> ignored) throws NoValueException {
        StringBuilder canonical = new StringBuilder("[");
        skip('[');
        if (!skip(']')) {
            do {
                canonical.append(value(depth + 1, ignored));
            } while (skip(','));
            require(skip(']'));
        }
        return canonical.append(']').toString();
    }

    private String literal(String name) throws NoValueException {
        for (int i = 0; i < name.length(); i++) {
            require(get() == name.charAt(i));
        }
        return name.substring(0, 1);
    }

    private char get() throws NoValueException {
        require(text.hasRemaining());
        return text.get();
    }

    /**
     * Prefixes a string with a quote and its length, so that its content cannot be confused with the surrounding
     * structure.
     */
    private static String framed(String content) {
        return "\"" + content.length() + ":" + content;
    }

    private String string() throws NoValueException {
        StringBuilder content = new StringBuilder();
        get();
        for (char character = get(); character != '"'; character = get()) {
            require(character >= ' ');
            content.append(character == '\\' ? escaped() : character);
        }
        return content.toString();
    }

    private char escaped() throws NoValueException {
        char kind = get();
        if (kind == 'u') {
            char code = 0;
            for (int i = 0; i < 4; i++) {
                char digit = get();
                require(digit < 0x7f && Character.digit(digit, 16) >= 0);
                code = (char) (code * 16 + Character.digit(digit, 16));
            }
            return code;
        }
        int known = ESCAPES.indexOf(kind);
        require(known >= 0);
        return ESCAPED.charAt(known);
    }

    private String number() throws NoValueException {
        Matcher number = NUMBER.matcher(text);
        require(number.lookingAt());
        String canonical = canonical(number);
        text.position(text.position() + number.end());
        return canonical;
    }

    /**
     * Returns the canonical form of a number: its digits without leading or trailing zeros, and the power of ten of the
     * last digit. For example, {@code 1.50} becomes {@code 15e-1;}.
     */
    private static String canonical(Matcher number) throws NoValueException {
        String fraction = Optional.ofNullable(number.group(3)).orElse("");
        String exponent = Optional.ofNullable(number.group(5)).orElse("");
        require(exponent.length() <= LONGEST_EXPONENT);
        String digits = (number.group(2) + fraction).replaceFirst("^0++", "");
        int end = digits.length();
        while (end > 0 && digits.charAt(end - 1) == '0') {
            end--;
        }
        long power = exponent.isEmpty() ? 0 : Long.parseLong(number.group(4) + exponent);
        return end == 0
                ? "0;"
                : number.group(1) + digits.substring(0, end) + "e" + (power - fraction.length() + digits.length() - end)
                        + ";";
    }
}
