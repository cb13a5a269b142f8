// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.operator;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

import io.idempotent.IdempotencyEvent;
import io.idempotent.internal.support.background.Background;
import io.idempotent.internal.support.settings.Message;
import io.idempotent.internal.support.settings.Problem;
import io.idempotent.internal.support.settings.ServerLookup;
import io.idempotent.internal.support.settings.Warnings;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tag;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.Timer;
import io.micrometer.core.instrument.composite.CompositeMeterRegistry;
import io.micrometer.core.instrument.config.MeterFilter;

/**
 * Publishes the {@link Metrics} to the application's {@code MeterRegistry} bean. It is thread-safe, and is loaded only
 * if Micrometer is on the class path.
 *
 * <p>Micrometer applies common tags and other filters only to the meters that are registered after them. So no meter is
 * registered until the application's startup code has run, and the events of earlier calls wait until then.
 */
public final class MicrometerMetrics implements Consumer<IdempotencyEvent>, AutoCloseable {
    /**
     * How often meters are added and removed, for example when a metric gets a value for another operation. A timer
     * must do this: Micrometer reads the values at each export, but has no callback that could add or remove meters
     * then.
     */
    private static final Duration REFRESH = Duration.ofSeconds(1);

    /**
     * How long the meters wait for the application to start. Some servers never report the start of an application that
     * has no web module.
     */
    private static final Duration MAX_STARTUP = Duration.ofMinutes(1);

    /** The maximum number of events that wait for the application to start. One more ends the wait. */
    private static final int MAX_EARLY_EVENTS = 10_000;

    private static final Duration[] BUCKETS = Metrics.BOUNDARIES.stream()
            .map(seconds -> Duration.ofMillis(Math.round(seconds * 1000)))
            .toArray(Duration[]::new);

    private final boolean hasTelemetry;
    private final Map<Tags, Optional<Timer>> timers = new ConcurrentHashMap<>();

    /**
     * The registered meters, by their {@link Series}: a metric with one combination of attributes. This map also
     * prevents the garbage collection of each {@code Series}, to which Micrometer holds only a weak reference.
     */
    private final Map<Series, Meter> observed = new HashMap<>();

    private final List<IdempotencyEvent> earlyEvents = new ArrayList<>();
    private final long createdAt = System.nanoTime();
    private volatile boolean isPublishing;
    private volatile boolean hasApplicationStarted;

    private final Set<MeterRegistry> deniedBridges = new HashSet<>();
    private final MeterRegistry registry;
    private volatile List<Instrument> instruments = List.of();

    private record Series(Instrument instrument, Map<String, String> attributes) {
        double value() {
            return instrument.read(attributes);
        }
    }

    private MicrometerMetrics(MeterRegistry registry, boolean hasTelemetry) {
        this.registry = registry;
        this.hasTelemetry = hasTelemetry;
    }

    /**
     * Creates a publisher for the application's registry. Returns empty if there is no registry. If the registry is
     * unusable, it logs a warning and returns empty, so that the deployment does not fail.
     *
     * @param hasTelemetry whether the library also publishes its metrics directly to OpenTelemetry
     */
    public static Optional<MicrometerMetrics> of(ServerLookup server, boolean hasTelemetry) {
        try {
            return server.bean(MeterRegistry.class).map(found -> new MicrometerMetrics(found, hasTelemetry));
        } catch (RuntimeException | LinkageError unusable) {
            warn(unusable);
            return Optional.empty();
        }
    }

    /**
     * Stops publishing to the Micrometer registry that forwards meters to OpenTelemetry (the bridge), if the library
     * also publishes to OpenTelemetry directly. Otherwise each call would be counted twice. The bridge gets a filter
     * that denies the library's meters, so that they still pass the filters of the composite registry around it. Quarkus
     * may add the bridge after the library has registered its meters, so those are removed and registered again.
     */
    private void leaveBridges() {
        for (MeterRegistry part : parts(registry).toList()) {
            if (hasTelemetry && isBridge(part) && deniedBridges.add(part)) {
                removeMeters();
                Set<String> own = new HashSet<>(Set.of(Metrics.DURATION_DESCRIPTION));
                instruments.forEach(instrument -> own.add(instrument.description()));
                part.config().meterFilter(MeterFilter.deny(id -> own.contains(id.getDescription())));
            }
        }
    }

    private void removeMeters() {
        observed.values().forEach(registry::remove);
        observed.clear();
        timers.values().forEach(timer -> timer.ifPresent(registry::remove));
        timers.clear();
    }

    private static Stream<MeterRegistry> parts(MeterRegistry registry) {
        return registry instanceof CompositeMeterRegistry composite
                ? composite.getRegistries().stream().flatMap(MicrometerMetrics::parts)
                : Stream.of(registry);
    }

    /**
     * Returns whether a registry is Micrometer's bridge to OpenTelemetry. Only the simple class name is compared,
     * because the OpenTelemetry Java agent has the class in another package.
     */
    private static boolean isBridge(MeterRegistry registry) {
        return registry.getClass().getSimpleName().equals("OpenTelemetryMeterRegistry");
    }

    /**
     * Sets the metrics to publish, and schedules a periodic refresh. Once the application has started, each refresh
     * registers a Micrometer meter for each new combination of attributes that these metrics have.
     */
    public synchronized void observe(List<Instrument> all, Background background) {
        instruments = all;
        background.repeat("The refresh of Micrometer's gauges", REFRESH, () -> {
            if (isPublishing || System.nanoTime() - createdAt > MAX_STARTUP.toNanos()) {
                publish();
            }
        });
    }

    /**
     * Registers the meters, now that the application's startup code has configured the registry. If the startup took so
     * long that the meters are already registered, they are replaced, so that the application's filters apply.
     */
    public synchronized void applicationStarted() {
        if (!hasApplicationStarted) {
            hasApplicationStarted = true;
            removeMeters();
            publish();
        }
    }

    private synchronized void publish() {
        isPublishing = true;
        refresh();
        earlyEvents.forEach(this::record);
        earlyEvents.clear();
    }

    private synchronized void refresh() {
        Set<Series> current = new HashSet<>();
        for (Instrument instrument : instruments) {
            instrument.series().get().keySet().forEach(attributes -> current.add(new Series(instrument, attributes)));
        }
        try {
            leaveBridges();
            observed.forEach((series, meter) -> {
                if (!current.contains(series)) {
                    registry.remove(meter);
                }
            });
            observed.keySet().retainAll(current);
            current.forEach(series -> observed.computeIfAbsent(series, this::register));
        } catch (RuntimeException | LinkageError rejected) {
            instruments = List.of();
            warn(rejected);
        }
    }

    private Meter register(Series series) {
        Instrument instrument = series.instrument();
        List<Tag> tags = new ArrayList<>();
        series.attributes().forEach((name, value) -> tags.add(Tag.of(name, value)));
        return switch (instrument.kind()) {
            case COUNTER ->
                FunctionCounter.builder(instrument.name(), series, Series::value)
                        .description(instrument.description())
                        .tags(tags)
                        .register(registry);
            case LONG_GAUGE, DOUBLE_GAUGE ->
                Gauge.builder(instrument.name(), series, Series::value)
                        .description(instrument.description())
                        .baseUnit(instrument.unit().equals(Metrics.SECONDS) ? "seconds" : null)
                        .tags(tags)
                        .register(registry);
        };
    }

    /** Records the duration of a call in a Micrometer timer. */
    @Override
    public void accept(IdempotencyEvent event) {
        if (isPublishing) {
            record(event);
        } else {
            recordLater(event);
        }
    }

    private synchronized void recordLater(IdempotencyEvent event) {
        earlyEvents.add(event);
        if (isPublishing || earlyEvents.size() > MAX_EARLY_EVENTS) {
            publish();
        }
    }

    private void record(IdempotencyEvent event) {
        Tags tags = Tags.of(Metrics.OPERATION, event.operation(), Metrics.OUTCOME, Metrics.word(event.outcome()));
        Optional.ofNullable(timers.get(tags))
                .orElseGet(() -> addTimer(tags))
                .ifPresent(timer -> timer.record(event.duration()));
    }

    private synchronized Optional<Timer> addTimer(Tags tags) {
        refresh();
        return timers.computeIfAbsent(tags, this::registerTimer);
    }

    /** Registers the timer for call durations with these tags. Returns empty if the registry rejects it. */
    private Optional<Timer> registerTimer(Tags tags) {
        try {
            return Optional.of(Timer.builder(Metrics.DURATION)
                    .description(Metrics.DURATION_DESCRIPTION)
                    .serviceLevelObjectives(BUCKETS)
                    .tags(tags)
                    .register(registry));
        } catch (RuntimeException | LinkageError rejected) {
            warn(rejected);
            return Optional.empty();
        }
    }

    private static void warn(Throwable cause) {
        Warnings.log(
                new Problem(
                        Message.UNUSABLE_METER_REGISTRY,
                        "idempotent.micrometer.enabled",
                        "metrics cannot be published to Micrometer. Provide one MeterRegistry bean without a"
                                + " qualifier that accepts them, or set idempotent.micrometer.enabled=false"),
                cause);
    }

    /**
     * Removes the gauges and counters that read their values from this application, because the registry may outlive
     * the application.
     */
    @Override
    public synchronized void close() {
        instruments = List.of();
        refresh();
    }
}
