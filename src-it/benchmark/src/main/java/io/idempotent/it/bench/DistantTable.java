// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.bench;

import java.time.Duration;
import java.util.List;
import java.util.Map;

/** Measures rivals whose database is behind a network and has a slower disk, like a managed database. */
record DistantTable(HttpRivals rivals) {
    static final Duration ROUND_TRIP = Duration.ofMillis(1);
    static final Duration FLUSH = Duration.ofNanos(1_500_000);

    private static final String TITLE = "100 bytes, with 1 ms for each round trip and 1.5 ms more for each flush";
    private static final Duration SLICE = Duration.ofMillis(300);
    private static final Duration TIME = Duration.ofSeconds(40);

    void measure(Setting setting) throws Exception {
        System.out.println("  " + TITLE);
        Grid grid = new Grid();
        for (int callers : List.of(1, HttpTable.CALLERS)) {
            String load = callers == 1 ? "1 caller" : callers + " callers";
            Map<String, Series> rates =
                    rivals.rates(Load.of(callers, SLICE), setting.length().inProportion(TIME));
            Series inbox = rates.remove(HttpTable.INBOX);
            rates.forEach((name, rate) -> grid.add(name, "throughput, to the inbox, with " + load, rate.over(inbox)));
            setting.report().text("Requests per second of the distant inbox with " + load + ": " + inbox.text());
        }
        grid.publish(setting.report(), Page.INTERNALS, TITLE);
    }
}
