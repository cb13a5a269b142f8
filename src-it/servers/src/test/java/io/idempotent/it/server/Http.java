// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.server;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Flow;
import java.util.concurrent.TimeUnit;
import java.util.zip.GZIPInputStream;

import io.idempotent.testing.Eventually;

/** The scenarios' HTTP interface, seen from outside. */
public final class Http {
    private static final Duration LIMIT = Duration.ofSeconds(60);

    /**
     * Helidon sends the 500 of an unmapped exception with keep-alive, and then closes the connection. No later request
     * may get that connection, so threads share none.
     */
    @SuppressWarnings("ThreadLocalUsage") // A later server on the same port must not get these connections.
    private final ThreadLocal<HttpClient> client = ThreadLocal.withInitial(
            () -> HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build());

    private final URI api;

    public Http(URI address) {
        this.api = address.resolve("api/");
    }

    public URI address(String path) {
        return api.resolve(path);
    }

    public HttpResponse<byte[]> call(String path) {
        return send(request(path).POST(BodyPublishers.noBody()));
    }

    public HttpResponse<byte[]> keyed(String path, String key, String body) {
        return send(keyedRequest(path, key, body));
    }

    /** A form whose body follows its headers after a pause. */
    public HttpResponse<byte[]> form(String path, String key, String fields, Duration pause) {
        byte[] body = fields.getBytes(StandardCharsets.US_ASCII);
        Executor later = CompletableFuture.delayedExecutor(pause.toMillis(), TimeUnit.MILLISECONDS);
        Flow.Publisher<ByteBuffer> late =
                reader -> later.execute(() -> BodyPublishers.ofByteArray(body).subscribe(reader));
        return send(keyedRequest(path, key, "")
                .setHeader("Content-Type", "application/x-www-form-urlencoded")
                .POST(BodyPublishers.fromPublisher(late, body.length)));
    }

    public HttpResponse<byte[]> json(String method, String path, String body) {
        return send(request(path)
                .header("Content-Type", "application/json")
                .header("Accept", "application/json, text/plain")
                .method(method, BodyPublishers.ofString(body)));
    }

    /** Without login. */
    public HttpResponse<byte[]> strange(String path, String key, String body) {
        return send(keyedRequest(path, key, body).header("X-Stranger", "1"));
    }

    /** A webhook, whose sender has no login. */
    public HttpResponse<byte[]> delivery(String path, String id, String type, String body, String signature) {
        return send(request(path)
                .header("X-Stranger", "1")
                .header("webhook-id", id)
                .header("X-Signature", signature)
                .header("Content-Type", type)
                .POST(BodyPublishers.ofString(body)));
    }

    /** Without a body. */
    public HttpResponse<byte[]> call(String path, Map<String, String> headers) {
        HttpRequest.Builder request = request(path).POST(BodyPublishers.noBody());
        headers.forEach(request::header);
        return send(request);
    }

    /** Through the application's own filters. */
    public HttpResponse<byte[]> ofCustomer(String customer, String path, String key, String body) {
        return send(keyedRequest(path, key, body).header("X-Customer", customer));
    }

    public CompletableFuture<HttpResponse<byte[]>> callLater(String path, Map<String, String> headers) {
        HttpRequest.Builder request = request(path).POST(BodyPublishers.noBody());
        headers.forEach(request::header);
        return client.get().sendAsync(request.build(), BodyHandlers.ofByteArray());
    }

    public CompletableFuture<HttpResponse<byte[]>> callLater(String path) {
        return client.get()
                .sendAsync(request(path).POST(BodyPublishers.noBody()).build(), BodyHandlers.ofByteArray());
    }

    public CompletableFuture<HttpResponse<byte[]>> keyedLater(String path, String key, String body) {
        return client.get().sendAsync(keyedRequest(path, key, body).build(), BodyHandlers.ofByteArray());
    }

    public long effects(String key) {
        return Long.parseLong(get("effects/" + key));
    }

    public HttpResponse<byte[]> getIfNoneMatch(String path, String entityTag) {
        return send(request(path)
                .header("Accept", "*/*")
                .header("If-None-Match", entityTag)
                .GET());
    }

    public String get(String path) {
        HttpResponse<byte[]> answer = send(request(path).GET());
        if (answer.statusCode() != 200) {
            throw new IllegalStateException(answer + ": " + text(answer));
        }
        return text(answer);
    }

    /** Until an execution stands at the gate. */
    public void awaitGate(String key) {
        awaitGate(key, new CompletableFuture<>());
    }

    /** Until the execution of a request stands at the gate; a response that comes before tells why it does not. */
    public void awaitGate(String key, CompletableFuture<HttpResponse<byte[]>> request) {
        boolean isReached =
                Eventually.becomesTrue(LIMIT, () -> request.isDone() || Boolean.parseBoolean(get("gates/" + key)));
        if (request.isDone()) {
            throw new IllegalStateException("Answered before it came to the gate: " + text(request.join()));
        }
        if (!isReached) {
            throw new IllegalStateException("No execution came to the gate");
        }
    }

    public void openGate(String key) {
        HttpResponse<byte[]> answer = send(request("gates/" + key).PUT(BodyPublishers.noBody()));
        if (answer.statusCode() / 100 != 2) {
            throw new IllegalStateException(answer + ": " + text(answer));
        }
    }

    public String token() {
        HttpResponse<byte[]> answer = call("idempotent/token");
        if (answer.statusCode() != 201) {
            throw new IllegalStateException(answer + ": " + text(answer));
        }
        return text(answer).replaceFirst("(?s).*\"token\"\\s*:\\s*\"([^\"]*)\".*", "$1");
    }

    public static String text(HttpResponse<byte[]> answer) {
        return new String(answer.body(), StandardCharsets.UTF_8);
    }

    /** The text of a response that came with gzip. */
    public static String unpacked(HttpResponse<byte[]> answer) {
        try (InputStream unpacked = new GZIPInputStream(new ByteArrayInputStream(answer.body()))) {
            return new String(unpacked.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    private HttpRequest.Builder keyedRequest(String path, String key, String body) {
        return request(path)
                .header("Idempotency-Key", '"' + key + '"')
                .header("Content-Type", "text/plain")
                .POST(BodyPublishers.ofString(body));
    }

    private HttpRequest.Builder request(String path) {
        return HttpRequest.newBuilder(api.resolve(path)).timeout(LIMIT);
    }

    private HttpResponse<byte[]> send(HttpRequest.Builder request) {
        try {
            HttpResponse<byte[]> response = client.get().send(request.build(), BodyHandlers.ofByteArray());
            if (response.statusCode() == 500) {
                client.remove();
            }
            return response;
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("Interrupted while a request runs", stopped);
        }
    }
}
