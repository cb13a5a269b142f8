// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.bench;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** What the command line asks to measure. Maven passes an option that is not set as an empty string. */
final class Selection {
    /** The parts whose figures the manual publishes. */
    private static final String PUBLISHED =
            "inbox,async-commit,scale,redis,front,locks,outbox,cors,features,costs,endpoint,server,memory,startup";

    private Selection() {}

    static List<String> parts(List<String> known) {
        return names(
                "bench.only",
                option("bench.row").or(() -> option("bench.database")).isPresent() ? "inbox" : PUBLISHED,
                known);
    }

    static List<String> rows(List<String> known) {
        return names(
                "bench.row",
                "order,claimed,joined,result,reserved,auto-commit,batch,itemwise,duplicate,xa-joined,xa-batch",
                known);
    }

    static List<String> databases() {
        if (option("mysqld").isPresent()) {
            return databases(List.of("postgresql", "mariadb", "mysql"));
        }
        System.out.println("  MySQL is measured only with -Dmysqld=/path/to/mysqld");
        return databases(List.of("postgresql", "mariadb"));
    }

    private static List<String> databases(List<String> known) {
        return names("bench.database", String.join(",", known), known);
    }

    static int callers() {
        return option("bench.callers").map(Integer::parseInt).orElse(8);
    }

    static int connections() {
        return option("bench.connections").map(Integer::parseInt).orElse(callers() + 4);
    }

    /** The lines of the large order in the part {@code server}. */
    static int lines() {
        return option("bench.lines").map(Integer::parseInt).orElse(50);
    }

    /** What a proxy adds to each round trip to the database. */
    static Optional<Duration> latency() {
        return option("bench.latency-micros").map(micros -> Duration.ofNanos(Long.parseLong(micros) * 1000));
    }

    private static List<String> names(String option, String byDefault, List<String> known) {
        List<String> names = List.of(option(option).orElse(byDefault).split(","));
        if (!known.containsAll(names)) {
            throw new IllegalArgumentException(option + " is " + names + ". Choose from " + known);
        }
        return names;
    }

    private static Optional<String> option(String name) {
        return Optional.ofNullable(System.getProperty(name)).filter(value -> !value.isBlank());
    }
}
