// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.demo;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import jakarta.json.Json;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.idempotent.it.Installation;
import io.idempotent.it.SampleClient;
import io.idempotent.testing.Loopback;

/**
 * The page on which one watches the demonstration, and takes part in it. This process serves it, which is there before the
 * server of the desk and outlives Redis. Thread-safe.
 */
final class DemoPage implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(DemoPage.class.getName());

    private static final Map<String, String> FILES = Map.of(
            "/", "text/html;charset=UTF-8", "/page.css", "text/css", "/page.js", "text/javascript;charset=UTF-8");

    private static final String POLICY =
            "default-src 'none'; script-src 'self'; style-src 'self'; connect-src 'self'; img-src data:;"
                    + " frame-ancestors 'none'";

    private final Plan plan;
    private final HttpServer server;
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final Map<SampleClient.Method, Progress> progress = new ConcurrentHashMap<>();
    private volatile Optional<Visitor> visitor = Optional.empty();

    DemoPage(Plan plan) {
        this.plan = plan;
        try {
            this.server = HttpServer.create(new InetSocketAddress(Loopback.address(), 0), 0);
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
        server.setExecutor(threads);
        server.createContext("/", this::answer);
        server.start();
    }

    URI address() {
        return URI.create("http://" + Loopback.HOST + ":" + server.getAddress().getPort() + "/");
    }

    /** From now on there is something to see. */
    void open(Installation installation) {
        visitor = Optional.of(new Visitor(installation));
    }

    /** The planned part is over. */
    void invite() {
        visitor.ifPresent(Visitor::invite);
    }

    void show(SampleClient.Method method, Progress deliveries) {
        progress.put(method, deliveries);
    }

    @Override
    public void close() {
        server.stop(0);
        threads.shutdownNow();
    }

    private void answer(HttpExchange exchange) throws IOException {
        try (exchange) {
            String path = exchange.getRequestURI().getPath();
            exchange.getResponseHeaders().set("Content-Security-Policy", POLICY);
            exchange.getResponseHeaders().set("Cache-Control", "no-store");
            if (FILES.containsKey(path)) {
                send(exchange, FILES.get(path), file(path.equals("/") ? "/page.html" : path));
            } else if (path.equals("/state")) {
                send(exchange, "application/json", state().toString().getBytes(StandardCharsets.UTF_8));
            } else if (isAsked(exchange) && visitor.isPresent()) {
                exchange.sendResponseHeaders(act(visitor.get(), path.substring(1)), -1);
            } else {
                exchange.sendResponseHeaders(404, -1);
            }
        }
    }

    /** Runs a visitor's action, and returns the status of the response. */
    private static int act(Visitor visitor, String name) {
        try {
            return visitor.does(name) ? 204 : 409;
        } catch (RuntimeException failed) {
            LOG.log(System.Logger.Level.ERROR, "An action of the demo's page has failed", failed);
            return 500;
        }
    }

    /** Pages of other sites cannot send this header. */
    private static boolean isAsked(HttpExchange exchange) {
        return exchange.getRequestMethod().equals("POST")
                && exchange.getRequestHeaders().containsKey("X-Requested-By");
    }

    private static void send(HttpExchange exchange, String type, byte[] body) throws IOException {
        exchange.getResponseHeaders().set("Content-Type", type);
        exchange.sendResponseHeaders(200, body.length);
        exchange.getResponseBody().write(body);
    }

    private static byte[] file(String name) throws IOException {
        try (InputStream file = DemoPage.class.getResourceAsStream(name.substring(1))) {
            return file.readAllBytes();
        }
    }

    private JsonObject state() {
        JsonObjectBuilder state =
                Json.createObjectBuilder().add("payments", plan.notifications()).add("deliveries", plan.deliveries());
        visitor.ifPresent(present -> {
            for (SampleClient.Method method : SampleClient.Method.values()) {
                state.add(method.book(), book(method, present.entries(method)));
            }
            present.describe(state);
        });
        return state.build();
    }

    /** How often each payment is in a book, and how much too much that is. */
    private JsonObjectBuilder book(SampleClient.Method method, List<JsonObject> entries) {
        Map<String, List<BigDecimal>> amounts = entries.stream()
                .filter(entry -> entry.getString("channel").equals(plan.channel()))
                .collect(Collectors.groupingBy(
                        entry -> entry.getString("notifyId"),
                        Collectors.mapping(
                                entry -> entry.getJsonNumber("amount").bigDecimalValue(), Collectors.toList())));
        BigDecimal surplus = amounts.values().stream()
                .flatMap(rows -> rows.stream().skip(1))
                .reduce(BigDecimal.ZERO, BigDecimal::add);
        int[] rows = IntStream.range(0, plan.notifications())
                .map(number ->
                        amounts.getOrDefault(Plan.notifyId(number), List.of()).size())
                .toArray();
        return Json.createObjectBuilder()
                .add(
                        "answered",
                        Optional.ofNullable(progress.get(method))
                                .map(Progress::done)
                                .orElse(0))
                .add("surplus", surplus)
                .add("otherRows", entries.size() - IntStream.of(rows).sum())
                .add("rows", Json.createArrayBuilder(IntStream.of(rows).boxed().toList()));
    }
}
