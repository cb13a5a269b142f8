// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.feature.datasource;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;

import io.idempotent.internal.operator.Instrument;
import io.idempotent.internal.operator.Metrics;
import io.idempotent.internal.operator.StoreStatus;
import io.idempotent.internal.support.background.Background;
import io.idempotent.internal.support.background.DaemonThreads;
import io.idempotent.internal.support.settings.Settings;
import io.idempotent.spi.Monitoring.InDoubt;
import io.idempotent.spi.Monitoring.State;

/**
 * Reports the health of all {@link Datasources}, and their calls in doubt. If operations name datasources, each
 * database is probed on a thread of its own. Otherwise one that hangs would make the readiness probe time out, and take
 * the node out of service for the other databases too. Thread-safe.
 */
public final class DatasourceStatus implements StoreStatus, AutoCloseable {
    /**
     * The time for which a health check waits for the probes, before it reports the results of the previous ones.
     * Kubernetes gives a readiness probe one second by default.
     */
    private static final Duration PATIENCE = Duration.ofMillis(500);

    /** With MicroProfile Metrics, an outage shows soon, even if the application scans for expired leases rarely. */
    private static final Duration MAX_INTERVAL = Duration.ofSeconds(10);

    private static final String DATASOURCE = "idempotent.datasource";

    private final Datasources datasources;
    private final ExecutorService threads;
    private final Duration interval;

    /** Whether anything has read the metric. Some servers have an {@code OpenTelemetry} bean that exports nothing. */
    private volatile boolean isPublished;

    public DatasourceStatus(Datasources datasources, DaemonThreads threads, Settings settings) {
        this.datasources = datasources;
        this.threads = threads.unbounded();
        this.interval = chooseInterval(settings);
    }

    /**
     * An application may scan rarely so that its pool can drain or its database can pause. The probes are more frequent
     * than the scans only with MicroProfile Metrics, because the other adapters are active without a setting.
     */
    static Duration chooseInterval(Settings settings) {
        Duration ofScans = settings.reconcile().interval();
        return settings.usesMicroProfileMetrics() ? Collections.min(List.of(ofScans, MAX_INTERVAL)) : ofScans;
    }

    /** Probes the databases periodically, for the metrics. */
    public void startOn(Background background) {
        background.repeatWhen(this::isProbeDue, "The probe of the datasources", interval, this::beginProbes);
    }

    /** A single datasource is probed only for its metric, and only if no other statement shows that it responds. */
    private boolean isProbeDue() {
        return datasources.hasNamed()
                || (isPublished
                        && datasources.all().stream()
                                .anyMatch(only -> !only.isUp() || !only.hasRespondedWithin(interval.multipliedBy(2))));
    }

    private List<Future<?>> beginProbes() {
        try {
            return datasources.all().stream()
                    .<Future<?>>map(each -> each.probe(threads, () -> identifyAmongSeveral(each)))
                    .toList();
        } catch (RejectedExecutionException stopping) {
            return List.of();
        }
    }

    private void identifyAmongSeveral(Datasource datasource) {
        if (datasources.hasNamed()) {
            datasource.identify();
        }
    }

    private void probe() {
        long deadline = System.nanoTime() + PATIENCE.toNanos();
        for (Future<?> probe : beginProbes()) {
            try {
                probe.get(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
            } catch (ExecutionException | TimeoutException late) {
                // The datasource reports the result of its previous probe.
            } catch (InterruptedException interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /**
     * Returns the datasources to query for a list of all records. Those that are down are left out, unless all are
     * down: the query must then fail.
     */
    List<Datasource> toQuery() {
        if (!datasources.hasNamed()) {
            return datasources.all();
        }
        probe();
        List<Datasource> up =
                datasources.distinct().stream().filter(Datasource::isUp).toList();
        return up.isEmpty() ? datasources.distinct() : up;
    }

    /** Returns the state of all datasources together under the given name, followed by the state of each. */
    @Override
    public Map<String, State> states(String name) {
        if (!datasources.hasNamed()) {
            return datasources.ofSetting().orElseThrow().databases().status().states(name);
        }
        probe();
        Map<String, State> each = new LinkedHashMap<>();
        datasources.all().forEach(one -> each.put(name + PART + one.name().name(), one.isUp() ? State.UP : State.DOWN));
        Map<String, State> states = new LinkedHashMap<>();
        State withOutage = each.containsValue(State.UP) ? State.DEGRADED : State.DOWN;
        states.put(name, each.containsValue(State.DOWN) ? withOutage : State.UP);
        states.putAll(each);
        return states;
    }

    @Override
    public List<InDoubt> inDoubt() throws Exception {
        List<InDoubt> counts = new ArrayList<>();
        for (Datasource each : toQuery()) {
            counts.addAll(each.databases().status().inDoubt());
        }
        return datasources.hasNamed() ? StoreStatus.sum(counts.stream()) : counts;
    }

    /** Returns the calls in doubt that the last background scans have found, without querying a database. */
    public List<InDoubt> inDoubtAtLastRound() {
        return StoreStatus.sum(
                datasources.distinct().stream().flatMap(each -> each.databases().inDoubtAtLastRound().stream()));
    }

    /** Returns the metrics that name datasources. */
    public List<Instrument> instruments(Iterable<String> operations) {
        return List.of(
                new Instrument(
                        "idempotent.datasource.up",
                        Instrument.Kind.LONG_GAUGE,
                        "",
                        "1 if the datasource responds; 0 if its calls are rejected",
                        this::availability),
                new Instrument(
                        "idempotent.datasource.operation",
                        Instrument.Kind.LONG_GAUGE,
                        "",
                        "1 for the datasource that holds an operation's records",
                        () -> datasources.hasNamed() ? assignments(operations) : Map.of()));
    }

    private Map<Map<String, String>, Number> availability() {
        isPublished = true;
        return datasources.all().stream()
                .collect(Collectors.toMap(
                        each -> Map.of(DATASOURCE, each.name().name()), each -> countsAsUp(each) ? 1 : 0));
    }

    /** With several datasources, the metric agrees with the health check, which reports the last probe of each. */
    private boolean countsAsUp(Datasource datasource) {
        return datasources.hasNamed() ? datasource.isUp() : datasource.isReachable(interval.multipliedBy(3));
    }

    private Map<Map<String, String>, Number> assignments(Iterable<String> operations) {
        Map<Map<String, String>, Number> series = new HashMap<>();
        for (String operation : operations) {
            for (Datasource each : datasources.of(operation)) {
                series.put(
                        Map.of(
                                Metrics.OPERATION,
                                operation,
                                DATASOURCE,
                                each.name().name()),
                        1);
            }
        }
        return series;
    }

    @Override
    public void close() {
        threads.shutdownNow();
    }
}
