// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.bench;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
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
        String database = createDatabase();
        String databaseOfPrevious = createDatabase();
        try (DurableApplication application = new DurableApplication(postgres, postgres.port(), database, Map.of());
                Calls previous = PreviousRelease.start(
                        postgres.inboxSql(),
                        postgres.pool(postgres.port(), databaseOfPrevious),
                        Map.of(),
                        Workload.ONE_INSERT)) {
            Ledger ledger = application.bean(Ledger.class);
            LongSupplier runs = () -> ledger.runs() + previous.executions();
            Iterator<Callable<?>> earlier = previous.ofFeatures(factors).iterator();
            List<Feature> features = new ArrayList<>();
            for (JavaFeatures.Pair pair : new JavaFeatures(application).at(factors)) {
                features.add(new Feature(pair, pair.library().inPreviousRelease(earlier.next())));
            }
            Load.untilCompiled(() -> warmUp(features, runs));
            postgres.analyze(database);
            postgres.analyze(databaseOfPrevious);
            List<CostsPart.Cell> cells = new ArrayList<>();
            for (Feature feature : features) {
                cells.add(compare(feature, runs));
            }
            return cells;
        }
    }

    private record Feature(JavaFeatures.Pair pair, Way previous) {}

    private String createDatabase() throws SQLException {
        String database = postgres.createDatabase();
        for (String table : HandWrittenFeatures.TABLES) {
            postgres.execute(database, table);
        }
        return database;
    }

    private static boolean warmUp(List<Feature> features, LongSupplier runs) throws Exception {
        for (Feature feature : features) {
            for (Way way : List.of(
                    feature.pair().library(), feature.previous(), feature.pair().rival())) {
                nanosPerCall(way, runs, WARM_UP_SLICE);
            }
        }
        return true;
    }

    private CostsPart.Cell compare(Feature feature, LongSupplier runs) throws Exception {
        JavaFeatures.Pair pair = feature.pair();
        Series library = new Series(new ArrayList<>());
        Series previous = new Series(new ArrayList<>());
        Series rival = new Series(new ArrayList<>());
        for (int round = 0; round < Math.max(1, length.inProportion(ROUNDS)); round++) {
            library.values().add(nanosPerCall(pair.library(), runs, SLICE));
            previous.values().add(nanosPerCall(feature.previous(), runs, SLICE));
            rival.values().add(nanosPerCall(pair.rival(), runs, SLICE));
        }
        System.out.printf(
                "  %s, size %d: %,.0f µs, %,.0f in %s, and %,.0f by hand%n",
                pair.feature(),
                pair.factor(),
                library.median() / 1000,
                previous.median() / 1000,
                PreviousRelease.VERSION,
                rival.median() / 1000);
        return new CostsPart.Cell(
                pair.feature(), pair.factor(), library.over(rival), Optional.of(library.over(previous)));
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
