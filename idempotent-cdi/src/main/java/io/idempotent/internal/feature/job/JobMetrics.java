// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.feature.job;

import java.time.Clock;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;

import io.idempotent.IdempotencyEvent;
import io.idempotent.IdempotencyEvent.Outcome;
import io.idempotent.IdempotencyRecords;
import io.idempotent.PeriodicJob;
import io.idempotent.internal.operator.Instrument;
import io.idempotent.internal.operator.Instrument.Kind;
import io.idempotent.internal.operator.Metrics;
import io.idempotent.internal.protocol.operation.Operation;
import io.idempotent.internal.support.background.Background;
import io.idempotent.internal.value.schedule.FixedPeriod;
import io.idempotent.internal.value.schedule.Period;

/**
 * Defines the metrics of periodic jobs. Whether a job is overdue is read from the database, so every node knows it,
 * even after a restart. Thread-safe.
 */
public final class JobMetrics implements Consumer<IdempotencyEvent> {
    private static final int MAX_KEYS = 100;
    private static final int UNKNOWN = -1;
    private static final Duration INTERVAL = Duration.ofSeconds(30);

    /** Listing the jobs can read the whole table, so the pause after it is this many times as long as it took. */
    private static final int PAUSE_FACTOR = 500;

    private static final Duration MAX_PAUSE = Duration.ofHours(1);

    private final Map<String, Operation> operations;
    private final Clock clock;
    private final LongSupplier ticker;
    private final Map<String, Long> lastSuccess = new ConcurrentHashMap<>();

    /** The number of overdue keys of each job that has a record in the database. */
    private volatile Map<String, Integer> overdue = Map.of();

    private volatile long pausedUntil;

    /** Creates the metrics for the given operations. The map is not copied, because operations can be added later. */
    public JobMetrics(Map<String, Operation> operations, Clock clock, LongSupplier ticker) {
        this.operations = operations;
        this.clock = clock;
        this.ticker = ticker;
        this.pausedUntil = ticker.getAsLong();
    }

    @Override
    public void accept(IdempotencyEvent event) {
        if (event.outcome() == Outcome.EXECUTED && period(event.operation()).isPresent()) {
            lastSuccess.put(event.operation(), clock.instant().getEpochSecond());
        }
    }

    /**
     * Starts to read the state of the jobs from the database periodically.
     *
     * @param isDatabaseOpen delays the first read, which would otherwise look the datasource up and create its tables
     *     while the application is still starting
     */
    public void startOn(Background background, IdempotencyRecords records, BooleanSupplier isDatabaseOpen) {
        background.repeatWhen(
                () -> isReadDue(isDatabaseOpen),
                "The search for overdue jobs",
                INTERVAL,
                () -> read(() -> records.jobs(MAX_KEYS)));
    }

    boolean isReadDue(BooleanSupplier isDatabaseOpen) {
        return isDatabaseOpen.getAsBoolean()
                && ticker.getAsLong() - pausedUntil >= 0
                && operations.values().stream()
                        .anyMatch(operation -> operation.definition().hasPeriod()
                                && operation.definition().isDurable());
    }

    /** Counts the overdue jobs. If the database fails, the counts stay as they were. */
    void read(Supplier<List<PeriodicJob>> jobs) {
        long begin = ticker.getAsLong();
        try {
            Map<String, Integer> counts = new HashMap<>();
            jobs.get().stream()
                    .filter(job -> job.state() != PeriodicJob.State.UNKNOWN)
                    .collect(Collectors.groupingBy(PeriodicJob::operation))
                    .forEach((name, keys) -> counts.put(name, countOverdue(name, keys)));
            overdue = counts;
        } finally {
            long end = ticker.getAsLong();
            pausedUntil = end + Math.min((end - begin) * PAUSE_FACTOR, MAX_PAUSE.toNanos());
        }
    }

    /** Counts the overdue keys of a job. A fixed period with several keys may be a throttle, whose keys need not recur. */
    private int countOverdue(String operation, List<PeriodicJob> keys) {
        return keys.size() > 1 && period(operation).flatMap(Period::fixed).isPresent()
                ? UNKNOWN
                : (int) keys.stream()
                        .filter(job -> job.state() == PeriodicJob.State.OVERDUE)
                        .count();
    }

    /**
     * Returns the metrics.
     *
     * @param gaps returns, for each job that follows its schedule, the time from its last run to its next tick
     * @param overruns returns how far each running job is beyond its next due time, at a time of the ticker
     */
    public List<Instrument> instruments(
            Supplier<Map<String, Duration>> gaps, LongFunction<Map<String, Duration>> overruns) {
        return List.of(
                new Instrument(
                        "idempotent.job.period",
                        Kind.DOUBLE_GAUGE,
                        Metrics.SECONDS,
                        "Period of a job",
                        () -> series(name -> lengthOfPeriod(name, gaps).map(Metrics::seconds))),
                new Instrument(
                        "idempotent.job.last_success",
                        Kind.LONG_GAUGE,
                        Metrics.SECONDS,
                        "Unix time at which a job last succeeded on this node",
                        () -> series(name -> Optional.ofNullable(lastSuccess.get(name)))),
                new Instrument(
                        "idempotent.job.overdue",
                        Kind.LONG_GAUGE,
                        "{key}",
                        "Keys of a job that are overdue, on all nodes; -1 if the database cannot tell",
                        () -> series(name -> Optional.of(overdue.getOrDefault(name, UNKNOWN)))),
                new Instrument(
                        "idempotent.job.overrun",
                        Kind.DOUBLE_GAUGE,
                        Metrics.SECONDS,
                        "Time for which a run on this node has lasted since the next run was due",
                        () -> inSeconds(overruns.apply(ticker.getAsLong()))));
    }

    private Map<Map<String, String>, Number> inSeconds(Map<String, Duration> byJob) {
        return series(name -> Optional.of(Metrics.seconds(byJob.getOrDefault(name, Duration.ZERO))));
    }

    /** Returns a job's fixed period, or else the gap between the ticks of its timer. */
    private Optional<Duration> lengthOfPeriod(String name, Supplier<Map<String, Duration>> gaps) {
        Optional<Duration> fixed = period(name).flatMap(Period::fixed).map(FixedPeriod::length);
        return fixed.or(() -> Optional.ofNullable(gaps.get().get(name)));
    }

    /** Returns the values of a metric, for those jobs that have one. */
    private Map<Map<String, String>, Number> series(Function<String, Optional<? extends Number>> value) {
        Map<Map<String, String>, Number> series = new HashMap<>();
        for (String name : operations.keySet()) {
            if (period(name).isPresent()) {
                value.apply(name).ifPresent(known -> series.put(Map.of(Metrics.OPERATION, name), known));
            }
        }
        return series;
    }

    private Optional<Period> period(String operation) {
        return Optional.ofNullable(operations.get(operation))
                .flatMap(known -> known.definition().period());
    }
}
