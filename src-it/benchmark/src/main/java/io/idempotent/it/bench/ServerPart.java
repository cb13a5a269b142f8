// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.bench;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

import io.idempotent.it.PayaraMicro;
import io.idempotent.it.Payment;
import io.idempotent.it.SampleClient;

/** End to end: the sample on Payara Micro, a booking whose key is reserved or claimed against its unguarded twin. */
final class ServerPart implements Part {
    private static final int CONNECTIONS = 64;
    private static final int MOST_SAMPLES = 1_000_000;
    private static final int SLICES = 6;

    /** The same booking. */
    private enum Way {
        UNGUARDED("unguarded", "api/unguarded/callbacks/bench"),
        RESERVED("reserved", "api/callbacks/bench"),
        CLAIMED("claimed", "api/claimed/callbacks/bench");

        private final String label;
        private final String path;

        Way(String label, String path) {
            this.label = label;
            this.path = path;
        }
    }

    @Override
    public void run(Setting setting) throws Exception {
        Path directory = Files.createDirectories(setting.directory().resolve("server-" + System.nanoTime()));
        Path war = Path.of(System.getProperty("sample.war")).toAbsolutePath();
        try (RedisUnderTest redis = RedisUnderTest.start();
                PayaraMicro server = PayaraMicro.startForBenchmark(
                        directory,
                        List.of("--deploy", war.toString(), "--contextroot", "/"),
                        "api/ledger",
                        Map.of("IDEMPOTENT_REDIS_ADDRESS", redis.address()))) {
            HttpClient client =
                    HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
            measure(setting.report(), client, server.address(), seconds(setting.length()));
        }
    }

    private static int seconds(Length length) {
        return length.isFull() ? Integer.getInteger("bench.server-seconds", 36) : 6;
    }

    private static void measure(Report report, HttpClient client, URI address, int seconds) throws Exception {
        Duration slice = Duration.ofMillis(seconds * 1000L / (Way.values().length * SLICES));
        Map<Way, Latencies> latencies = new EnumMap<>(Way.class);
        Map<Way, List<Double>> rates = new EnumMap<>(Way.class);
        for (int round = -3; round < SLICES; round++) {
            for (Way way : Way.values()) {
                Latencies kept = round < 0
                        ? new Latencies(MOST_SAMPLES)
                        : latencies.computeIfAbsent(way, any -> new Latencies(MOST_SAMPLES));
                double rate = rate(client, address.resolve(way.path), slice, kept);
                if (round >= 0) {
                    rates.computeIfAbsent(way, any -> new ArrayList<>()).add(rate);
                }
            }
        }
        tell(report, latencies, rates, seconds);
    }

    private static double rate(HttpClient client, URI path, Duration length, Latencies kept) throws Exception {
        return Load.of(CONNECTIONS, length)
                .run((caller, number) -> {
                    String body = Payment.fresh().json();
                    HttpRequest request = HttpRequest.newBuilder(path)
                            .timeout(Load.REQUEST_TIMEOUT)
                            .header("Content-Type", "application/json")
                            .header("X-Signature", SampleClient.signature("bench", body))
                            .POST(HttpRequest.BodyPublishers.ofString(body))
                            .build();
                    long begin = System.nanoTime();
                    HttpResponse<String> answer = client.send(request, HttpResponse.BodyHandlers.ofString());
                    kept.add(System.nanoTime() - begin);
                    if (answer.statusCode() != 200) {
                        throw new IllegalStateException(answer + ": " + answer.body());
                    }
                })
                .perSecond();
    }

    private static void tell(Report report, Map<Way, Latencies> latencies, Map<Way, List<Double>> rates, int seconds) {
        Series unguarded = new Series(rates.get(Way.UNGUARDED));
        List<List<String>> rows = new ArrayList<>();
        for (Way way : Way.values()) {
            Series share = new Series(rates.get(way)).over(unguarded);
            Latencies found = latencies.get(way);
            rows.add(List.of(
                    way.label,
                    new Series(rates.get(way)).text(),
                    share.text(),
                    Series.number(found.millis(0.5)),
                    Series.number(found.millis(0.99))));
        }
        report.table(
                "End to end: the sample on Payara Micro, Redis and H2, " + CONNECTIONS + " connections, " + seconds
                        + " s in slices by turns",
                List.of("", "bookings/s", "to unguarded", "p50 ms", "p99 ms"),
                rows);
    }
}
