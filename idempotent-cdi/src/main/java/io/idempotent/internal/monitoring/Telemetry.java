// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.monitoring;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;

import io.idempotent.IdempotencyEvent;
import io.idempotent.IdempotencyEvent.Outcome;
import io.idempotent.internal.call.Operation;
import io.idempotent.internal.call.Period;
import io.idempotent.internal.call.Renewals;
import io.idempotent.internal.call.Waiters;
import io.idempotent.internal.settings.ServerLookup;
import io.idempotent.internal.tiered.CircuitBreaker;
import io.idempotent.spi.Bytes;
import io.idempotent.spi.Monitoring.InDoubt;
import io.idempotent.spi.Renewal;
import io.opentelemetry.api.OpenTelemetry;
import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.metrics.DoubleHistogram;
import io.opentelemetry.api.metrics.DoubleHistogramBuilder;
import io.opentelemetry.api.metrics.Meter;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanBuilder;
import io.opentelemetry.api.trace.SpanContext;
import io.opentelemetry.api.trace.StatusCode;
import io.opentelemetry.api.trace.TraceFlags;
import io.opentelemetry.api.trace.TraceId;
import io.opentelemetry.api.trace.TraceState;
import io.opentelemetry.api.trace.Tracer;

/**
 * Metrics and spans for the OpenTelemetry that a server provides. An event becomes a measurement and a span, so that a call
 * itself knows nothing of either. Nothing else refers to OpenTelemetry, and this class is loaded only if it is there.
 */
public final class Telemetry implements Consumer<IdempotencyEvent> {
    private static final String LIBRARY = "io.idempotent";
    private static final AttributeKey<String> OPERATION = AttributeKey.stringKey("idempotent.operation");
    private static final AttributeKey<String> OUTCOME = AttributeKey.stringKey("idempotent.outcome");
    private static final AttributeKey<String> ERROR_TYPE = AttributeKey.stringKey("error.type");
    private static final AttributeKey<String> REPLY = AttributeKey.stringKey("idempotent.answer");

    /** Seconds: those that OpenTelemetry advises for requests. */
    private static final List<Double> BOUNDARIES =
            List.of(0.005, 0.01, 0.025, 0.05, 0.075, 0.1, 0.25, 0.5, 0.75, 1.0, 2.5, 5.0, 7.5, 10.0);

    private static final Set<Outcome> FAILURES =
            Set.of(Outcome.FAILED_BUT_COMMITTED, Outcome.FREED, Outcome.LEASE_LOST, Outcome.UNKNOWN, Outcome.IN_DOUBT);

    private final Meter meter;
    private final DoubleHistogram durations;
    private final Tracer tracer;
    private final Clock clock;
    private final Map<String, Instant> lastSuccess = new ConcurrentHashMap<>();
    private volatile Map<String, Operation> operations = Map.of();

    private Telemetry(OpenTelemetry server, Clock clock) {
        this.meter = server.getMeter(LIBRARY);
        this.durations = withBoundaries(meter.histogramBuilder("idempotent.call.duration")
                        .setDescription("Duration of idempotent calls, by outcome")
                        .setUnit("s"))
                .build();
        this.tracer = server.getTracer(LIBRARY);
        this.clock = clock;
    }

    /** The telemetry of the server, if it offers a bean for it. */
    public static Optional<Telemetry> of(ServerLookup server, Clock clock) {
        return server.bean(OpenTelemetry.class).map(found -> new Telemetry(found, clock));
    }

    /** MicroProfile Telemetry 1.1 has an API that does not know this yet. */
    private static DoubleHistogramBuilder withBoundaries(DoubleHistogramBuilder histogram) {
        try {
            return histogram.setExplicitBucketBoundariesAdvice(BOUNDARIES);
        } catch (NoSuchMethodError older) {
            return histogram;
        }
    }

    /**
     * Registers the instruments that the server reads at each export.
     *
     * @return what ends that, since a server may outlive the application
     */
    public List<AutoCloseable> observe(
            Supplier<List<InDoubt>> inDoubt, Waiters waiting, Renewals renewals, Optional<CircuitBreaker> redis) {
        List<AutoCloseable> observed = new ArrayList<>();
        observed.add(meter.gaugeBuilder("idempotent.in_doubt.calls")
                .ofLongs()
                .setDescription("Calls whose outcome is unknown, on all nodes")
                .setUnit("{call}")
                .buildWithCallback(gauge ->
                        inDoubt.get().forEach(found -> gauge.record(found.calls(), of(found.operation())))));
        observed.add(meter.gaugeBuilder("idempotent.in_doubt.age")
                .setDescription("Age of the oldest call in doubt")
                .setUnit("s")
                .buildWithCallback(gauge -> inDoubt.get()
                        .forEach(found -> gauge.record(
                                seconds(Duration.between(found.oldest(), clock.instant())), of(found.operation())))));
        observed.add(meter.gaugeBuilder("idempotent.calls.waiting")
                .ofLongs()
                .setDescription("Duplicates that wait for the first call; each holds a thread")
                .setUnit("{call}")
                .buildWithCallback(gauge -> gauge.record(waiting.present())));
        observed.add(meter.counterBuilder("idempotent.lease.renewals")
                .setDescription("Lease renewals, by the store's reply")
                .setUnit("{lease}")
                .buildWithCallback(counter -> {
                    for (Renewal.Answer reply : Renewal.Answer.values()) {
                        counter.record(renewals.count(reply), Attributes.of(REPLY, word(reply)));
                    }
                }));
        redis.ifPresent(breaker -> observed.add(meter.gaugeBuilder("idempotent.redis.up")
                .ofLongs()
                .setDescription("1 if Redis responds; 0 if calls are not sent to it")
                .buildWithCallback(gauge -> gauge.record(breaker.isClosed() ? 1 : 0))));
        return observed;
    }

    /** Registers the instruments of the jobs among these operations, like {@link #observe}. The map may grow. */
    public List<AutoCloseable> observeJobs(Map<String, Operation> all) {
        operations = all;
        return List.of(
                meter.gaugeBuilder("idempotent.job.period")
                        .setDescription("Period of a job")
                        .setUnit("s")
                        .buildWithCallback(gauge -> all.keySet()
                                .forEach(name ->
                                        period(name).ifPresent(period -> gauge.record(seconds(period), of(name))))),
                meter.gaugeBuilder("idempotent.job.last_success")
                        .ofLongs()
                        .setDescription("Unix time at which a job last succeeded on this node")
                        .setUnit("s")
                        .buildWithCallback(gauge ->
                                lastSuccess.forEach((name, time) -> gauge.record(time.getEpochSecond(), of(name)))));
    }

    private Optional<Duration> period(String operation) {
        return Optional.ofNullable(operations.get(operation))
                .flatMap(known -> known.definition().period())
                .map(Period::length);
    }

    @Override
    public void accept(IdempotencyEvent event) {
        Attributes attributes = of(event.operation()).toBuilder()
                .put(OUTCOME, word(event.outcome()))
                .build();
        durations.record(seconds(event.duration()), attributes);
        if (event.outcome() == Outcome.EXECUTED && period(event.operation()).isPresent()) {
            lastSuccess.put(event.operation(), clock.instant());
        }
        if (NodeMonitoring.isCall(event)) {
            trace(event, attributes);
        }
    }

    private void trace(IdempotencyEvent event, Attributes attributes) {
        Instant end = clock.instant();
        SpanBuilder span = tracer.spanBuilder(event.operation())
                .setAllAttributes(attributes)
                .setStartTimestamp(end.minus(event.duration()));
        event.firstTrace().ifPresent(ids -> span.addLink(first(ids)));
        Span started = span.startSpan();
        if (hasFailed(event)) {
            started.setStatus(StatusCode.ERROR)
                    .setAttribute(ERROR_TYPE, event.errorType().orElseGet(() -> word(event.outcome())));
        }
        started.end(end);
    }

    /** A replayed exception is a result, and a rejected duplicate is what the library is for. */
    private static boolean hasFailed(IdempotencyEvent event) {
        return FAILURES.contains(event.outcome())
                || event.refusal().filter(refusal -> refusal.status() >= 500).isPresent();
    }

    private static SpanContext first(String ids) {
        int length = TraceId.getLength();
        return SpanContext.createFromRemoteParent(
                ids.substring(0, length), ids.substring(length), TraceFlags.getSampled(), TraceState.getDefault());
    }

    /** The ids of the present trace and span, for duplicates that come later; nothing if the trace is not sampled. */
    public Bytes trace() {
        SpanContext present = Span.current().getSpanContext();
        return present.isSampled() && present.isValid()
                ? Bytes.joined(present.getTraceIdBytes(), present.getSpanIdBytes())
                : Bytes.empty();
    }

    private static Attributes of(String operation) {
        return Attributes.of(OPERATION, operation);
    }

    private static String word(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT);
    }

    private static double seconds(Duration duration) {
        return Math.max(0, duration.toNanos()) / (double) TimeUnit.SECONDS.toNanos(1);
    }
}
