// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.bench;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.function.LongSupplier;

/** Measures slices of one {@link Way} on a database, and adds up what they cost. */
final class Meter {
    private static final int MAX_SAMPLES = 200_000;

    private final DatabaseUnderTest server;
    private final LongSupplier executions;
    private final Latencies latencies = new Latencies(MAX_SAMPLES);
    private final Way way;
    private final Load load;
    private final List<Load.Done> slices = new ArrayList<>();
    private long serverMicros;
    private long clientMicros;

    Meter(DatabaseUnderTest server, LongSupplier executions, Way way, Load load) {
        this.server = server;
        this.executions = executions;
        this.way = way.timed(latencies);
        this.load = load;
    }

    static void warmUp(List<Meter> meters) throws Exception {
        Load.untilCompiled(() -> {
            for (Meter meter : meters) {
                meter.slice();
            }
            return true;
        });
    }

    static List<Series> rates(Length length, List<Meter> meters) throws Exception {
        return Rounds.rates(
                length,
                meters.stream().<Callable<Double>>map(meter -> meter::slice).toList());
    }

    /** Messages a second in one more slice. */
    double slice() throws Exception {
        DatabaseUnderTest.Cpu cpu = server.spentOn(() -> slices.add(way.measure(executions, load)));
        serverMicros += cpu.server();
        clientMicros += cpu.client();
        return slices.get(slices.size() - 1).perSecond();
    }

    long messages() {
        return slices.stream().mapToLong(Load.Done::calls).sum();
    }

    /** Over all slices. */
    String costs() {
        Load.Done all = new Load.Done(
                messages(), slices.stream().mapToLong(Load.Done::nanos).sum());
        return String.format(
                Locale.ROOT,
                "%s: %,.0f a second, each with %,d µs of database CPU and %,d µs of application CPU; 99th percentile %.1f ms",
                way.name(),
                all.perSecond(),
                serverMicros / all.calls(),
                clientMicros / all.calls(),
                latencies.millis(0.99));
    }
}
