// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.metrics;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Stream;

import com.sun.net.httpserver.HttpServer;
import io.idempotent.testing.Eventually;
import io.idempotent.testing.Loopback;

import static org.assertj.core.api.Assertions.assertThat;

/** Stands in for an OpenTelemetry Collector. It does not decode the exports, whose strings are plain text in Protobuf. */
final class OtlpReceiver implements AutoCloseable {
    private static final String PAGE = "operations/servers.md";

    private final HttpServer server = HttpServer.create(new InetSocketAddress(Loopback.address(), 0), 0);
    private final Queue<String> exports = new ConcurrentLinkedQueue<>();

    OtlpReceiver() throws IOException {
        server.createContext("/", exchange -> {
            try (exchange) {
                exports.add(exchange.getRequestURI() + " "
                        + new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.ISO_8859_1));
                exchange.sendResponseHeaders(200, -1);
            }
        });
        server.start();
    }

    /** Returns the manual's settings, with this receiver as the collector, and with frequent exports. */
    String settings() throws IOException {
        return ManualSettings.findBlock(PAGE, "properties", "otel.exporter.otlp.endpoint")
                        .replaceAll(
                                "http://.*",
                                "http://" + Loopback.HOST + ":"
                                        + server.getAddress().getPort())
                + "otel.metric.export.interval=2000\n";
    }

    /** Returns the variable with which the manual names a node. */
    static Map<String, String> environment() throws IOException {
        String[] variable = ManualSettings.findBlock(PAGE, "sh", "OTEL_")
                .replace("export ", "")
                .strip()
                .split("=", 2);
        return Map.of(variable[0], variable[1]);
    }

    void assertReceivesMetricsAndSpans() {
        await(
                "/v1/metrics",
                "service.instance.id",
                "node-1",
                "shop-production",
                "idempotent.call.duration",
                "idempotent.datasource.up");
        await("/v1/traces", "till-pay");
    }

    private void await(String... texts) {
        assertThat(Eventually.becomesTrue(
                        Duration.ofMinutes(2),
                        () -> exports.stream()
                                .anyMatch(export -> Stream.of(texts).allMatch(export::contains))))
                .as("one of %d exports has %s", exports.size(), List.of(texts))
                .isTrue();
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
