// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package shop;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.BiFunction;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;

import static java.nio.charset.StandardCharsets.UTF_8;

/** Stands between the shop's clients and their bank, and spoils the next requests as a test asks. */
final class Gateway implements AutoCloseable {
    enum Fault {
        /** The bank gets the request, and the connection breaks before the response. */
        BROKEN_CONNECTION,
        /** The bank gets the request, and the client gets 504. */
        TIMEOUT,
        /** The client gets 409 with {@code Retry-After}, as if its first request were still running. */
        IN_PROGRESS
    }

    private final Queue<Fault> faults = new ConcurrentLinkedQueue<>();
    private final BiFunction<String, String, HttpResponse<String>> bank;
    private final HttpServer server;

    /** The bank is a function of a request's key and body. */
    Gateway(BiFunction<String, String, HttpResponse<String>> bank) throws IOException {
        this.bank = bank;
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/transfers", this::handle);
        server.start();
    }

    String url() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    void spoilNext(Fault... next) {
        faults.addAll(List.of(next));
    }

    private void handle(HttpExchange exchange) throws IOException {
        try (exchange) {
            String body = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
            Fault fault = faults.poll();
            if (fault == Fault.IN_PROGRESS) {
                exchange.getResponseHeaders().set("Retry-After", "1");
                exchange.sendResponseHeaders(409, -1);
                return;
            }
            var response = bank.apply(exchange.getRequestHeaders().getFirst("Idempotency-Key"), body);
            if (fault == Fault.TIMEOUT) {
                exchange.sendResponseHeaders(504, -1);
            } else if (fault == null) {
                exchange.getResponseHeaders().set("Content-Type", "application/json");
                exchange.sendResponseHeaders(response.statusCode(), 0);
                exchange.getResponseBody().write(response.body().getBytes(UTF_8));
            }
        }
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
