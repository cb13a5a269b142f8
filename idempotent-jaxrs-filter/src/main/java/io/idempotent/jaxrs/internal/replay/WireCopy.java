// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.internal.replay;

import java.io.ByteArrayInputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.zip.GZIPInputStream;
import java.util.zip.InflaterInputStream;

import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.ext.WriterInterceptorContext;

import io.idempotent.jaxrs.internal.platform.Jersey;
import io.idempotent.spi.Bytes;

/**
 * Copies a response body for storage as it goes to the client, after all output streams that the application's filters
 * and interceptors have wrapped around it. Copying the writer's output is not enough, because such a wrapper can mask
 * data.
 */
final class WireCopy {
    private final BodyCopy stream;
    private final int limit;
    private volatile Optional<StoredResponse> written = Optional.empty();

    WireCopy(OutputStream client, int limit) {
        this.limit = limit;
        this.stream = new BodyCopy(client, limit);
    }

    OutputStream stream() {
        return stream;
    }

    /**
     * Receives the response with the body as the message body writer produced it, before any stream wrapper changed it.
     * The argument is empty if that body could not be copied.
     */
    void written(Optional<StoredResponse> response) {
        written = response;
    }

    /**
     * Runs the writer interceptors and the writer, and passes the copied response to {@code sent} once the whole body
     * has been written.
     */
    void send(WriterInterceptorContext context, Consumer<Optional<StoredResponse>> sent) throws IOException {
        Map<String, List<Object>> before = ResponseHeaders.copied(context.getHeaders());
        stream.begin(body -> sent.accept(
                written.flatMap(inner -> body.map(outer -> asSent(inner, outer, before, context.getHeaders())))));
        context.proceed();
        if (context.getOutputStream() == stream || stream.isOver()) {
            stream.end();
            return;
        }
        if (!Jersey.closesStreamLast(context)) {
            // Close the application's stream wrapper here, because it can hold bytes back until it is closed, and not
            // every runtime closes it.
            context.getOutputStream().close();
            context.setOutputStream(stream);
            stream.end();
            return;
        }
        context.setOutputStream(new FilterOutputStream(context.getOutputStream()) {
            @Override
            public void write(byte[] bytes, int offset, int length) throws IOException {
                out.write(bytes, offset, length);
            }

            @Override
            public void close() throws IOException {
                out.close();
                stream.end();
            }
        });
    }

    /**
     * Chooses which body is stored. If the application's stream wrappers have left the body unchanged or only
     * compressed it, the writer's output is stored, so that a retry can choose its own compression. Otherwise the
     * wrappers' output is stored, and is marked so that a replay does not pass it through the wrappers again.
     */
    private StoredResponse asSent(
            StoredResponse inner, Bytes outer, Map<String, List<Object>> before, Map<String, List<Object>> headers) {
        List<String> encoding = ResponseHeaders.texts(headers).getOrDefault(HttpHeaders.CONTENT_ENCODING, List.of());
        Optional<Bytes> decoded = decoded(outer, headers, limit);
        if (outer.equals(inner.body()) || decoded.equals(Optional.of(inner.body()))) {
            return inner;
        }
        // A stream wrapper has changed the body, so store the wrapper's output. A replay of that output skips the
        // writer interceptors, so also store the headers that they have set, which can say how to read the body.
        Map<String, List<String>> added = ResponseHeaders.changed(before, headers);
        added.put(HttpHeaders.CONTENT_ENCODING, decoded.isPresent() ? List.of() : encoding);
        return inner.with(inner.type().orElseThrow(), inner.entity(), decoded.orElse(outer))
                .with(added)
                .noting(StoredResponse.VERBATIM, "true");
    }

    /**
     * Decompresses a body that is encoded with gzip or deflate. Returns empty if the body has no such encoding, is
     * malformed, or exceeds the limit after decompression.
     */
    static Optional<Bytes> decoded(Bytes body, Map<String, List<Object>> headers, int limit) {
        String encoding =
                String.join(",", ResponseHeaders.texts(headers).getOrDefault(HttpHeaders.CONTENT_ENCODING, List.of()));
        if (!encoding.equals("gzip") && !encoding.equals("deflate")) {
            return Optional.empty();
        }
        InputStream packed = new ByteArrayInputStream(body.toArray());
        try (InputStream plain =
                encoding.equals("gzip") ? new GZIPInputStream(packed) : new InflaterInputStream(packed)) {
            byte[] bytes = plain.readNBytes(limit);
            return plain.read() < 0 ? Optional.of(Bytes.of(bytes)) : Optional.empty();
        } catch (IOException otherFormat) {
            return Optional.empty();
        }
    }
}
