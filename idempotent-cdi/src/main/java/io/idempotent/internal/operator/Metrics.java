// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.operator;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.idempotent.internal.operator.Instrument.Kind;
import io.idempotent.internal.protocol.Renewals;
import io.idempotent.spi.Renewal;

/** Defines the metrics that the library publishes for every application. A feature defines its own. */
public final class Metrics {
    static final String DURATION = "idempotent.call.duration";
    static final String DURATION_DESCRIPTION = "Duration of idempotent calls, by outcome";
    public static final String OPERATION = "idempotent.operation";
    static final String OUTCOME = "idempotent.outcome";
    public static final String SECONDS = "s";

    /**
     * The bucket boundaries of the duration histogram, in seconds. They are the ones that OpenTelemetry recommends for
     * requests.
     */
    static final List<Double> BOUNDARIES =
            List.of(0.005, 0.01, 0.025, 0.05, 0.075, 0.1, 0.25, 0.5, 0.75, 1.0, 2.5, 5.0, 7.5, 10.0);

    private Metrics() {}

    /**
     * Returns these metrics, except the duration of calls, which is recorded from events instead of being read at each
     * export.
     */
    public static List<Instrument> instruments(Renewals renewals, Optional<BooleanSupplier> isRedisUp) {
        List<Instrument> all = new ArrayList<>();
        all.add(new Instrument(
                "idempotent.lease.renewals",
                Kind.COUNTER,
                "{lease}",
                "Lease renewals, by the store's reply",
                () -> Stream.of(Renewal.Answer.values())
                        .collect(
                                Collectors.toMap(reply -> Map.of("idempotent.answer", word(reply)), renewals::count))));
        isRedisUp.ifPresent(isUp -> all.add(new Instrument(
                "idempotent.redis.up",
                Kind.LONG_GAUGE,
                "",
                "1 if Redis responds; 0 if calls are not sent to it",
                () -> Map.of(Map.of(), isUp.getAsBoolean() ? 1 : 0))));
        return all;
    }

    static String word(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT);
    }

    public static double seconds(Duration duration) {
        return Math.max(0, duration.toNanos()) / (double) TimeUnit.SECONDS.toNanos(1);
    }
}
