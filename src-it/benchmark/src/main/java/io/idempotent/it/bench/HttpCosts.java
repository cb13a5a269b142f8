// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.bench;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

import io.idempotent.it.PayaraMicro;
import io.idempotent.testing.archive.Libraries;

/**
 * Measures what a request costs the whole machine: callers, Payara Micro and PostgreSQL saturate the processors, so the
 * cost is the inverse of the throughput.
 */
final class HttpCosts {
    private static final int CALLERS = 8;
    private static final Duration WARM_UP = Duration.ofSeconds(180);
    private static final Duration TIME_OF_PAIR = Duration.ofSeconds(8);
    private static final Load SLICE = Load.of(CALLERS, Duration.ofMillis(200));
    private static final String LIBRARY = "library";

    private record Pair(String feature, int factor, HttpRival library, HttpRival inbox) {}

    private final PostgresUnderTest postgres;
    private final Setting setting;

    HttpCosts(PostgresUnderTest postgres, Setting setting) {
        this.postgres = postgres;
        this.setting = setting;
    }

    List<CostsPart.Cell> measure(List<Integer> factors) throws Exception {
        Path directory = Files.createDirectories(setting.directory().resolve("costs-" + System.nanoTime()));
        String database = postgres.createDatabase();
        try (PayaraMicro server = ServerPart.deploy(
                        directory,
                        ServerPart.poolOfTheGuide(postgres.port(), database),
                        Map.of(
                                OrderRequests.SQL,
                                ServerPart.pack(Libraries.own(), ServerPart.LOCAL_DATASOURCE, ""),
                                OrderRequests.RIVALS,
                                ServerPart.packWithoutLibrary(ServerPart.LOCAL_DATASOURCE)));
                LedgerCounters counters = new LedgerCounters(postgres, database)) {
            OrderRequests requests = new OrderRequests(server.address(), counters);
            List<Pair> pairs =
                    factors.stream().flatMap(factor -> pairs(requests, factor)).toList();
            new HttpRivals(pairs.stream()
                            .flatMap(pair -> Stream.of(pair.library(), pair.inbox()))
                            .toList())
                    .warmUp(CALLERS, setting.length().inProportion(WARM_UP), postgres, List.of(database));
            List<CostsPart.Cell> cells = new ArrayList<>();
            for (Pair pair : pairs) {
                Map<String, Series> rates = new HttpRivals(List.of(pair.library(), pair.inbox()))
                        .rates(SLICE, setting.length().inProportion(TIME_OF_PAIR));
                cells.add(new CostsPart.Cell(
                        pair.feature(),
                        pair.factor(),
                        rates.get(HttpTable.INBOX).over(rates.get(LIBRARY)),
                        Optional.empty()));
            }
            return cells;
        }
    }

    private static Stream<Pair> pairs(OrderRequests requests, int factor) {
        byte[] order = OrderBodies.withLines(50 * factor);
        String json = "application/json";
        HttpRival inbox = rival(requests, HttpTable.INBOX, "inbox", order, json);
        return Stream.of(
                new Pair(
                        "HTTP: header key, 50 lines of JSON",
                        factor,
                        rival(requests, LIBRARY, "header", order, json),
                        inbox),
                new Pair(
                        "HTTP: token, and the request that fetches it",
                        factor,
                        requests.withToken(LIBRARY, OrderRequests.SQL, order),
                        inbox),
                new Pair("HTTP: key expression", factor, rival(requests, LIBRARY, "expression", order, json), inbox),
                withMediaType(
                        requests,
                        "HTTP: form of 50 fields",
                        factor,
                        OrderBodies.asForm(50 * factor),
                        "application/x-www-form-urlencoded"),
                withMediaType(
                        requests, "HTTP: 50 lines of XML", factor, OrderBodies.asXml(50 * factor), "application/xml"),
                withMediaType(
                        requests,
                        "HTTP: multipart of 100 KB",
                        factor,
                        OrderBodies.asUpload(100_000 * factor),
                        "multipart/form-data; boundary=" + OrderBodies.BOUNDARY));
    }

    private static Pair withMediaType(
            OrderRequests requests, String feature, int factor, byte[] body, String mediaType) {
        return new Pair(
                feature,
                factor,
                rival(requests, LIBRARY, "media/header", body, mediaType),
                rival(requests, HttpTable.INBOX, "media/inbox", body, mediaType));
    }

    private static HttpRival rival(OrderRequests requests, String name, String path, byte[] body, String mediaType) {
        String war = name.equals(LIBRARY) ? OrderRequests.SQL : OrderRequests.RIVALS;
        Endpoint endpoint = new Endpoint(requests.server().resolve(war + "/api/orders/" + path), body, mediaType);
        return new HttpRival(name, requests.counters(), endpoint::post);
    }
}
