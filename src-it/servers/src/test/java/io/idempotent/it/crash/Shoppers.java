// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.crash;

import java.io.IOException;
import java.io.StringReader;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

import jakarta.json.Json;
import jakarta.json.JsonReader;

import io.idempotent.it.crash.node.upgrade.Login;
import io.idempotent.it.crash.node.upgrade.Login.Caller;
import io.idempotent.it.hidden.HiddenFieldCases;
import io.idempotent.it.hidden.Wire;
import io.idempotent.it.ordinary.OrdinaryCases;
import io.idempotent.testing.Eventually;

import static org.assertj.core.api.Assertions.assertThat;

/** The clients of the rolling upgrade. They retry after 409 and 503, and expect success otherwise. */
final class Shoppers implements AutoCloseable {
    private static final int AT_ONCE = 16;
    private static final Duration LIMIT = Duration.ofSeconds(90);
    private static final Duration BEFORE_RETRY = Duration.ofMillis(50);

    private final HttpClient client =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final ExecutorService senders = Executors.newFixedThreadPool(AT_ONCE);
    private final ExecutorService crowd = Executors.newFixedThreadPool(6 * AT_ONCE);
    private final Map<Order, Set<Reply>> replies = new ConcurrentHashMap<>();
    private final Set<Kind> kinds = EnumSet.of(Kind.RESERVED, Kind.CLAIMED, Kind.HEADER, Kind.TOKEN);
    private int orders;

    enum Kind {
        RESERVED,
        CLAIMED,
        VOLATILE,
        HEADER,
        TOKEN,
        /** The resource method has a header key, and parses the body itself. */
        TEXT,
        /** The resource method itself has the key expression, and returns a plain record. */
        RECORD,
        /** The resource method has a key expression, and returns a JPA entity. */
        ENTITY,
        /** The resource method has a header key, and returns a JPA entity in a {@code Response}. */
        HEADER_ENTITY,
        /** The resource method has a key expression, and returns a {@code Response} with only a status. */
        STATUS,
        /** The resource method has a key expression, and is void. */
        VOID;

        boolean hasReceipt() {
            return this != STATUS && this != VOID;
        }

        boolean needsJpa() {
            return this == ENTITY || this == HEADER_ENTITY;
        }

        String path() {
            return (needsJpa() ? "api/bookings/" : "api/payments/") + name().toLowerCase(Locale.ROOT);
        }

        int status() {
            return switch (this) {
                case RECORD, ENTITY -> 200;
                case STATUS, VOID -> 204;
                default -> 201;
            };
        }
    }

    /** Says how the JSON of an order is written. */
    enum Body {
        PLAIN,
        /** It has 70 KB, most of them in the remark. */
        LARGE,
        WITH_BYTE_ORDER_MARK;

        String write(String members) {
            return switch (this) {
                case PLAIN -> "{" + members + "}";
                case LARGE -> "{" + members + ", \"remark\": \"" + "x".repeat(70 * 1024) + "\"}";
                case WITH_BYTE_ORDER_MARK -> "\uFEFF{" + members + "}";
            };
        }
    }

    /** The key is sent as a header, which only some kinds read. */
    record Order(Kind kind, String id, String key, String amount, Body body, Caller caller) {
        Order withAmount(String other) {
            return new Order(kind, id, key, other, body, caller);
        }

        Order withBody(Body other) {
            return new Order(kind, id, key, amount, other, caller);
        }
    }

    record Reply(String contentType, String location, String body) {
        /** Returns the id of the booking that the response reports. */
        String entry() {
            return field(body, "entry");
        }
    }

    /** Adds a kind to those of {@link #newOrders}. */
    void alsoOrder(Kind kind) {
        kinds.add(kind);
    }

    /** So many new orders of each durable kind, with tokens from a node. */
    List<Order> newOrders(int count, Node issuer) throws Exception {
        List<Order> fresh = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            for (Kind kind : kinds) {
                fresh.add(newOrder(kind, issuer));
            }
        }
        return fresh;
    }

    Order newOrder(Kind kind, Node issuer) throws Exception {
        return newOrder(kind, Caller.GUEST, issuer);
    }

    Order newOrder(Kind kind, Caller caller, Node issuer) throws Exception {
        String id = kind + "-" + ++orders;
        return new Order(kind, id, kind == Kind.TOKEN ? token(caller, issuer) : id, "99.90", Body.PLAIN, caller);
    }

    private String token(Caller caller, Node node) throws Exception {
        HttpResponse<String> response =
                send(HttpRequest.newBuilder(node.address().resolve("api/idempotent/token"))
                        .header(Login.HEADER, caller.name())
                        .POST(BodyPublishers.noBody()));
        assertThat(response.statusCode()).as(response.body()).isEqualTo(201);
        return field(response.body(), "token");
    }

    private static String field(String json, String name) {
        try (JsonReader reader = Json.createReader(new StringReader(json))) {
            return reader.readObject().getString(name);
        }
    }

    /** Sends each order to all of these nodes at once, and returns when all have succeeded. */
    void place(List<Order> placed, Node... nodes) throws Exception {
        place(senders, placed, nodes);
    }

    /** Does the same with the many clients of a flash sale. */
    void rush(List<Order> placed, Node... nodes) throws Exception {
        place(crowd, placed, nodes);
    }

    private void place(ExecutorService clients, List<Order> placed, Node... nodes) throws Exception {
        List<Callable<Void>> requests = new ArrayList<>();
        for (Order order : placed) {
            for (Node node : nodes) {
                requests.add(() -> place(order, node));
            }
        }
        for (Future<Void> request : clients.invokeAll(requests)) {
            request.get();
        }
    }

    private Void place(Order order, Node node) throws Exception {
        HttpResponse<String> response = send(order, node);
        assertThat(response.statusCode())
                .as("%s at the %s node: %s", order.id(), node.name(), response.body())
                .isEqualTo(order.kind().status());
        replies.computeIfAbsent(order, first -> ConcurrentHashMap.newKeySet())
                .add(new Reply(
                        response.headers().firstValue("Content-Type").orElse(""),
                        response.headers().firstValue("Location").orElse(""),
                        response.body()));
        return null;
    }

    private static boolean isGone(HttpResponse<String> response) {
        return response.statusCode() == 409 && response.body().contains("answer-gone");
    }

    HttpResponse<String> send(Order order, Node node) throws IOException, InterruptedException {
        return send(request(order, node));
    }

    /** Does not retry. */
    HttpResponse<String> sendOnce(Order order, Node node) throws IOException, InterruptedException {
        return client.send(request(order, node).timeout(LIMIT).build(), BodyHandlers.ofString());
    }

    private static HttpRequest.Builder request(Order order, Node node) {
        String path = order.kind().path() + "?till=3&clerk=a%20b";
        String members = "\"id\": \"%s\", \"articles\": [\"thé\", \"cup\"], \"amount\": %s"
                .formatted(order.id(), order.amount());
        return HttpRequest.newBuilder(node.address().resolve(path))
                .header("Content-Type", "application/json")
                .header("Idempotency-Key", order.key())
                .header(Login.HEADER, order.caller().name())
                .POST(BodyPublishers.ofString(order.body().write(members)));
    }

    /** Pays behind an undeclared provider, and does not retry. */
    HttpResponse<String> sendAudited(String id, Node node) throws IOException, InterruptedException {
        return client.send(
                HttpRequest.newBuilder(node.address().resolve("api/payments/audited"))
                        .timeout(LIMIT)
                        .header("Content-Type", "application/json")
                        .POST(BodyPublishers.ofString(
                                "{\"id\": \"%s\", \"articles\": [], \"amount\": 1}".formatted(id)))
                        .build(),
                BodyHandlers.ofString());
    }

    private HttpResponse<String> send(HttpRequest.Builder request) throws IOException, InterruptedException {
        Instant deadline = Instant.now().plus(LIMIT);
        while (true) {
            Wire.newHeaders().forEach(request::setHeader);
            HttpResponse<String> response = client.send(request.timeout(LIMIT).build(), BodyHandlers.ofString());
            if (!Set.of(409, 503).contains(response.statusCode())
                    || isGone(response)
                    || Instant.now().isAfter(deadline)) {
                return response;
            }
            Eventually.pause(BEFORE_RETRY);
        }
    }

    /** Returns the generated test of ordinary retries for a node. The application has no authentication. */
    OrdinaryCases guestsOf(Node node) {
        HiddenFieldCases.Client guest = new HiddenFieldCases.Client() {
            @Override
            public CompletableFuture<HttpResponse<byte[]>> post(String path, Map<String, String> headers) {
                HttpRequest.Builder request = HttpRequest.newBuilder(
                                node.address().resolve("api/" + path))
                        .timeout(LIMIT)
                        .POST(BodyPublishers.noBody());
                headers.forEach(request::header);
                return client.sendAsync(request.build(), BodyHandlers.ofByteArray());
            }

            @Override
            public Map<String, String> login(String user) {
                return Map.of();
            }
        };
        return new OrdinaryCases(guest, node::log);
    }

    /** The distinct responses that each order got. */
    Map<Order, Set<Reply>> replies() {
        return replies;
    }

    @Override
    public void close() {
        senders.shutdownNow();
        crowd.shutdownNow();
    }
}
