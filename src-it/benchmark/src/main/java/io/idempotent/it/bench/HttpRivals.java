// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.bench;

import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Endpoints of one server that each insert a row into the table {@code ledger}, and are measured by turns. */
final class HttpRivals {
    private final HttpClient client =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final Map<Way, String> databases = new LinkedHashMap<>();
    private final PostgresUnderTest postgres;

    HttpRivals(PostgresUnderTest postgres) {
        this.postgres = postgres;
    }

    void add(String name, String database, Way.Call call) {
        databases.put(Way.first(name, call), database);
    }

    /** Sends a POST request, which must succeed. */
    HttpResponse<String> post(HttpRequest.Builder request) throws IOException, InterruptedException {
        HttpResponse<String> response = client.send(
                request.timeout(Load.REQUEST_TIMEOUT)
                        .POST(HttpRequest.BodyPublishers.noBody())
                        .build(),
                HttpResponse.BodyHandlers.ofString());
        if (response.statusCode() / 100 != 2) {
            throw new IllegalStateException(response + ": " + response.body());
        }
        return response;
    }

    /**
     * Sends equally many requests to each endpoint, because each WAR has its own copy of the library's classes. The time
     * is fixed, since {@link Load#untilCompiled} cannot see the server's JIT compiler. Most of it has one caller, which
     * leaves the compiler a processor.
     */
    void warmUp(int callers, Duration time) throws Exception {
        List<Way> all = List.copyOf(databases.keySet());
        for (int threads : List.of(1, callers, 1, 1, callers, 1)) {
            Load.of(threads, time.dividedBy(6))
                    .run((caller, number) ->
                            all.get((int) (number % all.size())).work().call(caller, number));
            for (String database : Set.copyOf(databases.values())) {
                postgres.analyze(database);
            }
        }
    }

    /** Returns the calls per second by name. Each round measures every endpoint, in rotating order. */
    Map<String, Series> rates(Load slice, int rounds) throws Exception {
        Map<String, Series> rates = new LinkedHashMap<>();
        List<Way> order = new ArrayList<>(databases.keySet());
        for (int round = 0; round < Math.max(2, rounds); round++) {
            for (Way way : order) {
                rates.computeIfAbsent(way.name(), any -> new Series(new ArrayList<>()))
                        .values()
                        .add(way.measure(() -> rows(way), slice).perSecond());
            }
            Collections.rotate(order, 1);
        }
        return rates;
    }

    private long rows(Way way) {
        try {
            return postgres.number(databases.get(way), "SELECT count(*) FROM ledger");
        } catch (SQLException failure) {
            throw new IllegalStateException(failure);
        }
    }
}
