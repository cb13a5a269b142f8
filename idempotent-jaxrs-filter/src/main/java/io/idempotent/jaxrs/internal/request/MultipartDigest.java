// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.internal.request;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Computes a digest of a multipart body that does not depend on its boundary. It hashes each part, and then hashes the
 * digests of the parts that are not ignored. If the boundary is empty, the whole body counts as one part.
 */
final class MultipartDigest {
    private static final int MAX_HEAD = 2048;
    private static final Pattern DISPOSITION = Pattern.compile("(?i)\r\ncontent-disposition:([^\r\n]*+)\r\n");

    /**
     * Matches a parameter of {@code Content-Disposition}. An unquoted value also ends at {@code ]}, because a body that
     * was rebuilt from a servlet container's parts has each header value in square brackets.
     */
    private static final Pattern PARAMETER = Pattern.compile(";[ \t]*+([^=;]++)=(?:\"([^\"]*+)\"|([^;\\] \t]*+))");

    private final MessageDigest whole = RequestFingerprint.sha256();
    private final MessageDigest part = RequestFingerprint.sha256();
    private final Set<String> ignoredFields;

    /** The first bytes of the current part, from whose headers the field name is read. */
    private final ByteBuffer head;

    /**
     * The delimiter between parts. The buffer's position is the number of its bytes that the input has matched so far.
     */
    private final ByteBuffer delimiter;

    MultipartDigest(String boundary, Set<String> ignoredFields) {
        this.ignoredFields = ignoredFields;
        this.head = ByteBuffer.allocate(ignoredFields.isEmpty() ? 0 : MAX_HEAD);
        this.delimiter = ByteBuffer.wrap(("\r\n--" + boundary).getBytes(StandardCharsets.ISO_8859_1));
        if (boundary.isEmpty()) {
            delimiter.limit(0);
        } else {
            // The delimiter is CRLF, "--" and the boundary. At the start of the body it comes without the CRLF, so
            // begin as if those two bytes had already been matched.
            delimiter.position(2);
        }
    }

    void update(byte[] bytes, int count) {
        int from = 0;
        for (int i = 0; i < count && delimiter.hasRemaining(); i++) {
            int matched = delimiter.position();
            if (bytes[i] == delimiter.get(matched)) {
                if (matched == 0) {
                    append(bytes, from, i - from);
                }
                from = i + 1;
                delimiter.position(matched + 1);
                if (!delimiter.hasRemaining()) {
                    endPart();
                    delimiter.position(0);
                }
            } else if (matched > 0) {
                append(delimiter.array(), 0, matched);
                // The partial match has failed. The delimiter's first byte (CR) occurs nowhere else in it, so a new
                // match cannot begin within the bytes matched so far. Only the current byte can begin one.
                boolean begins = bytes[i] == delimiter.get(0);
                from = begins ? i + 1 : i;
                delimiter.position(begins ? 1 : 0);
            }
        }
        if (delimiter.position() == 0) {
            append(bytes, from, count - from);
        }
    }

    /**
     * Returns the digest of the whole body. Any bytes after the last delimiter are always included, even if they look
     * like an ignored field, because they are not a complete part.
     */
    byte[] digest() {
        append(delimiter.array(), 0, delimiter.position());
        whole.update(part.digest());
        return whole.digest();
    }

    private void append(byte[] bytes, int from, int length) {
        part.update(bytes, from, length);
        head.put(bytes, from, Math.min(length, head.remaining()));
    }

    private void endPart() {
        byte[] digest = part.digest();
        if (head.position() == 0 || fieldName().filter(ignoredFields::contains).isEmpty()) {
            whole.update(digest);
        }
        head.clear();
    }

    private Optional<String> fieldName() {
        String text = new String(head.array(), 0, head.position(), StandardCharsets.UTF_8);
        int end = text.indexOf("\r\n\r\n");
        Matcher disposition = DISPOSITION.matcher(end < 0 ? "" : text.substring(0, end + 2));
        if (!disposition.find()) {
            return Optional.empty();
        }
        return PARAMETER
                .matcher(disposition.group(1))
                .results()
                .filter(parameter -> parameter.group(1).equalsIgnoreCase("name"))
                .map(name -> name.group(2) == null ? name.group(3) : name.group(2))
                .findFirst();
    }
}
