// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.warehouse;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.HttpTimeoutException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntFunction;

import io.idempotent.it.warehouse.app.Kind;
import io.idempotent.it.warehouse.app.WarehouseResource;
import io.idempotent.testing.Eventually;

/** Sends requests, and retries them with the same key as the manual says. Thread-safe. */
final class Client {
    /** Only a call that hangs reaches this limit, however busy the machine is. */
    static final Duration LIMIT = Duration.ofMinutes(4);

    /** This is the {@code Retry-After} of all rejections here. */
    private static final Duration RETRY_PAUSE = Duration.ofSeconds(1);

    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final Map<String, String> tokens = new ConcurrentHashMap<>();
    private final IntFunction<URI> nodes;
    private final boolean hasTokenEndpoint;

    /** The function returns the URL of the application on node 0 or 1. */
    Client(IntFunction<URI> nodes, boolean hasTokenEndpoint) {
        this.nodes = nodes;
        this.hasTokenEndpoint = hasTokenEndpoint;
    }

    /** Sends the first try to the given node, and each retry to the other node than the try before it. */
    Delivery deliver(Request request, int firstNode, boolean failsAtFirst) throws InterruptedException {
        long end = System.nanoTime() + LIMIT.toNanos();
        List<Try> tries = new ArrayList<>();
        while (true) {
            int number = tries.size();
            Try last = send(request.forTry(number), (firstNode + number) % 2, failsAtFirst && number == 0);
            tries.add(last);
            if (!last.needsRetry() || last.endedAt() - end > 0) {
                return new Delivery(tries);
            }
            Eventually.pause(RETRY_PAUSE);
        }
    }

    private Try send(Request request, int node, boolean fails) throws InterruptedException {
        long sentAt = System.nanoTime();
        try {
            String key = request.kind() == Kind.ORDER && hasTokenEndpoint ? getToken(request, node) : request.key();
            HttpResponse<String> response = send(post(node, request.path())
                    .header("Idempotency-Key", key)
                    .header(WarehouseResource.FAIL, String.valueOf(fails)));
            return new Try(request, node, sentAt, System.nanoTime(), response.statusCode(), response.body());
        } catch (IOException failed) {
            int status = failed instanceof HttpTimeoutException ? Try.HANGS : Try.NO_RESPONSE;
            return new Try(request, node, sentAt, System.nanoTime(), status, failed.toString());
        }
    }

    /** All tries and duplicates of an order have one token. */
    private String getToken(Request order, int node) throws IOException, InterruptedException {
        if (!tokens.containsKey(order.key())) {
            HttpResponse<String> response = send(post(node, "idempotent/token"));
            if (response.statusCode() != 201) {
                throw new IOException("No token: " + response.body());
            }
            tokens.putIfAbsent(
                    order.key(), response.body().replaceFirst("(?s).*\"token\"\\s*:\\s*\"([^\"]*)\".*", "$1"));
        }
        return tokens.getOrDefault(order.key(), "");
    }

    /** Sends a request that only disturbs the others. It changes no stock, so its failure does not matter. */
    void disturb(int node, String path) throws InterruptedException {
        try {
            send(post(node, "warehouse/" + path));
        } catch (IOException nodeIsDown) {
            // The other node gets the later ones.
        }
    }

    private HttpRequest.Builder post(int node, String path) {
        return HttpRequest.newBuilder(nodes.apply(node).resolve("api/" + path))
                .timeout(LIMIT)
                .POST(BodyPublishers.noBody());
    }

    private HttpResponse<String> send(HttpRequest.Builder request) throws IOException, InterruptedException {
        return http.send(request.build(), BodyHandlers.ofString());
    }
}
