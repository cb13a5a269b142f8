// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.internal.request;

import java.nio.CharBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Converts JSON to a canonical string. Two documents have the same canonical string exactly if they hold the same
 * values, whatever their member order, whitespace, escapes and number notation. An exponent is never expanded into
 * digits. A text has no canonical string if it is not JSON, has a duplicate member name, or is nested too deeply.
 */
final class JsonValues {
    private static final int DEEPEST = 100;
    private static final int LONGEST_EXPONENT = 17;
    private static final String ESCAPES = "\"\\/bfnrt";
    private static final String ESCAPED = "\"\\/\b\f\n\r\t";

    /** The JSON text. The buffer's position is the next character to read. */
    private final CharBuffer text;

    /** The canonical form of what has been read. Each value appends itself. */
    private final StringBuilder canonical;

    private JsonValues(String text) {
        this.text = CharBuffer.wrap(text.toCharArray());
        this.canonical = new StringBuilder(text.length());
    }

    /** A member of an object. Its canonical form has the name and the value. */
    private record Member(String name, String canonical) {}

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
            reader.readValue(0, ignored);
            return reader.skipSpaceAndPeek() == 0 ? Optional.of(reader.canonical.toString()) : Optional.empty();
        } catch (NoValueException none) {
            return Optional.empty();
        }
    }

    /** Skips whitespace, and returns the next character without consuming it. At the end of the text it returns 0. */
    private char skipSpaceAndPeek() throws NoValueException {
        char next = peek();
        while (next == ' ' || next == '\t' || next == '\r' || next == '\n') {
            text.get();
            next = peek();
        }
        require(next != 0 || !text.hasRemaining());
        return next;
    }

    /** Returns the next character without consuming it, or 0 at the end of the text. */
    private char peek() {
        return text.hasRemaining() ? text.get(text.position()) : 0;
    }

    /** Skips whitespace, and then consumes the next character if it is the expected one. */
    private boolean skip(char expected) throws NoValueException {
        skipSpaceAndPeek();
        return take(expected);
    }

    /** Consumes the next character if it is the expected one. */
    private boolean take(char expected) {
        return peek() == expected && text.get() == expected;
    }

    private static void require(boolean holds) throws NoValueException {
        if (!holds) {
            throw new NoValueException();
        }
    }

    private void readValue(int depth, Set<String> ignored) throws NoValueException {
        require(depth < DEEPEST);
        switch (skipSpaceAndPeek()) {
            case '{' -> readObject(depth, ignored);
            case '[' -> readArray(depth, ignored);
            case '"' -> appendFramed(readString());
            case 't' -> readLiteral("true");
            case 'f' -> readLiteral("false");
            case 'n' -> readLiteral("null");
            default -> readNumber();
        }
    }

    private void readObject(int depth, Set<String> ignored) throws NoValueException {
        List<Member> members = new ArrayList<>();
        skip('{');
        if (!skip('}')) {
            do {
                Member member = readMember(depth, ignored);
                if (!ignored.contains(member.name())) {
                    members.add(member);
                }
            } while (skip(','));
            require(skip('}'));
        }
        // Each canonical form begins with the member's name, so the members of one name become neighbours.
        members.sort(Comparator.comparing(Member::canonical));
        canonical.append('{');
        for (int i = 0; i < members.size(); i++) {
            Member member = members.get(i);
            require(i == 0 || !member.name().equals(members.get(i - 1).name()));
            canonical.append(member.canonical());
        }
        canonical.append('}');
    }

    /** Reads a member without leaving it in the canonical form, because its place depends on the other members. */
    private Member readMember(int depth, Set<String> ignored) throws NoValueException {
        require(skipSpaceAndPeek() == '"');
        String name = readString();
        require(skip(':'));
        int start = canonical.length();
        appendFramed(name);
        readValue(depth + 1, below(name, ignored));
        Member member = new Member(name, canonical.substring(start));
        canonical.setLength(start);
        return member;
    }

    private static Set<String> below(String name, Set<String> paths) {
        return paths.isEmpty()
                ? paths
                : paths.stream()
                        .filter(path -> path.startsWith(name) && path.startsWith(".", name.length()))
                        .map(path -> path.substring(name.length() + 1))
                        .collect(Collectors.toSet());
    }

    private void readArray(int depth, Set<String> ignored) throws NoValueException {
        canonical.append('[');
        skip('[');
        if (!skip(']')) {
            do {
                readValue(depth + 1, ignored);
            } while (skip(','));
            require(skip(']'));
        }
        canonical.append(']');
    }

    private void readLiteral(String name) throws NoValueException {
        for (int i = 0; i < name.length(); i++) {
            require(get() == name.charAt(i));
        }
        canonical.append(name.charAt(0));
    }

    private char get() throws NoValueException {
        require(text.hasRemaining());
        return text.get();
    }

    /**
     * Appends a string after a quote and its length, so that its content cannot be confused with the surrounding
     * structure.
     */
    private void appendFramed(String content) {
        canonical.append('"').append(content.length()).append(':').append(content);
    }

    private String readString() throws NoValueException {
        get();
        String beginning = readUnescapedCharacters();
        if (take('"')) {
            return beginning;
        }
        StringBuilder content = new StringBuilder(beginning);
        while (!take('"')) {
            require(take('\\'));
            content.append(readEscape()).append(readUnescapedCharacters());
        }
        return content.toString();
    }

    /** Reads up to the next quote, backslash or control character. */
    private String readUnescapedCharacters() {
        char[] all = text.array();
        int start = text.position();
        int end = start;
        while (end < all.length && all[end] >= ' ' && all[end] != '"' && all[end] != '\\') {
            end++;
        }
        text.position(end);
        return readSince(start);
    }

    private String readSince(int start) {
        return new String(text.array(), start, text.position() - start);
    }

    private char readEscape() throws NoValueException {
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

    /**
     * Appends the canonical form of a number: its digits without leading or trailing zeros, and the power of ten of the
     * last digit. For example, {@code 1.50} becomes {@code 15e-1;}.
     */
    private void readNumber() throws NoValueException {
        String sign = take('-') ? "-" : "";
        String integer = take('0') ? "0" : readDigits();
        String fraction = take('.') ? readDigits() : "";
        long exponent = take('e') || take('E') ? readExponent() : 0;

        String digits = withoutLeadingZeros(integer.concat(fraction));
        if (digits.isEmpty()) {
            canonical.append("0;");
            return;
        }
        int end = digits.length();
        while (digits.charAt(end - 1) == '0') {
            end--;
        }
        long power = exponent - fraction.length() + (digits.length() - end);
        canonical.append(sign).append(digits, 0, end);
        canonical.append('e').append(power).append(';');
    }

    private long readExponent() throws NoValueException {
        boolean isNegative = !take('+') && take('-');
        String digits = withoutLeadingZeros(readDigits());
        require(digits.length() <= LONGEST_EXPONENT);
        long magnitude = digits.isEmpty() ? 0 : Long.parseLong(digits);
        return isNegative ? -magnitude : magnitude;
    }

    /** Reads one or more digits. */
    private String readDigits() throws NoValueException {
        int start = text.position();
        while (peek() >= '0' && peek() <= '9') {
            text.get();
        }
        require(text.position() > start);
        return readSince(start);
    }

    private static String withoutLeadingZeros(String digits) {
        int start = 0;
        while (start < digits.length() && digits.charAt(start) == '0') {
            start++;
        }
        return digits.substring(start);
    }
}
