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
 * Copies a response body after it has passed the application's stream wrappers, because a wrapper can mask data that
 * the writer has written.
 */
final class WireCopy {
    private final BodyCopy stream;
    private final int limit;
    private volatile Consumer<Optional<Bytes>> onEnd = body -> {};
    private volatile Optional<StoredResponse> written = Optional.empty();

    WireCopy(OutputStream client, int limit) {
        this.limit = limit;
        this.stream = new BodyCopy(client, limit, body -> onEnd.accept(body));
    }

    OutputStream stream() {
        return stream;
    }

    /** Receives the response as it was before the stream wrappers, or empty if it could not be copied. */
    void written(Optional<StoredResponse> response) {
        written = response;
    }

    /** Runs the interceptors and the writer, and reports the response when its last byte has passed. */
    void send(WriterInterceptorContext context, Consumer<Optional<StoredResponse>> sent) throws IOException {
        Map<String, List<Object>> before = ResponseHeaders.copied(context.getHeaders());
        onEnd = body -> sent.accept(
                written.flatMap(inner -> body.map(outer -> asSent(inner, outer, before, context.getHeaders()))));
        context.proceed();
        if (context.getOutputStream() == stream || stream.isOver()) {
            stream.end();
            return;
        }
        if (!Jersey.closesStreamLast(context)) {
            // A wrapper can hold bytes back until it is closed, which not every runtime does.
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
     * Returns the response to store. If the wrappers have changed more than the compression, it has their output and is
     * marked as verbatim. Otherwise it has the writer's output, so that a retry can choose its own encoding.
     */
    private StoredResponse asSent(
            StoredResponse inner, Bytes outer, Map<String, List<Object>> before, Map<String, List<Object>> headers) {
        List<String> encoding = ResponseHeaders.texts(headers).getOrDefault(HttpHeaders.CONTENT_ENCODING, List.of());
        Optional<Bytes> decoded = decoded(outer, headers, limit);
        if (outer.equals(inner.body()) || decoded.equals(Optional.of(inner.body()))) {
            return inner;
        }
        // The interceptors will not run for a verbatim replay, so the headers that they have set are stored, too.
        Map<String, List<String>> added = ResponseHeaders.changed(before, headers);
        added.put(HttpHeaders.CONTENT_ENCODING, decoded.isPresent() ? List.of() : encoding);
        return inner.with(inner.type().orElseThrow(), inner.entity(), decoded.orElse(outer))
                .with(added)
                .noting(StoredResponse.VERBATIM, "true");
    }

    /** Returns a body without its gzip or deflate encoding, or nothing if it has none or is larger than the limit. */
    static Optional<Bytes> decoded(Bytes body, Map<String, List<Object>> headers, int limit) {
        String encoding =
                String.join(",", ResponseHeaders.texts(headers).getOrDefault(HttpHeaders.CONTENT_ENCODING, List.of()));
        if (!encoding.matches("gzip|deflate")) {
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
