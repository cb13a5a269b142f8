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
import java.util.stream.Collectors;

import io.idempotent.IdempotencyEvent;
import io.idempotent.IdempotencyEvent.Outcome;
import io.idempotent.internal.support.background.Background;
import io.idempotent.internal.support.settings.ServerLookup;
import org.eclipse.microprofile.metrics.Counter;
import org.eclipse.microprofile.metrics.Metadata;
import org.eclipse.microprofile.metrics.MetricID;
import org.eclipse.microprofile.metrics.MetricRegistry;
import org.eclipse.microprofile.metrics.MetricUnits;
import org.eclipse.microprofile.metrics.Tag;

/**
 * Publishes the {@link Metrics} to the application's registry of MicroProfile Metrics 5, which the server exposes at
 * {@code /metrics}. It is thread-safe, and is loaded only if that API is present.
 *
 * <p>Each series has a tag that names the application. Without it, two applications on Payara would expose the same
 * series twice, and on Open Liberty the second would get the gauges of the first.
 */
public final class MicroProfileMetrics implements Consumer<IdempotencyEvent>, AutoCloseable {
    /** The API has no callback before a scrape, so a timer adds and removes the series, and updates the counters. */
    private static final Duration REFRESH = Duration.ofSeconds(1);

    private static final String APPLICATION = "idempotent_application";
    private static final Metadata DURATION = describe(Metrics.DURATION, Metrics.DURATION_DESCRIPTION, Metrics.SECONDS);

    /**
     * The histogram of the durations consists of counters, because the timer's own statistics cannot be trusted. Payara
     * fills a timer's buckets from a sample of the calls, and Payara 6 reports its quantiles in nanoseconds.
     */
    private static final Metadata BUCKETS =
            describe("idempotent.call.buckets", "Executed and replayed calls that took at most le seconds", "");

    private final MetricRegistry registry;
    private final Tag application;
    private final Consumer<Throwable> onRejection;
    private final Map<CallSeries, List<Consumer<Duration>>> recorders = new ConcurrentHashMap<>();

    // This object's lock guards the following fields.
    private final Set<MetricID> observedIds = new HashSet<>();
    private final Set<MetricID> recordedIds = new HashSet<>();
    private volatile boolean isClosed;

    private record CallSeries(String operation, Outcome outcome) {}

    private MicroProfileMetrics(MetricRegistry registry, String application, Consumer<Throwable> onRejection) {
        this.registry = registry;
        this.application = findUnusedTag(registry, application);
        this.onRejection = onRejection;
    }

    /**
     * Creates a publisher for the application's registry, or returns empty if the runtime has no registry.
     *
     * @param onRejection is called if the registry rejects a metric. All metrics are then removed, so that operators get
     *     the alert of missing metrics, and do not trust an incomplete set
     */
    public static Optional<MicroProfileMetrics> of(ServerLookup server, Consumer<Throwable> onRejection) {
        String application = server.jndi(String.class, "java:app/AppName").orElse("application");
        return server.bean(MetricRegistry.class).map(found -> new MicroProfileMetrics(found, application, onRejection));
    }

    /** Appends a number to a name that is taken, as in an EAR whose WARs each have their own copy of the library. */
    private static Tag findUnusedTag(MetricRegistry registry, String name) {
        Set<String> taken = registry.getMetricIDs().stream()
                .map(id -> id.getTags().getOrDefault(APPLICATION, ""))
                .collect(Collectors.toSet());
        String unused = name;
        for (int copy = 2; taken.contains(unused); copy++) {
            unused = name + "#" + copy;
        }
        return new Tag(APPLICATION, unused);
    }

    /** Registers the series that the metrics have now, and schedules a periodic refresh. */
    public void observe(List<Instrument> instruments, Background background) {
        Runnable refresh = () -> changeRegistry(() -> refresh(instruments));
        refresh.run();
        background.repeat("The refresh of MicroProfile Metrics", REFRESH, refresh::run);
    }

    private synchronized void changeRegistry(Runnable change) {
        if (isClosed) {
            return;
        }
        try {
            change.run();
        } catch (RuntimeException | LinkageError rejected) {
            onRejection.accept(rejected);
            close();
        }
    }

    private void refresh(List<Instrument> instruments) {
        Set<MetricID> ended = new HashSet<>(observedIds);
        for (Instrument instrument : instruments) {
            instrument
                    .series()
                    .get()
                    .forEach((attributes, value) -> ended.remove(publish(instrument, attributes, value)));
        }
        ended.forEach(registry::remove);
        observedIds.removeAll(ended);
    }

    private MetricID publish(Instrument instrument, Map<String, String> attributes, Number value) {
        Metadata metadata = describe(instrument.name(), instrument.description(), instrument.unit());
        MetricID id = identify(metadata, attributes);
        if (instrument.kind() == Instrument.Kind.COUNTER) {
            Counter counter = registry.counter(metadata, id.getTagsAsArray());
            counter.inc(value.longValue() - counter.getCount());
        } else if (!observedIds.contains(id)) {
            registry.gauge(metadata, () -> instrument.read(attributes), id.getTagsAsArray());
        }
        observedIds.add(id);
        return id;
    }

    /** Records the duration of a call. */
    @Override
    public void accept(IdempotencyEvent event) {
        CallSeries series = new CallSeries(event.operation(), event.outcome());
        if (!recorders.containsKey(series)) {
            changeRegistry(() -> recorders.computeIfAbsent(series, this::registerRecorders));
        }
        recorders.getOrDefault(series, List.of()).forEach(recorder -> recorder.accept(event.duration()));
    }

    private List<Consumer<Duration>> registerRecorders(CallSeries series) {
        Map<String, String> attributes =
                Map.of(Metrics.OPERATION, series.operation(), Metrics.OUTCOME, Metrics.word(series.outcome()));
        List<Consumer<Duration>> all = new ArrayList<>();
        MetricID id = identify(DURATION, attributes);
        all.add(registry.timer(DURATION, id.getTagsAsArray())::update);
        recordedIds.add(id);
        if (series.outcome() == Outcome.EXECUTED || series.outcome() == Outcome.REPLAYED) {
            Metrics.BOUNDARIES.forEach(limit -> all.add(registerBucket(attributes, limit)));
            all.add(registerBucket(attributes, Double.POSITIVE_INFINITY));
        }
        return all;
    }

    private Consumer<Duration> registerBucket(Map<String, String> ofCall, double limit) {
        Map<String, String> attributes = new HashMap<>(ofCall);
        attributes.put("le", Double.isInfinite(limit) ? "+Inf" : String.valueOf(limit));
        MetricID id = identify(BUCKETS, attributes);
        Counter bucket = registry.counter(BUCKETS, id.getTagsAsArray());
        recordedIds.add(id);
        return duration -> {
            if (Metrics.seconds(duration) <= limit) {
                bucket.inc();
            }
        };
    }

    private static Metadata describe(String name, String description, String unit) {
        return Metadata.builder()
                .withName(withUnderscores(name))
                .withDescription(description)
                .withUnit(unit.equals(Metrics.SECONDS) ? MetricUnits.SECONDS : MetricUnits.NONE)
                .build();
    }

    private MetricID identify(Metadata metadata, Map<String, String> attributes) {
        List<Tag> tags = new ArrayList<>(List.of(application));
        attributes.forEach((name, value) -> tags.add(new Tag(withUnderscores(name), value)));
        return new MetricID(metadata.getName(), tags.toArray(Tag[]::new));
    }

    private static String withUnderscores(String name) {
        return name.replace('.', '_');
    }

    /** Removes this application's series, because the registry may outlive the application. */
    @Override
    public synchronized void close() {
        isClosed = true;
        observedIds.forEach(registry::remove);
        recordedIds.forEach(registry::remove);
    }
}
