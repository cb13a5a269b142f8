// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.feature.reconcile;

import java.time.Clock;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;

import io.idempotent.internal.operator.Instrument;
import io.idempotent.internal.operator.Instrument.Kind;
import io.idempotent.internal.operator.Metrics;
import io.idempotent.spi.Monitoring.InDoubt;

/** Defines the metrics of the calls whose outcome is unknown. */
public final class InDoubtMetrics {
    private InDoubtMetrics() {}

    public static List<Instrument> of(Supplier<List<InDoubt>> inDoubt, Clock clock) {
        Function<InDoubt, Number> age = found -> Metrics.seconds(Duration.between(found.oldest(), clock.instant()));
        return List.of(
                new Instrument(
                        "idempotent.in_doubt.calls",
                        Kind.LONG_GAUGE,
                        "{call}",
                        "Calls whose outcome is unknown, on all nodes",
                        () -> byOperation(inDoubt.get(), InDoubt::calls)),
                new Instrument(
                        "idempotent.in_doubt.age",
                        Kind.DOUBLE_GAUGE,
                        Metrics.SECONDS,
                        "Age of the oldest call in doubt",
                        () -> byOperation(inDoubt.get(), age)));
    }

    private static Map<Map<String, String>, Number> byOperation(List<InDoubt> all, Function<InDoubt, Number> value) {
        Map<Map<String, String>, Number> series = new HashMap<>();
        all.forEach(found -> series.put(Map.of(Metrics.OPERATION, found.operation()), value.apply(found)));
        return series;
    }
}
