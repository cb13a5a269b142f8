// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.internal.request;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.zip.InflaterInputStream;

import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;

import org.jspecify.annotations.Nullable;

/**
 * Computes a digest of a request body that does not depend on how the body is encoded. A client that retries a request
 * may compress it again, name its charset, reorder the members of its JSON, or choose another multipart boundary.
 *
 * <ul>
 *   <li>A compressed body is decompressed first.
 *   <li>JSON is compared by its values and a form by its fields, up to a size limit.
 *   <li>A multipart body is compared without its boundary.
 *   <li>The fields that the operation ignores are left out of JSON, forms and multipart bodies.
 *   <li>Any other body, and a body that does not match its media type, is compared byte for byte.
 * </ul>
 */
final class RequestContent {
    /**
     * The maximum size in bytes of JSON or a form that is compared by its values; a larger body is compared byte for
     * byte. Stored fingerprints depend on this limit and on {@link #LONGEST_TEXT_WITH_IGNORED_FIELDS}, so neither may
     * change.
     */
    private static final int LONGEST_TEXT = 64 * 1024;

    private static final int LONGEST_TEXT_WITH_IGNORED_FIELDS = 1024 * 1024;
    private static final String BOUNDARY = "boundary";
    private static final Pattern OUTER_QUOTES = Pattern.compile("^\"|\"$");

    private final String type;
    private final Map<String, String> parameters = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    private final String encoding;
    private final long limit;
    private final Set<String> ignoredFields;

    RequestContent(ContainerRequestContext request, long limit, Set<String> ignoredFields) {
        this(request.getMediaType(), request.getHeaderString(HttpHeaders.CONTENT_ENCODING), limit, ignoredFields);
    }

    RequestContent(@Nullable MediaType mediaType, @Nullable String encoding, long limit, Set<String> ignoredFields) {
        this.type =
                mediaType == null ? "" : (mediaType.getType() + "/" + mediaType.getSubtype()).toLowerCase(Locale.ROOT);
        if (mediaType != null) {
            mediaType.getParameters().forEach((name, value) -> parameters.put(name, unquote(value)));
        }
        this.encoding = Optional.ofNullable(encoding)
                .map(value -> value.strip().toLowerCase(Locale.ROOT))
                .orElse("identity");
        this.limit = limit;
        this.ignoredFields = ignoredFields;
    }

    /** Removes the quotes around a parameter's value, because some runtimes leave them in. */
    private static String unquote(String value) {
        return OUTER_QUOTES.matcher(value).replaceAll("");
    }

    /**
     * Returns the media type without the parameters that only describe the encoding. The boundary is always dropped.
     * The charset is dropped for JSON and forms, and for any body in UTF-8, which is the default.
     */
    String type() {
        Map<String, String> counted = new TreeMap<>(parameters);
        counted.remove(BOUNDARY);
        if (isJson() || isForm() || charset().equals(StandardCharsets.UTF_8)) {
            counted.remove(MediaType.CHARSET_PARAMETER);
        }
        return type + counted.toString().toLowerCase(Locale.ROOT);
    }

    boolean isForm() {
        return type.equals(MediaType.APPLICATION_FORM_URLENCODED);
    }

    private boolean isJson() {
        return type.endsWith("/json") || type.endsWith("+json");
    }

    /**
     * Returns the body's charset, which is UTF-8 by default. US-ASCII is treated as UTF-8, of which it is a subset, and
     * an unknown charset as ISO 8859-1.
     */
    Charset charset() {
        try {
            Charset known = Charset.forName(parameters.getOrDefault(MediaType.CHARSET_PARAMETER, "UTF-8"));
            return known.equals(StandardCharsets.US_ASCII) ? StandardCharsets.UTF_8 : known;
        } catch (IllegalArgumentException unknown) {
            return StandardCharsets.ISO_8859_1;
        }
    }

    /** Returns the digest of the body's content, or empty if the body exceeds the size limit after decompression. */
    Optional<byte[]> digest(SpooledBody body) throws IOException {
        if (!encoding.equals("identity")) {
            try (InputStream decoded = decode(body.content())) {
                return digest(decoded);
            } catch (IOException wrongEncoding) {
                return digestBytes(body.content());
            }
        }
        return digest(body.content());
    }

    private InputStream decode(InputStream content) throws IOException {
        return switch (encoding) {
            case "gzip", "x-gzip" -> new BoundedGzipStream(content);
            case "deflate" -> new InflaterInputStream(content);
            default -> content;
        };
    }

    private Optional<byte[]> digest(InputStream content) throws IOException {
        if (!isJson() && !isForm()) {
            return digestBytes(content);
        }
        int longest = ignoredFields.isEmpty() ? LONGEST_TEXT : LONGEST_TEXT_WITH_IGNORED_FIELDS;
        byte[] beginning = content.readNBytes(longest + 1);
        Optional<String> values = beginning.length > longest ? Optional.empty() : parseValues(beginning);
        return values.isPresent() && beginning.length <= limit
                ? Optional.of(digest(values.get()))
                : digestBytes(new SequenceInputStream(new ByteArrayInputStream(beginning), content));
    }

    /**
     * Returns the canonical string of a JSON or form body, or empty if the bytes are not valid for their media type and
     * charset.
     */
    private Optional<String> parseValues(byte[] content) {
        try {
            String text =
                    charset().newDecoder().decode(ByteBuffer.wrap(content)).toString();
            return isJson()
                    ? JsonValues.canonical(text, ignoredFields)
                    : FormFields.canonical(text, charset(), ignoredFields);
        } catch (CharacterCodingException noText) {
            return Optional.empty();
        }
    }

    /**
     * Hashes the string's UTF-16 code units directly. Encoding it in a charset would replace all unmappable characters
     * with the same byte, so different strings could get the same digest.
     */
    private static byte[] digest(String values) {
        ByteBuffer characters = ByteBuffer.allocate(values.length() * Character.BYTES);
        // A buffer copies an array in bulk, but a string character by character.
        characters.asCharBuffer().put(values.toCharArray());
        MessageDigest digest = RequestFingerprint.sha256();
        digest.update(characters);
        return digest.digest();
    }

    private Optional<byte[]> digestBytes(InputStream content) throws IOException {
        MultipartDigest parts = new MultipartDigest(
                type.startsWith("multipart/") ? parameters.getOrDefault(BOUNDARY, "") : "", ignoredFields);
        byte[] piece = new byte[8 * 1024];
        long length = 0;
        for (int read = content.read(piece); read >= 0; read = content.read(piece)) {
            length += read;
            if (length > limit) {
                return Optional.empty();
            }
            parts.update(piece, read);
        }
        return Optional.of(parts.digest());
    }
}
