// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.internal.request;

import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.StringTokenizer;
import java.util.TreeMap;

/**
 * Converts forms, query strings and paths to canonical strings, so that requests compare equal however they are
 * encoded. The order of different fields does not matter, but the order of one field's values does.
 */
final class FormFields {
    /** The Unicode replacement character, which a decoder substitutes for bytes that it cannot decode. */
    private static final char UNKNOWN = '\ufffd';

    private static final String PATH_SEPARATORS = "/;=,";

    /** The most characters of one encoded field, which is read into memory as a whole. */
    private static final int LONGEST_FIELD = 16 * 1024 * 1024;

    private static final int PIECE = 8 * 1024;

    private FormFields() {}

    /**
     * Returns a string that is the same for all encodings of the same form fields, without the ignored fields. The
     * result is empty if the text cannot be decoded without loss, or needs more memory than the canonical form allows.
     */
    static Optional<String> canonical(TextCursor text, Charset charset, Set<String> ignored, CanonicalForm form) {
        Map<String, StringBuilder> fields = new TreeMap<>();
        long held = 0;
        do {
            String field = text.readWhile(next -> next != '&', LONGEST_FIELD);
            int equals = field.indexOf('=');
            int end = equals < 0 ? field.length() : equals;
            Optional<String> name = decodeInPieces(field, 0, end, charset)
                    .filter(pieces -> lengthOf(pieces) <= form.mostHeld())
                    .map(pieces -> String.join("", pieces));
            if (field.isEmpty() || name.filter(ignored::contains).isPresent()) {
                continue;
            }
            Optional<List<String>> value = decodeInPieces(field, end + 1, field.length(), charset)
                    .filter(pieces -> lengthOf(pieces) <= form.mostHeld() || lengthOf(pieces) > form.longestValue());
            if (name.isEmpty() || value.isEmpty()) {
                return Optional.empty();
            }
            held += add(fields, frame(name.get()), value.get(), form);
        } while (held <= form.mostHeld() && text.take('&'));
        return held > form.mostHeld() || text.hasNext() ? Optional.empty() : Optional.of(join(fields));
    }

    /** Adds a value to its field, and returns by how many characters the fields have grown. */
    private static int add(Map<String, StringBuilder> fields, String name, List<String> value, CanonicalForm form) {
        StringBuilder values = fields.computeIfAbsent(name, added -> new StringBuilder());
        int before = values.isEmpty() ? 0 : name.length() + values.length();
        int length = lengthOf(value);
        values.append('=').append(length).append(':');
        if (length > form.longestValue()) {
            CanonicalForm.replaceWithHash(values, 0, value);
        } else {
            value.forEach(values::append);
            form.condenseValue(values, 0);
        }
        return name.length() + values.length() - before;
    }

    /** Decodes a part of a field piece by piece, so that a long value is never copied as a whole. */
    private static Optional<List<String>> decodeInPieces(String field, int from, int to, Charset charset) {
        List<String> pieces = new ArrayList<>();
        int start = from;
        while (start < to) {
            int end = Math.min(to, start + PIECE);
            while (end < to && isAmongEscapes(field, end)) {
                end++;
            }
            Optional<String> piece = decode(field.substring(start, end), charset);
            if (piece.isEmpty()) {
                return Optional.empty();
            }
            pieces.add(piece.get());
            start = end;
        }
        return Optional.of(pieces);
    }

    /** Consecutive escapes can form one character, so no piece may begin inside an escape or between two. */
    private static boolean isAmongEscapes(String field, int index) {
        return field.charAt(index - 1) == '%'
                || field.charAt(index - 2) == '%'
                || (field.charAt(index - 3) == '%' && field.charAt(index) == '%');
    }

    private static int lengthOf(List<String> pieces) {
        return pieces.stream().mapToInt(String::length).sum();
    }

    private static String join(Map<String, StringBuilder> fields) {
        StringBuilder canonical = new StringBuilder();
        fields.forEach((name, values) -> canonical.append('&').append(name).append(values));
        return canonical.toString();
    }

    /**
     * Returns a string that is the same for all encodings of the same path, including its matrix parameters. The result
     * is empty if the path cannot be decoded without loss.
     */
    static Optional<String> canonicalPath(String path) {
        if (path.isEmpty()) {
            return Optional.of(frame(path));
        }
        StringBuilder canonical = new StringBuilder();
        StringTokenizer piecesAndSeparators = new StringTokenizer(path, PATH_SEPARATORS, true);
        while (piecesAndSeparators.hasMoreTokens()) {
            String piece = piecesAndSeparators.nextToken();
            if (PATH_SEPARATORS.contains(piece)) {
                canonical.append(piece);
                continue;
            }
            // In a path, unlike in a form, a plus sign is not a space.
            Optional<String> text = decode(piece.replace("+", "%2B"), StandardCharsets.UTF_8);
            if (text.isEmpty()) {
                return Optional.empty();
            }
            canonical.append(frame(text.get()));
        }
        return Optional.of(canonical.toString());
    }

    private static String frame(String text) {
        return text.length() + ":" + text;
    }

    private static Optional<String> decode(String text, Charset charset) {
        try {
            return Optional.of(URLDecoder.decode(text, charset)).filter(known -> known.indexOf(UNKNOWN) < 0);
        } catch (IllegalArgumentException malformed) {
            return Optional.empty();
        }
    }

    /**
     * Rebuilds a URL-encoded form from the servlet request's parameters, after the container has consumed the body.
     *
     * @param parameters the servlet parameters; under each name, the query's values come before the form's values
     * @param query the query parameters, whose values are left out
     * @param charset the charset in which the form is encoded
     */
    static String encoded(Map<String, String[]> parameters, Map<String, List<String>> query, Charset charset) {
        List<String> fields = new ArrayList<>();
        new TreeMap<>(parameters)
                .forEach((name, values) -> Arrays.stream(values)
                        .skip(query.getOrDefault(name, List.of()).size())
                        .forEach(value -> fields.add(
                                URLEncoder.encode(name, charset) + "=" + URLEncoder.encode(value, charset))));
        return String.join("&", fields);
    }
}
