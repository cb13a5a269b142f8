// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.bench;

import java.time.Duration;
import java.util.Map;
import java.util.stream.IntStream;

/** Measures the rivals that send the same order, and reports them as one table. */
record HttpTable(Page page, String title, HttpRivals rivals) {
    static final String PLAIN = "no annotation";
    static final String INBOX = "hand-written inbox";
    static final int CALLERS = 32;

    private static final String TO_INBOX = "throughput, to the inbox";

    private static final Load BUSY = Load.of(CALLERS, Duration.ofMillis(200));
    private static final Load QUIET = Load.of(1, Duration.ofMillis(50));

    // The time that each rival gets, in all of its slices.
    private static final Duration BUSY_TIME = Duration.ofSeconds(20);
    private static final Duration QUIET_TIME = Duration.ofSeconds(2);

    void measure(Setting setting) throws Exception {
        System.out.println("  " + title);
        Map<String, Series> busy = rates(BUSY, BUSY_TIME, setting.length());
        Map<String, Series> quiet = rates(QUIET, QUIET_TIME, setting.length());
        Grid grid = new Grid();
        for (HttpRival rival : rivals.all()) {
            String name = rival.name();
            if (name.equals(PLAIN)) {
                continue;
            }
            grid.add(name, "commits", rival.commits());
            grid.add(name, "throughput, to no annotation", busy.get(name).over(busy.get(PLAIN)));
            if (name.equals(INBOX)) {
                grid.add(name, TO_INBOX, 1);
            } else {
                grid.add(name, TO_INBOX, busy.get(name).over(busy.get(INBOX)));
            }
            grid.add(name, "added ms for one caller", addedMillis(quiet.get(name), quiet.get(PLAIN)));
        }
        grid.publish(setting.report(), page, title);
        setting.report()
                .text("Requests per second with " + PLAIN + ": "
                        + busy.get(PLAIN).text() + ", and for one caller "
                        + quiet.get(PLAIN).text());
    }

    private Map<String, Series> rates(Load slice, Duration timeOfEach, Length length) throws Exception {
        return rivals.rates(
                slice, length.inProportion(timeOfEach.multipliedBy(rivals.all().size())));
    }

    private static Series addedMillis(Series rates, Series plainRates) {
        return new Series(IntStream.range(0, rates.values().size())
                .mapToObj(round -> 1000 / rates.values().get(round)
                        - 1000 / plainRates.values().get(round))
                .toList());
    }
}
