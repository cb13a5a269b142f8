// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.bench;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;

/** Measures the processor time of the thread that makes a Java call. The database's own time is not included. */
final class JavaCosts {
    private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();
    private static final Duration SLICE = Duration.ofMillis(40);
    private static final Duration WARM_UP_SLICE = Duration.ofMillis(15);
    private static final int ROUNDS = 24;

    private final PostgresUnderTest postgres;
    private final Length length;

    JavaCosts(PostgresUnderTest postgres, Length length) {
        this.postgres = postgres;
        this.length = length;
    }

    List<CostsPart.Cell> measure(List<Integer> factors) throws Exception {
        String database = postgres.createDatabase();
        for (String table : HandWrittenFeatures.TABLES) {
            postgres.execute(database, table);
        }
        try (DurableApplication application = new DurableApplication(postgres, postgres.port(), database, Map.of())) {
            LongSupplier runs = application.bean(Ledger.class)::runs;
            List<JavaFeatures.Pair> pairs = new JavaFeatures(application).at(factors);
            Load.untilCompiled(() -> warmUp(pairs, runs));
            postgres.analyze(database);
            List<CostsPart.Cell> cells = new ArrayList<>();
            for (JavaFeatures.Pair pair : pairs) {
                cells.add(new CostsPart.Cell(pair.feature(), pair.factor(), compare(pair, runs)));
            }
            return cells;
        }
    }

    private static boolean warmUp(List<JavaFeatures.Pair> pairs, LongSupplier runs) throws Exception {
        for (JavaFeatures.Pair pair : pairs) {
            nanosPerCall(pair.library(), runs, WARM_UP_SLICE);
            nanosPerCall(pair.rival(), runs, WARM_UP_SLICE);
        }
        return true;
    }

    private Series compare(JavaFeatures.Pair pair, LongSupplier runs) throws Exception {
        Series library = new Series(new ArrayList<>());
        Series rival = new Series(new ArrayList<>());
        for (int round = 0; round < Math.max(1, length.inProportion(ROUNDS)); round++) {
            library.values().add(nanosPerCall(pair.library(), runs, SLICE));
            rival.values().add(nanosPerCall(pair.rival(), runs, SLICE));
        }
        System.out.printf(
                "  %s, size %d: %,.0f and %,.0f µs%n",
                pair.feature(), pair.factor(), library.median() / 1000, rival.median() / 1000);
        return library.over(rival);
    }

    /** Fails if the work has run more or less often than the way promises. */
    private static double nanosPerCall(Way way, LongSupplier runs, Duration slice) throws Exception {
        long runsBefore = runs.getAsLong();
        long end = System.nanoTime() + slice.toNanos();
        long cpuBefore = THREADS.getCurrentThreadCpuTime();
        long calls = 0;
        do {
            way.work().call(0, calls++);
        } while (System.nanoTime() - end < 0);
        long cpu = THREADS.getCurrentThreadCpuTime() - cpuBefore;
        long ran = runs.getAsLong() - runsBefore;
        if (ran != calls * way.runs()) {
            throw new IllegalStateException(way.name() + " ran " + ran + " times in " + calls + " calls");
        }
        return (double) cpu / calls;
    }
}
