// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.bench;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.function.UnaryOperator;

import org.jspecify.annotations.Nullable;

/**
 * Posts one body to one URL. The callers share the processors with the server, so this uses the JDK's blocking
 * client, which does its I/O on the caller's thread.
 */
final class Endpoint {
    static {
        // The client keeps only five idle connections by default.
        System.setProperty("http.maxConnections", "1000");
        // A silent retry would hide a failed request.
        System.setProperty("sun.net.http.retryPost", "false");
        // The header Origin is restricted.
        System.setProperty("sun.net.http.allowRestrictedHeaders", "true");
    }

    /** A successful response. */
    record Response(String body, UnaryOperator<@Nullable String> headers) {}

    private final URI address;
    private final byte[] body;
    private final String mediaType;

    Endpoint(URI address, byte[] body) {
        this(address, body, "application/json");
    }

    Endpoint(URI address, byte[] body, String mediaType) {
        this.mediaType = mediaType;
        this.address = address;
        this.body = body.clone();
    }

    Response post(String key) throws IOException {
        return post(Map.of("Idempotency-Key", key));
    }

    /** Sends a request, which must succeed. */
    Response post(Map<String, String> headers) throws IOException {
        HttpURLConnection connection = (HttpURLConnection) address.toURL().openConnection(Proxy.NO_PROXY);
        connection.setReadTimeout((int) Load.REQUEST_TIMEOUT.toMillis());
        connection.setRequestProperty("Content-Type", mediaType);
        connection.setRequestProperty("Accept", "application/json");
        headers.forEach(connection::setRequestProperty);
        connection.setDoOutput(true);
        try (OutputStream request = connection.getOutputStream()) {
            request.write(body);
        }
        int status = connection.getResponseCode();
        if (status / 100 != 2) {
            throw new IllegalStateException(address + " returned " + status + ": " + read(connection.getErrorStream()));
        }
        return new Response(read(connection.getInputStream()), connection::getHeaderField);
    }

    private static String read(@Nullable InputStream stream) throws IOException {
        try (stream) {
            return stream == null ? "" : new String(stream.readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
