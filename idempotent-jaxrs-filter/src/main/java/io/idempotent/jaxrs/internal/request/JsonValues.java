// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.internal.request;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Converts JSON to a canonical string. Two documents have the same canonical string exactly if they hold the same
 * values, whatever their member order, whitespace, escapes and number notation. An exponent is never expanded into
 * digits. A text has no canonical string if it is not JSON, has a duplicate member name, is nested too deeply, or
 * needs more memory than its {@link CanonicalForm} allows.
 */
final class JsonValues {
    private static final int DEEPEST = 100;
    private static final int LONGEST_EXPONENT = 17;
    private static final String ESCAPES = "\"\\/bfnrt";
    private static final String ESCAPED = "\"\\/\b\f\n\r\t";

    private final TextCursor text;
    private final CanonicalForm form;

    /** The canonical form of what has been read. Each value appends itself. */
    private final StringBuilder canonical = new StringBuilder();

    private JsonValues(TextCursor text, CanonicalForm form) {
        this.text = text;
        this.form = form;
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
    static Optional<String> canonical(TextCursor text, Set<String> ignored, CanonicalForm form) {
        JsonValues reader = new JsonValues(text, form);
        try {
            reader.readValue(0, ignored);
            reader.skipSpaceAndPeek();
            return text.hasNext() ? Optional.empty() : Optional.of(reader.canonical.toString());
        } catch (NoValueException none) {
            return Optional.empty();
        }
    }

    /** Skips whitespace, and returns the next character without consuming it. At the end of the text it returns 0. */
    private char skipSpaceAndPeek() {
        char next = text.peek();
        while (next == ' ' || next == '\t' || next == '\r' || next == '\n') {
            text.next();
            next = text.peek();
        }
        return next;
    }

    /** Skips whitespace, and then consumes the next character if it is the expected one. */
    private boolean skip(char expected) {
        skipSpaceAndPeek();
        return text.take(expected);
    }

    private void requireRoom() throws NoValueException {
        require(canonical.length() <= form.mostHeld());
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
            case '"' -> readString();
            case 't' -> readLiteral("true");
            case 'f' -> readLiteral("false");
            case 'n' -> readLiteral("null");
            default -> readNumber();
        }
        requireRoom();
    }

    private void readObject(int depth, Set<String> ignored) throws NoValueException {
        List<Member> members = new ArrayList<>();
        int start = canonical.length();
        skip('{');
        if (!skip('}')) {
            do {
                String name = readName();
                if (ignored.contains(name)) {
                    skipValue(depth + 1, below(name, ignored));
                } else {
                    members.add(readMember(name, depth + 1, below(name, ignored)));
                }
            } while (skip(','));
            require(skip('}'));
        }
        canonical.setLength(start);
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

    private String readName() throws NoValueException {
        require(skip('"'));
        String name = readCharacters(form.mostHeld());
        require(text.take('"') && skip(':'));
        return name;
    }

    /** Appends a member, which stays in that place only until its object is complete and can be sorted. */
    private Member readMember(String name, int depth, Set<String> ignored) throws NoValueException {
        int start = canonical.length();
        appendFramed(name);
        requireRoom();
        int value = canonical.length();
        readValue(depth, ignored);
        form.condenseValue(canonical, value);
        return new Member(name, canonical.substring(start));
    }

    /** Checks and drops an ignored value. It is always condensed, so that its size does not count. */
    private void skipValue(int depth, Set<String> ignored) throws NoValueException {
        new JsonValues(text, CanonicalForm.CONDENSED).readValue(depth, ignored);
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
        int start = canonical.length();
        canonical.append('[');
        skip('[');
        if (!skip(']')) {
            do {
                readValue(depth + 1, ignored);
                form.condenseSequence(canonical, start);
            } while (skip(','));
            require(skip(']'));
        }
        canonical.append(']');
    }

    private void readLiteral(String name) throws NoValueException {
        for (int i = 0; i < name.length(); i++) {
            require(text.next() == name.charAt(i));
        }
        canonical.append(name.charAt(0));
    }

    /**
     * Appends a string after a quote and its length, so that its content cannot be confused with the surrounding
     * structure.
     */
    private void appendFramed(String content) {
        canonical.append('"').append(content.length()).append(':').append(content);
    }

    /** Appends a string. If it is too long for one piece, each piece but the last follows a plus sign. */
    private void readString() throws NoValueException {
        int start = canonical.length();
        text.next();
        String piece = readCharacters(form.longestSequence());
        while (!text.take('"')) {
            canonical.append('+');
            appendFramed(piece);
            requireRoom();
            form.condenseSequence(canonical, start);
            piece = readCharacters(form.longestSequence());
        }
        appendFramed(piece);
    }

    /** Reads and unescapes the content of a string, until it has {@code most} characters or its closing quote follows. */
    private String readCharacters(int most) throws NoValueException {
        String beginning = readUnescapedCharacters(most);
        if (text.peek() == '"') {
            return beginning;
        }
        StringBuilder content = new StringBuilder(beginning);
        while (content.length() < most && text.peek() != '"') {
            require(text.take('\\'));
            content.append(readEscape());
            content.append(readUnescapedCharacters(most - content.length()));
        }
        return content.toString();
    }

    /** Reads up to the next quote, backslash or control character. */
    private String readUnescapedCharacters(int most) {
        return text.readWhile(next -> next >= ' ' && next != '"' && next != '\\', most);
    }

    private char readEscape() throws NoValueException {
        char kind = text.next();
        if (kind == 'u') {
            char code = 0;
            for (int i = 0; i < 4; i++) {
                char digit = text.next();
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
        String sign = text.take('-') ? "-" : "";
        String integer = text.take('0') ? "0" : readDigits();
        String fraction = text.take('.') ? readDigits() : "";
        long exponent = text.take('e') || text.take('E') ? readExponent() : 0;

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
        boolean isNegative = !text.take('+') && text.take('-');
        String digits = withoutLeadingZeros(readDigits());
        require(digits.length() <= LONGEST_EXPONENT);
        long magnitude = digits.isEmpty() ? 0 : Long.parseLong(digits);
        return isNegative ? -magnitude : magnitude;
    }

    /** Reads one or more digits. */
    private String readDigits() throws NoValueException {
        String digits = text.readWhile(next -> next >= '0' && next <= '9', form.mostHeld());
        require(!digits.isEmpty());
        return digits;
    }

    private static String withoutLeadingZeros(String digits) {
        int start = 0;
        while (start < digits.length() && digits.charAt(start) == '0') {
            start++;
        }
        return digits.substring(start);
    }
}
