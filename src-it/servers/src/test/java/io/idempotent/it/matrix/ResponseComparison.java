// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.matrix;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;

import io.idempotent.it.server.Http;
import io.idempotent.testing.Eventually;
import org.assertj.core.api.SoftAssertions;

import static org.assertj.core.api.Assertions.assertThat;

/** Compares the responses of the same methods with and without the annotation: status, headers and bytes. */
record ResponseComparison(Http http, String resource, List<String> keyTypes) {
    static final List<String> KEY_TYPES = List.of("header", "optional", "token", "argument", "claimed");

    private static final String KEY = "Idempotency-Key";

    /** The ways to shape a response that every runtime has. */
    static void assertStandardShapes(Http http) {
        ResponseComparison shapes = new ResponseComparison(http, "shapes", KEY_TYPES);
        shapes.assertSame("entity", "list", "response", "generic", "text", "intercepted", "undeclared");
        shapes.assertSame("stream", "asked", "view", "viewResponse");
        new ResponseComparison(http, "shapes", List.of("header", "argument", "claimed"))
                .assertRetries("entity", "view", "flagged", "filterStream", "interceptorStream");
        new ResponseComparison(http, "shapes", List.of("header", "argument")).assertRetries("stream");
        shapes.assertAnotherUserIsRejected("intercepted", "entity", "asked", "view");
    }

    /** Retries after the response, after the client has hung up, and before the response. */
    void assertRetries(String... methods) {
        SoftAssertions.assertSoftly(all -> {
            for (String method : methods) {
                String plain = seen(http.call(path("plain", method)));
                all.assertThat(plain).as(method).startsWith("20").doesNotContain("SECRET");
                for (String keyType : keyTypes) {
                    String path = path(keyType, method);
                    assertSent(all, path, key(keyType), plain);
                    all.assertThat(afterHangUp(path, key(keyType)))
                            .as("%s after a hang-up", path)
                            .isEqualTo(unframed(plain));
                    all.assertThat(beforeResponse(path, key(keyType)))
                            .as("%s before the response", path)
                            .containsAnyOf(unframed(plain), "in-progress");
                }
            }
        });
    }

    private void assertAnotherUserIsRejected(String... methods) {
        for (String method : methods) {
            String key = key("argument");
            assertThat(seen(http.call(path("argument", method), Map.of(KEY, key))))
                    .startsWith("20");
            assertThat(unframed(seen(http.call(path("argument", method), Map.of(KEY, key, "X-User", "bob")))))
                    .as("%s for another user", method)
                    .contains("not-allowed");
        }
    }

    private String afterHangUp(String path, String key) {
        URI address = http.address(path);
        try (Socket client = new Socket(address.getHost(), address.getPort())) {
            client.getOutputStream()
                    .write(String.join(
                                    "\r\n",
                                    "POST " + address.getRawPath() + " HTTP/1.1",
                                    "Host: " + address.getAuthority(),
                                    KEY + ": " + key,
                                    "X-Pause: " + key,
                                    "Content-Length: 0",
                                    "",
                                    "")
                            .getBytes(StandardCharsets.US_ASCII));
            http.awaitGate(key);
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
        http.openGate(key);
        return unframed(seen(retry(path, key)));
    }

    /** The duplicate may wait for the response, so the gate opens once it has passed the request filters. */
    private String beforeResponse(String path, String key) {
        CompletableFuture<?> first = http.callLater(path, Map.of(KEY, key, "X-Pause", key));
        http.awaitGate(key);
        http.openGate(key + "-arrival");
        CompletableFuture<HttpResponse<byte[]>> duplicate =
                http.callLater(path, Map.of(KEY, key, "X-Arrival", key + "-arrival"));
        http.awaitGate(key + "-arrival");
        http.openGate(key);
        first.join();
        return unframed(seen(duplicate.join()));
    }

    /**
     * Also stages a crash after the commit. The node survives it, so the library takes it for a filter that has thrown,
     * and rebuilds no response.
     */
    void assertSame(String... methods) {
        SoftAssertions.assertSoftly(all -> {
            for (String method : methods) {
                String plain = seen(http.call(path("plain", method)));
                all.assertThat(plain)
                        .as(method)
                        .startsWith("20")
                        .contains("Ann")
                        .doesNotContain("SECRET");
                all.assertThat(seen(http.call(path("optional", method))))
                        .as("%s without a key", method)
                        .isEqualTo(plain);
                for (String keyType : keyTypes) {
                    assertSent(all, path(keyType, method), key(keyType), plain);
                    String retry = afterCrash(path(keyType, method), key(keyType));
                    all.assertThat(retry)
                            .as("%s after a crash", path(keyType, method))
                            .contains("answer-gone");
                }
            }
        });
    }

    private void assertSent(SoftAssertions all, String path, String key, String plain) {
        all.assertThat(seen(http.call(path, Map.of(KEY, key)))).as(path).isEqualTo(plain);
        HttpResponse<byte[]> replay = retry(path, key);
        all.assertThat(unframed(seen(replay))).as("replay of %s", path).isEqualTo(unframed(plain));
        all.assertThat(replay.headers().firstValue("X-Seen-As-Replay"))
                .as("filters of %s", path)
                .isPresent();
    }

    private String afterCrash(String path, String key) {
        http.call(path, Map.of(KEY, key, "X-Crash", "1"));
        return unframed(seen(retry(path, key)));
    }

    /** The client can have its response before the request has ended. */
    private HttpResponse<byte[]> retry(String path, String key) {
        AtomicReference<HttpResponse<byte[]>> last = new AtomicReference<>();
        Eventually.becomesTrue(Duration.ofSeconds(20), () -> {
            last.set(http.call(path, Map.of(KEY, key)));
            return !Http.text(last.get()).contains("in-progress");
        });
        return last.get();
    }

    private String path(String keyType, String method) {
        return resource + "/" + keyType + "/" + method;
    }

    private String key(String keyType) {
        return keyType.equals("token") ? http.token() : UUID.randomUUID().toString();
    }

    private static String seen(HttpResponse<byte[]> response) {
        Map<String, List<String>> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        headers.putAll(response.headers().map());
        List.of("Date", "Connection", "Idempotent-Replayed", "X-Seen-As-Replay").forEach(headers::remove);
        return response.statusCode()
                + headers.entrySet().stream().map(header -> " " + header).collect(Collectors.joining()) + " "
                + new String(response.body(), StandardCharsets.ISO_8859_1);
    }

    /** A replay knows its length. */
    private static String unframed(String seen) {
        return seen.replaceAll("(?i) (content-length|transfer-encoding)=\\S+", "");
    }
}
