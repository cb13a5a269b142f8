// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package checkout;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

import jakarta.json.bind.Jsonb;
import jakarta.json.bind.JsonbBuilder;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;

import static java.nio.charset.StandardCharsets.UTF_8;

/** Serves a simulated provider over HTTP, outside the shop's process. */
final class ProviderServer implements AutoCloseable {
    private static final Jsonb JSON = JsonbBuilder.create();

    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final SimulatedProvider provider;
    private final HttpServer server;

    ProviderServer(SimulatedProvider provider) throws IOException {
        this.provider = provider;
        server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        server.createContext("/", this::handle);
        server.setExecutor(threads);
        server.start();
    }

    /** Returns the settings with which the shop uses this provider. */
    Map<String, String> settings() {
        String url = "http://127.0.0.1:" + server.getAddress().getPort();
        return Map.of("provider.url", url, "provider.callback-secret", Callbacks.SECRET);
    }

    /** An exception closes the connection without a response. */
    private void handle(HttpExchange exchange) throws IOException {
        try (exchange) {
            byte[] body = JSON.toJson(response(exchange)).getBytes(UTF_8);
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
        }
    }

    private Object response(HttpExchange exchange) {
        String[] target = exchange.getRequestURI().toString().split("=", 2);
        return switch (target[0]) {
            case "/charges" -> {
                var sent = JSON.fromJson(exchange.getRequestBody(), HttpPaymentProvider.ChargeRequest.class);
                yield provider.charge(sent.key(), sent.order(), sent.round(), sent.cents(), sent.card());
            }
            case "/refunds" -> {
                var sent = JSON.fromJson(exchange.getRequestBody(), HttpPaymentProvider.RefundRequest.class);
                yield provider.refund(sent.key(), sent.charge(), sent.number(), sent.cents());
            }
            case "/charges?key" -> provider.findCharge(target[1]).stream().toList();
            case "/refunds?key" -> provider.findRefund(target[1]).stream().toList();
            case "/charge?id" -> provider.getCharge(target[1]);
            case "/refunds?charge" -> provider.getRefunds(target[1]);
            default -> throw new IllegalArgumentException("The provider has no such endpoint");
        };
    }

    @Override
    public void close() {
        server.stop(0);
        threads.shutdownNow();
    }
}
