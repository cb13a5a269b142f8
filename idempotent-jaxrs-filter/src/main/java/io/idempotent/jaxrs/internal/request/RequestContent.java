// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.internal.request;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.io.SequenceInputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.zip.InflaterInputStream;

import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;

import io.idempotent.spi.Bytes;
import org.jspecify.annotations.Nullable;

/**
 * Computes a digest of a request body that does not depend on how the body is encoded. A client that retries a request
 * may compress it again, name its charset, reorder the members of its JSON, or choose another multipart boundary.
 *
 * <ul>
 *   <li>A compressed body is decompressed first.
 *   <li>JSON is compared by its values and a form by its fields.
 *   <li>A multipart body is compared without its boundary.
 *   <li>The fields that the operation ignores are left out of JSON, forms and multipart bodies.
 *   <li>Any other body, and a body that does not match its media type, is compared byte for byte.
 * </ul>
 *
 * <p>The result of {@link #digest} must never change, because nodes of release 1.9.1 compare only that. It hashes the
 * bytes of a large body, and of JSON with a byte order mark. {@link #condensedValues} compares those by value.
 */
final class RequestContent {
    /**
     * The maximum size in bytes of JSON or a form whose values {@link #digest} hashes. Stored fingerprints depend on this
     * limit and on {@link #LONGEST_TEXT_WITH_IGNORED_FIELDS}, so neither may change.
     */
    private static final int LONGEST_TEXT = 64 * 1024;

    private static final int LONGEST_TEXT_WITH_IGNORED_FIELDS = 1024 * 1024;

    /** An upper bound for how many canonical characters a long text has for each of its bytes. */
    private static final int CHARACTERS_PER_BYTE = 4;

    private static final String BOUNDARY = "boundary";
    private static final char BYTE_ORDER_MARK = '\ufeff';
    private static final Set<Bytes> UTF_16_MARKS =
            Set.of(Bytes.of(new byte[] {(byte) 0xfe, (byte) 0xff}), Bytes.of(new byte[] {(byte) 0xff, (byte) 0xfe}));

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

    private RequestContent(RequestContent other, Set<String> ignoredFields) {
        this.type = other.type;
        this.parameters.putAll(other.parameters);
        this.encoding = other.encoding;
        this.limit = other.limit;
        this.ignoredFields = ignoredFields;
    }

    /** Returns a copy that ignores no field. */
    RequestContent withAllFields() {
        return new RequestContent(this, Set.of());
    }

    /** Removes the quotes around a parameter's value, because some runtimes leave them in. */
    private static String unquote(String value) {
        String rest = value.startsWith("\"") ? value.substring(1) : value;
        return rest.endsWith("\"") ? rest.substring(0, rest.length() - 1) : rest;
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
     * an unknown charset as ISO 8859-1. Stored fingerprints depend on both rules.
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
    Optional<BodyDigest> digest(SpooledBody body) throws IOException {
        return read(body, this::digestValuesOrBytes, this::digestBytes);
    }

    /**
     * Returns the hash of the body's condensed values, or empty if it has no values. The body must be within the size
     * limit, which {@link #digest} checks.
     */
    Optional<Bytes> condensedValues(SpooledBody body) throws IOException {
        return hashValues(body, CanonicalForm.CONDENSED);
    }

    /**
     * Returns the hash that {@link #digest} gives a short body with the same values. The result is empty if there are no
     * values, or too many for a short body.
     */
    Optional<Bytes> wholeValues(SpooledBody body) throws IOException {
        return hashValues(body, CanonicalForm.wholeUpTo(CHARACTERS_PER_BYTE * longestText()));
    }

    /** Computes a hash from a stream of a body. */
    @FunctionalInterface
    private interface Reading<T> {
        Optional<T> read(InputStream content) throws IOException;
    }

    /** Reads the decompressed body. If it does not have the declared encoding, it is read again as it is. */
    private <T> Optional<T> read(SpooledBody body, Reading<T> ofContent, Reading<T> ofWrongEncoding)
            throws IOException {
        if (encoding.equals("identity")) {
            return ofContent.read(body.content());
        }
        try (InputStream decoded = decode(body.content())) {
            return ofContent.read(decoded);
        } catch (IOException wrongEncoding) {
            return ofWrongEncoding.read(body.content());
        }
    }

    private InputStream decode(InputStream content) throws IOException {
        return switch (encoding) {
            case "gzip", "x-gzip" -> new BoundedGzipStream(content);
            case "deflate" -> new InflaterInputStream(content);
            default -> content;
        };
    }

    private int longestText() {
        return ignoredFields.isEmpty() ? LONGEST_TEXT : LONGEST_TEXT_WITH_IGNORED_FIELDS;
    }

    private Optional<BodyDigest> digestValuesOrBytes(InputStream content) throws IOException {
        if (!isJson() && !isForm()) {
            return digestBytes(content);
        }
        byte[] beginning = content.readNBytes(longestText() + 1);
        Optional<Bytes> values = beginning.length > longestText()
                ? Optional.empty()
                : ParserMemory.reserveFor(beginning.length, () -> hashShortText(beginning));
        return values.isPresent() && beginning.length <= limit
                ? values.map(BodyDigest.OfValues::new)
                : digestBytes(new SequenceInputStream(new ByteArrayInputStream(beginning), content));
    }

    private Optional<Bytes> hashShortText(byte[] content) {
        try {
            String text =
                    charset().newDecoder().decode(ByteBuffer.wrap(content)).toString();
            return hashText(new TextCursor(text), CanonicalForm.WHOLE);
        } catch (CharacterCodingException noText) {
            return Optional.empty();
        }
    }

    private Optional<Bytes> hashValues(SpooledBody body, CanonicalForm form) throws IOException {
        Reading<Bytes> values = content -> hashStream(content, form);
        boolean mayHaveValues = isForm() || (isJson() && !body.hasAtMost(0));
        if (!mayHaveValues) {
            return Optional.empty();
        }
        long mostBytes = encoding.equals("identity") ? body.size() : limit;
        return ParserMemory.reserveFor(mostBytes, () -> read(body, values, values));
    }

    private Optional<Bytes> hashStream(InputStream content, CanonicalForm form) throws IOException {
        try {
            TextCursor text = new TextCursor(openText(content));
            if (isJson()) {
                text.take(BYTE_ORDER_MARK);
            }
            return hashText(text, form);
        } catch (UncheckedIOException failure) {
            if (failure.getCause() instanceof CharacterCodingException) {
                return Optional.empty();
            }
            throw failure.getCause();
        }
    }

    /** The media type of JSON has no charset parameter, so JSON in UTF-16 may declare its charset by a mark alone. */
    private Reader openText(InputStream content) throws IOException {
        byte[] beginning = content.readNBytes(2);
        Charset charset = isJson() && UTF_16_MARKS.contains(Bytes.of(beginning)) ? StandardCharsets.UTF_16 : charset();
        return new InputStreamReader(
                new SequenceInputStream(new ByteArrayInputStream(beginning), content), charset.newDecoder());
    }

    /** Returns the hash of the canonical string, or empty if the text is not valid for its media type. */
    private Optional<Bytes> hashText(TextCursor text, CanonicalForm form) {
        Optional<String> canonical = isJson()
                ? JsonValues.canonical(text, ignoredFields, form)
                : FormFields.canonical(text, charset(), ignoredFields, form);
        return canonical.map(CanonicalForm::hash).map(Bytes::of);
    }

    private Optional<BodyDigest> digestBytes(InputStream content) throws IOException {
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
        return Optional.of(new BodyDigest.OfBytes(Bytes.of(parts.digest())));
    }
}
