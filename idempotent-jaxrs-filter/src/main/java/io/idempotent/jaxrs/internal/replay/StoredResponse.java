// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.internal.replay;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.Charset;
import java.nio.charset.IllegalCharsetNameException;
import java.nio.charset.StandardCharsets;
import java.nio.charset.UnsupportedCharsetException;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.StreamingOutput;

import io.idempotent.spi.Bytes;
import org.jspecify.annotations.Nullable;

/**
 * A response as it is stored, in every store alike.
 *
 * <pre>
 *   byte    format version, 2
 *   byte    1 if the application's filters are done with it, 2 if nothing named its content type,
 *           4 if the last header holds more, see {@link HeaderLines}; added
 *   short   status
 *   byte    body: the ordinal of {@link Entity}
 *   text    content type; empty if there is none
 *   short, then text and text each   headers
 *   int, then the body
 * </pre>
 *
 * Strings are as {@link DataOutputStream#writeUTF} writes them. What is stored is data: nothing in it names a class, and what
 * makes no sense is no response.
 *
 * <p>A header {@code Idempotent-Replayed}, which no release replays, holds a tag: a digest of what a replay requires. That is the
 * entity's type if filters have yet to see the response, or else the only caller who may have it. Three more
 * notes have names that no release replays: {@link #VERBATIM}, {@link #SENT_HEADERS} and {@link #FILTER_HEADERS}.
 *
 * @param status the status
 * @param type the content type, if it is known
 * @param headers the headers that are stored, without the content type
 * @param entity what the body was written from
 * @param body the body, before any content encoding
 * @param isFinished whether the application's response filters have made it what it is; else they are still to be asked
 */
public record StoredResponse(
        int status, Optional<Type> type, List<Header> headers, Entity entity, Bytes body, boolean isFinished) {
    /** Marks a body that was copied behind the application's stream wrappers, and must not pass them again. */
    static final String VERBATIM = "Proxy-Idempotent-Verbatim";

    /** Lists the names of all headers that the application's filters left in the response. */
    static final String SENT_HEADERS = "Proxy-Idempotent-Headers";

    /** Lists the stored headers that the application's filters have added. A replay gets one only if no filter adds it again. */
    static final String FILTER_HEADERS = "Proxy-Idempotent-Filter-Headers";

    private static final int VERSION = 2;
    private static final int FINISHED = 1;
    private static final int OPEN = 2;
    private static final int PACKED = 4;

    /** Runtimes read these again while they write them. */
    private static final List<String> URL_HEADERS = List.of("location", "content-location");

    /** What stands in URLs that people write, and in none that can be read. */
    private static final Pattern NOT_IN_URLS = Pattern.compile("[ \"<>\\\\^`{|}]");

    private static final String TOKEN_MARKS = "!#$%&'*+-.^_`|~";

    /** Keeps a copy. */
    public StoredResponse {
        headers = List.copyOf(headers);
    }

    /** What a body is written from: filters and runtimes treat each in its own way. */
    public enum Entity {
        /** There is no body. */
        NONE,
        /** Bytes, or what hands bytes out. */
        BYTES,
        /** A string. */
        TEXT,
        /** Any other object. */
        OBJECT;

        static Entity of(@Nullable Object entity) {
            if (entity == null) {
                return NONE;
            }
            if (entity instanceof CharSequence) {
                return TEXT;
            }
            boolean isBytes = entity instanceof byte[]
                    || entity instanceof InputStream
                    || entity instanceof StreamingOutput
                    || entity instanceof File
                    || entity instanceof Path;
            return isBytes ? BYTES : OBJECT;
        }
    }

    /**
     * A content type.
     *
     * @param text as a header has it
     * @param isOpen whether nothing had named it when the response was stored, so that the runtime labels it in its own way
     */
    public record Type(String text, boolean isOpen) {}

    /** One line of a header. */
    public record Header(String name, String value) {
        /** As it is stored: some runtimes send a URL unread, and none reads it again like that. */
        static Header sent(String name, String value) {
            return new Header(
                    name,
                    isUrl(name)
                            ? NOT_IN_URLS
                                    .matcher(value)
                                    .replaceAll(found -> String.format(Locale.ROOT, "%%%02X", (int)
                                            found.group().charAt(0)))
                            : value);
        }

        private static boolean isUrl(String name) {
            return URL_HEADERS.contains(name.toLowerCase(Locale.ROOT));
        }

        /** As a method gives it to the application's filters. */
        Object typed() {
            return isUrl(name) ? URI.create(value) : value;
        }

        private boolean isSentAs(Header sent) {
            return name.equalsIgnoreCase(sent.name)
                    && (value.equals(sent.value) || (isUrl(name) && sent.value.endsWith(value)));
        }
    }

    static StoredResponse withoutBody(int status, @Nullable MediaType type, List<Header> headers) {
        return new StoredResponse(
                status,
                Optional.ofNullable(type).map(named -> new Type(named.toString(), false)),
                headers,
                Entity.NONE,
                Bytes.empty(),
                false);
    }

    /**
     * Whether a runtime has sent this response without a change that counts: it completes URLs and labels, and does so
     * again on a duplicate.
     */
    boolean isSentAs(StoredResponse sent) {
        return status == sent.status
                && body.equals(sent.body)
                && type.map(StoredResponse::withoutParameters).equals(sent.type.map(StoredResponse::withoutParameters))
                && headers.size() == sent.headers.size()
                && headers.stream().allMatch(own -> sent.headers.stream().anyMatch(own::isSentAs));
    }

    private static String withoutParameters(Type type) {
        return type.text().replaceAll(" *;.*", "").toLowerCase(Locale.ROOT);
    }

    /** That of a string; UTF-8 if the type names none. */
    static Charset charset(MediaType type) {
        String name = type.getParameters().get(MediaType.CHARSET_PARAMETER);
        try {
            return name == null ? StandardCharsets.UTF_8 : Charset.forName(name);
        } catch (IllegalCharsetNameException | UnsupportedCharsetException unknown) {
            return StandardCharsets.UTF_8;
        }
    }

    StoredResponse with(Type named, Entity writtenFrom, Bytes content) {
        return new StoredResponse(status, Optional.of(named), headers, writtenFrom, content, isFinished);
    }

    /**
     * With what the writer of its body has said in headers, such as a file's name or the boundary of its parts. A writer that
     * repeats the type it was given names none.
     *
     * @param written by their names, in any case
     */
    StoredResponse with(Map<String, List<String>> written) {
        Optional<Type> completed = Optional.ofNullable(written.get(HttpHeaders.CONTENT_TYPE))
                .map(values -> new Type(values.get(0), false))
                .filter(named ->
                        type.filter(given -> given.text().equals(named.text())).isEmpty());
        Stream<Header> others = headers.stream().filter(header -> !written.containsKey(header.name()));
        return new StoredResponse(
                status,
                completed.or(() -> type),
                Stream.concat(others, ResponseHeaders.storable(written).stream())
                        .toList(),
                entity,
                body,
                isFinished);
    }

    static String tagOf(String requirement) {
        return digestOf(requirement.getBytes(StandardCharsets.UTF_8));
    }

    String bodyDigest() {
        return digestOf(body.toArray());
    }

    static String digestOf(byte[] content) {
        try {
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(content), 0, 16);
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    StoredResponse tagged(String tag) {
        return noting(Replay.HEADER, tag);
    }

    StoredResponse noting(String name, String value) {
        return new StoredResponse(
                status,
                type,
                Stream.concat(headers.stream(), Stream.of(new Header(name, value)))
                        .toList(),
                entity,
                body,
                isFinished);
    }

    boolean isJson() {
        return entity == Entity.OBJECT
                && type.filter(named -> withoutParameters(named).matches(".*[/+]json *"))
                        .isPresent();
    }

    Optional<String> tag() {
        return note(Replay.HEADER);
    }

    Optional<String> note(String name) {
        return headers.stream()
                .filter(header -> header.name().equals(name))
                .map(Header::value)
                .findFirst();
    }

    /** Returns whether {@link #FILTER_HEADERS} lists a header. */
    boolean isOfFilter(Header header) {
        return note(FILTER_HEADERS)
                .filter(names -> List.of(names.split(",")).contains(header.name()))
                .isPresent();
    }

    StoredResponse finished() {
        return new StoredResponse(status, type, headers, entity, body, true);
    }

    /** The bytes; empty if a header is too long for them. */
    @SuppressWarnings("EnumOrdinal") // the format says so, and its test
    public Optional<Bytes> write() {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream(body.length() + 64);
        try (DataOutputStream out = new DataOutputStream(bytes)) {
            out.writeByte(VERSION);
            out.writeByte((isFinished ? FINISHED : 0)
                    + (type.filter(Type::isOpen).isPresent() ? OPEN : 0)
                    + (HeaderLines.mustBePacked(headers) ? PACKED : 0));
            out.writeShort(status);
            out.writeByte(entity.ordinal());
            out.writeUTF(type.map(Type::text).orElse(""));
            HeaderLines.write(HeaderLines.mustBePacked(headers) ? HeaderLines.packed(headers) : headers, out);
            out.writeInt(body.length());
            out.write(body.toArray());
        } catch (IOException tooLong) {
            return Optional.empty();
        }
        return Optional.of(Bytes.of(bytes.toByteArray()));
    }

    /** The response; empty if the bytes make no sense. */
    static Optional<StoredResponse> read(Bytes content) {
        try (DataInputStream in = new DataInputStream(new ByteArrayInputStream(content.toArray()))) {
            Optional<StoredResponse> response = switch (in.readByte()) {
                case 1 -> Optional.of(readVersion1(in));
                case VERSION -> Optional.of(readVersion2(in));
                default -> Optional.empty();
            };
            return response.filter(StoredResponse::canBeSent);
        } catch (IOException | ArrayIndexOutOfBoundsException unreadable) {
            return Optional.empty();
        }
    }

    private static StoredResponse readVersion2(DataInputStream in) throws IOException {
        int marks = in.readByte();
        int status = in.readShort();
        Entity entity = Entity.values()[in.readByte()];
        String type = in.readUTF();
        return new StoredResponse(
                status,
                type.isEmpty() ? Optional.empty() : Optional.of(new Type(type, (marks & OPEN) != 0)),
                (marks & PACKED) == 0 ? HeaderLines.read(in) : HeaderLines.unpacked(HeaderLines.read(in)),
                entity,
                body(in),
                (marks & FINISHED) != 0);
    }

    /**
     * Version 1 is read but no longer written. The release that wrote it passed every replay through the application's filters.
     *
     * <pre>
     *   short   status
     *   byte    content type: 0 none, 1 named, 2 left open; then text, unless none
     *   short, then text and text each   headers
     *   byte    body: 0 none, 1 bytes, 2 text; then int and the body, unless none
     * </pre>
     */
    private static StoredResponse readVersion1(DataInputStream in) throws IOException {
        int status = in.readShort();
        int named = in.readByte();
        Optional<Type> type = named == 0 ? Optional.empty() : Optional.of(new Type(in.readUTF(), named == OPEN));
        List<Header> headers = HeaderLines.read(in);
        Entity entity = Entity.values()[in.readByte()];
        Bytes body = entity == Entity.NONE ? Bytes.empty() : body(in);
        if (named < 0 || named > OPEN || entity == Entity.OBJECT || in.available() > 0) {
            throw new IOException("No response of version 1");
        }
        return new StoredResponse(status, type, headers, entity, body, false);
    }

    private static Bytes body(DataInputStream in) throws IOException {
        if (in.readInt() != in.available()) {
            throw new IOException("No body");
        }
        return Bytes.of(in.readAllBytes());
    }

    /**
     * What was tampered with, or was written by another runtime, can be anything: it would fail in the runtime that writes
     * it, or be more headers than one.
     */
    boolean canBeSent() {
        return status >= 200
                && status <= 599
                && (entity != Entity.NONE || body.length() == 0)
                && type.map(named -> isMediaType(named.text())).orElse(true)
                && headers.stream().allMatch(StoredResponse::isHeader);
    }

    private static boolean isMediaType(String text) {
        if (!isValue(text)) {
            return false;
        }
        try {
            MediaType type = MediaType.valueOf(text);
            return !type.isWildcardType() && !type.isWildcardSubtype();
        } catch (RuntimeException unreadable) { // Runtimes do not agree on which.
            return false;
        }
    }

    private static boolean isHeader(Header header) {
        return !header.name().isEmpty()
                && header.name().chars().allMatch(StoredResponse::isTokenCharacter)
                && isValue(header.value())
                && (!Header.isUrl(header.name()) || isUrl(header.value()));
    }

    private static boolean isTokenCharacter(int character) {
        return character < 0x7f && (Character.isLetterOrDigit(character) || TOKEN_MARKS.indexOf(character) >= 0);
    }

    /** Beyond ASCII all are allowed: applications write the bytes of UTF-8 as characters, for names of files. */
    private static boolean isValue(String value) {
        return value.chars().noneMatch(character -> (character < ' ' && character != '\t') || character == 0x7f);
    }

    private static boolean isUrl(String value) {
        try {
            return !URI.create(value).toString().isEmpty();
        } catch (IllegalArgumentException unreadable) {
            return false;
        }
    }
}
