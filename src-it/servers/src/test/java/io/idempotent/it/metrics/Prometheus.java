// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.metrics;

import java.io.File;
import java.io.IOException;
import java.io.StringReader;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import jakarta.json.Json;
import jakarta.json.JsonObject;

import io.idempotent.it.ChildProcess;
import io.idempotent.it.server.BuildOutputs;
import io.idempotent.it.server.Http;
import io.idempotent.testing.Eventually;
import io.idempotent.testing.Loopback;
import io.idempotent.testing.Page;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A real Prometheus on loopback. The times of its alerts are shortened; {@code .ci/alerts-test.yml} tests the real times.
 */
final class Prometheus implements AutoCloseable {
    static final String FIRING = "ALERTS{alertstate='firing'}";
    static final Duration LIMIT = Duration.ofMinutes(3);

    private final ChildProcess process;
    private final Http api;

    /** Starts a Prometheus with the manual's configuration and alerts. */
    static Prometheus startAsInManual(URI firstNode, URI secondNode) throws IOException {
        String targets = "targets: ['%s', '%s']".formatted(firstNode.getAuthority(), secondNode.getAuthority());
        String configuration = Page.of("operations/monitoring.md")
                .blocks("yaml")
                .get(0)
                .replaceAll("targets: .*", targets)
                .replace("15s", "2s");
        assertThat(configuration).contains(targets);
        return new Prometheus(configuration, Page.source("docs/alerts.yml"));
    }

    /** Starts a Prometheus, whose configuration finds the rules in {@code alerts.yml}. */
    Prometheus(String configuration, String rules) throws IOException {
        Path directory = BuildOutputs.newDirectory("prometheus");
        Files.writeString(directory.resolve("prometheus.yml"), configuration);
        Files.writeString(directory.resolve("alerts.yml"), shorten(rules));

        String address = Loopback.HOST + ":" + Loopback.freePort();
        ProcessBuilder program = new ProcessBuilder(
                "prometheus",
                "--config.file=prometheus.yml",
                "--storage.tsdb.path=data",
                "--web.listen-address=" + address);
        process = ChildProcess.start(program.directory(directory.toFile()), directory.resolve("prometheus.log"));
        api = new Http(URI.create("http://" + address + "/"));
        assertThat(Eventually.becomesTrue(
                        Duration.ofMinutes(1), () -> process.lastLines(50).contains("Server is ready")))
                .as(() -> process.lastLines(50))
                .isTrue();
    }

    static boolean isInstalled() {
        return Stream.of(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator, -1))
                .anyMatch(folder -> Files.isExecutable(Path.of(folder, "prometheus")));
    }

    /** Turns each minute into four seconds, and the thresholds of an age into ten seconds. */
    private static String shorten(String rules) {
        return Pattern.compile("(\\d+)m\\b")
                .matcher(rules)
                .replaceAll(minutes -> 4 * Integer.parseInt(minutes.group(1)) + "s")
                .replaceAll("> 3\\d+", "> 10");
    }

    /** Waits until these alerts fire, and no others. They must be in alphabetical order. */
    void awaitOnly(String... alerts) {
        await(FIRING, () -> labels(FIRING, "alertname").stream().sorted().toList(), List.of(alerts));
    }

    void awaitValues(String query, Double... values) {
        await(query, () -> values(query), List.of(values));
    }

    /** Waits until the query of each panel has a number. */
    void awaitData(Panels panels) {
        panels.queries()
                .forEach((title, query) -> assertThat(Eventually.becomesTrue(
                                LIMIT, () -> values(query).stream().anyMatch(Double::isFinite)))
                        .as("the panel '%s' has data", title)
                        .isTrue());
    }

    private static <T> void await(String query, Supplier<T> result, T expected) {
        assertThat(Eventually.becomesTrue(LIMIT, () -> result.get().equals(expected)))
                .withFailMessage(() -> query + " is " + result.get() + ", and not " + expected)
                .isTrue();
    }

    /** Returns the current value of each series that a query finds. */
    List<Double> values(String query) {
        return evaluate(query)
                .map(series -> Double.valueOf(series.getJsonArray("value").getString(1)))
                .toList();
    }

    /** Returns one label of each series that a query finds. */
    List<String> labels(String query, String label) {
        return evaluate(query)
                .map(series -> series.getJsonObject("metric").getString(label))
                .toList();
    }

    private Stream<JsonObject> evaluate(String query) {
        String response = api.get("v1/query?query=" + URLEncoder.encode(query, StandardCharsets.UTF_8));
        return Json.createReader(new StringReader(response))
                .readObject()
                .getJsonObject("data")
                .getJsonArray("result")
                .getValuesAs(JsonObject.class)
                .stream();
    }

    @Override
    public void close() {
        process.close();
    }
}
