// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.bench;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;

/** Endpoints of one server that are measured by turns. */
record HttpRivals(List<HttpRival> all) {
    /**
     * Sends equally many requests to each endpoint. The time is fixed, since {@link Load#untilCompiled} cannot see the
     * server's JIT compiler. Most of it has one caller, which leaves the compiler a processor.
     */
    void warmUp(int callers, Duration time, PostgresUnderTest postgres, Collection<String> databases) throws Exception {
        for (int threads : List.of(1, callers, 1, 1, callers, 1)) {
            Load.Done done = Load.of(threads, time.dividedBy(6))
                    .run((caller, number) ->
                            all.get((int) (number % all.size())).work().call(caller, number));
            System.out.println("  warm-up with " + threads + ": " + Series.number(done.perSecond()) + " a second");
            for (String database : databases) {
                postgres.analyze(database);
            }
        }
    }

    /**
     * Returns the requests per second by name, for as many rounds as fit into the time. Each round measures every
     * endpoint, in a new order, so that none always inherits the deferred work of the same neighbour.
     */
    Map<String, Series> rates(Load slice, Duration time) throws Exception {
        Map<String, Series> rates = new LinkedHashMap<>();
        all.forEach(rival -> rates.put(rival.name(), new Series(new ArrayList<>())));
        List<HttpRival> order = new ArrayList<>(all);
        Random random = new Random(1);
        Instant end = Instant.now().plus(time);
        do {
            Collections.shuffle(order, random);
            for (HttpRival rival : order) {
                rates.get(rival.name()).values().add(rival.measure(slice));
            }
        } while (Instant.now().isBefore(end));
        return rates;
    }
}
