// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.monitoring;

import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.idempotent.IdempotencyEvent;
import io.idempotent.IdempotencyEvent.Outcome;
import io.idempotent.internal.attempt.Renewals;
import io.idempotent.internal.call.Waiters;
import io.idempotent.internal.monitoring.Instrument.Kind;
import io.idempotent.internal.operation.Operation;
import io.idempotent.internal.operation.Period;
import io.idempotent.internal.tiered.CircuitBreaker;
import io.idempotent.spi.Monitoring.InDoubt;
import io.idempotent.spi.Renewal;

/** Defines the metrics that {@link Telemetry} and {@link MicrometerMetrics} publish. It is thread-safe. */
public final class Metrics implements Consumer<IdempotencyEvent> {
    static final String DURATION = "idempotent.call.duration";
    static final String DURATION_DESCRIPTION = "Duration of idempotent calls, by outcome";
    public static final String OPERATION = "idempotent.operation";
    static final String OUTCOME = "idempotent.outcome";
    static final String SECONDS = "s";

    /**
     * The bucket boundaries of the duration histogram, in seconds. They are the ones that OpenTelemetry recommends for
     * requests.
     */
    static final List<Double> BOUNDARIES =
            List.of(0.005, 0.01, 0.025, 0.05, 0.075, 0.1, 0.25, 0.5, 0.75, 1.0, 2.5, 5.0, 7.5, 10.0);

    private final Map<String, Operation> operations;
    private final Clock clock;
    private final Map<Map<String, String>, Number> lastSuccess = new ConcurrentHashMap<>();

    /** Creates the metrics for the given operations. The map is not copied, because operations can be added later. */
    public Metrics(Map<String, Operation> operations, Clock clock) {
        this.operations = operations;
        this.clock = clock;
    }

    @Override
    public void accept(IdempotencyEvent event) {
        if (event.outcome() == Outcome.EXECUTED && period(event.operation()).isPresent()) {
            lastSuccess.put(
                    Map.of(OPERATION, event.operation()), clock.instant().getEpochSecond());
        }
    }

    /**
     * Returns all metrics except the duration of calls, which is recorded from events instead of being read at each
     * export.
     */
    public List<Instrument> instruments(
            Supplier<List<InDoubt>> inDoubt, Waiters waiting, Renewals renewals, Optional<CircuitBreaker> redis) {
        List<Instrument> all = new ArrayList<>();
        all.add(new Instrument(
                "idempotent.in_doubt.calls",
                Kind.LONG_GAUGE,
                "{call}",
                "Calls whose outcome is unknown, on all nodes",
                () -> byOperation(inDoubt.get(), InDoubt::calls)));
        all.add(new Instrument(
                "idempotent.in_doubt.age",
                Kind.DOUBLE_GAUGE,
                SECONDS,
                "Age of the oldest call in doubt",
                () -> byOperation(inDoubt.get(), found -> seconds(Duration.between(found.oldest(), clock.instant())))));
        all.add(new Instrument(
                "idempotent.calls.waiting",
                Kind.LONG_GAUGE,
                "{call}",
                "Duplicates that wait for the first call; each holds a thread",
                () -> Map.of(Map.of(), waiting.present())));
        all.add(new Instrument(
                "idempotent.lease.renewals",
                Kind.COUNTER,
                "{lease}",
                "Lease renewals, by the store's reply",
                () -> Stream.of(Renewal.Answer.values())
                        .collect(
                                Collectors.toMap(reply -> Map.of("idempotent.answer", word(reply)), renewals::count))));
        all.add(new Instrument("idempotent.job.period", Kind.DOUBLE_GAUGE, SECONDS, "Period of a job", this::periods));
        all.add(new Instrument(
                "idempotent.job.last_success",
                Kind.LONG_GAUGE,
                SECONDS,
                "Unix time at which a job last succeeded on this node",
                () -> lastSuccess));
        redis.ifPresent(breaker -> all.add(new Instrument(
                "idempotent.redis.up",
                Kind.LONG_GAUGE,
                "",
                "1 if Redis responds; 0 if calls are not sent to it",
                () -> Map.of(Map.of(), breaker.isClosed() ? 1 : 0))));
        return all;
    }

    private static Map<Map<String, String>, Number> byOperation(List<InDoubt> all, Function<InDoubt, Number> value) {
        Map<Map<String, String>, Number> series = new HashMap<>();
        all.forEach(found -> series.put(Map.of(OPERATION, found.operation()), value.apply(found)));
        return series;
    }

    private Map<Map<String, String>, Number> periods() {
        Map<Map<String, String>, Number> series = new HashMap<>();
        for (String name : operations.keySet()) {
            period(name).ifPresent(period -> series.put(Map.of(OPERATION, name), seconds(period)));
        }
        return series;
    }

    private Optional<Duration> period(String operation) {
        return Optional.ofNullable(operations.get(operation))
                .flatMap(known -> known.definition().period())
                .map(Period::length);
    }

    static String word(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT);
    }

    static double seconds(Duration duration) {
        return Math.max(0, duration.toNanos()) / (double) TimeUnit.SECONDS.toNanos(1);
    }
}
