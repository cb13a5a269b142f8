// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.operator;

import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

import io.idempotent.IdempotencyEvent;
import io.idempotent.IdempotencyEvent.Outcome;
import io.idempotent.internal.support.settings.ServerLookup;
import io.idempotent.spi.Bytes;
import io.opentelemetry.api.OpenTelemetry;
import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.common.AttributesBuilder;
import io.opentelemetry.api.metrics.DoubleGaugeBuilder;
import io.opentelemetry.api.metrics.DoubleHistogram;
import io.opentelemetry.api.metrics.DoubleHistogramBuilder;
import io.opentelemetry.api.metrics.Meter;
import io.opentelemetry.api.metrics.ObservableDoubleMeasurement;
import io.opentelemetry.api.metrics.ObservableLongMeasurement;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanBuilder;
import io.opentelemetry.api.trace.SpanContext;
import io.opentelemetry.api.trace.StatusCode;
import io.opentelemetry.api.trace.TraceFlags;
import io.opentelemetry.api.trace.TraceId;
import io.opentelemetry.api.trace.TraceState;
import io.opentelemetry.api.trace.Tracer;

/**
 * Publishes metrics and spans to the server's OpenTelemetry. It creates both from events, so that the code that runs a
 * call does not depend on telemetry. Only this class uses the OpenTelemetry API, and it is loaded only if that API is
 * present.
 */
public final class Telemetry implements Consumer<IdempotencyEvent> {
    private static final String LIBRARY = "io.idempotent";
    private static final AttributeKey<String> OPERATION = AttributeKey.stringKey(Metrics.OPERATION);
    private static final AttributeKey<String> OUTCOME = AttributeKey.stringKey(Metrics.OUTCOME);
    private static final AttributeKey<String> ERROR_TYPE = AttributeKey.stringKey("error.type");

    private static final Set<Outcome> FAILURES =
            Set.of(Outcome.FAILED_BUT_COMMITTED, Outcome.FREED, Outcome.LEASE_LOST, Outcome.UNKNOWN, Outcome.IN_DOUBT);

    private final Meter meter;
    private final DoubleHistogram durations;
    private final Tracer tracer;
    private final Clock clock;

    private Telemetry(OpenTelemetry server, Clock clock) {
        this.meter = server.getMeter(LIBRARY);
        this.durations = adviseBoundaries(meter.histogramBuilder(Metrics.DURATION)
                        .setDescription(Metrics.DURATION_DESCRIPTION)
                        .setUnit(Metrics.SECONDS))
                .build();
        this.tracer = server.getTracer(LIBRARY);
        this.clock = clock;
    }

    /** Creates an instance for the server's {@link OpenTelemetry} bean, or returns empty if there is no such bean. */
    public static Optional<Telemetry> of(ServerLookup server, Clock clock) {
        return server.bean(OpenTelemetry.class).map(found -> new Telemetry(found, clock));
    }

    /**
     * Sets the histogram's bucket boundaries if the API supports that. The API of MicroProfile Telemetry 1.1 lacks the
     * method.
     */
    private static DoubleHistogramBuilder adviseBoundaries(DoubleHistogramBuilder histogram) {
        try {
            return histogram.setExplicitBucketBoundariesAdvice(Metrics.BOUNDARIES);
        } catch (NoSuchMethodError older) {
            return histogram;
        }
    }

    /**
     * Registers the gauges and counters that OpenTelemetry reads whenever it exports metrics.
     *
     * @return the registrations, which must be closed when the application stops, because the server may outlive the
     *     application
     */
    public List<AutoCloseable> observe(List<Instrument> instruments) {
        return instruments.stream().map(this::register).toList();
    }

    private AutoCloseable register(Instrument instrument) {
        Consumer<ObservableLongMeasurement> longs = measurement ->
                read(instrument, (value, attributes) -> measurement.record(value.longValue(), attributes));
        Consumer<ObservableDoubleMeasurement> doubles = measurement ->
                read(instrument, (value, attributes) -> measurement.record(value.doubleValue(), attributes));
        return switch (instrument.kind()) {
            case LONG_GAUGE -> gauge(instrument).ofLongs().buildWithCallback(longs);
            case DOUBLE_GAUGE -> gauge(instrument).buildWithCallback(doubles);
            case COUNTER ->
                meter.counterBuilder(instrument.name())
                        .setDescription(instrument.description())
                        .setUnit(instrument.unit())
                        .buildWithCallback(longs);
        };
    }

    private DoubleGaugeBuilder gauge(Instrument instrument) {
        return meter.gaugeBuilder(instrument.name())
                .setDescription(instrument.description())
                .setUnit(instrument.unit());
    }

    private static void read(Instrument instrument, BiConsumer<Number, Attributes> measurement) {
        instrument.series().get().forEach((labels, value) -> {
            AttributesBuilder attributes = Attributes.builder();
            labels.forEach(attributes::put);
            measurement.accept(value, attributes.build());
        });
    }

    @Override
    public void accept(IdempotencyEvent event) {
        Attributes attributes = Attributes.of(OPERATION, event.operation(), OUTCOME, Metrics.word(event.outcome()));
        durations.record(Metrics.seconds(event.duration()), attributes);
        if (NodeMonitoring.isCall(event)) {
            recordSpan(event, attributes);
        }
    }

    private void recordSpan(IdempotencyEvent event, Attributes attributes) {
        Instant end = clock.instant();
        SpanBuilder span = tracer.spanBuilder(event.operation())
                .setAllAttributes(attributes)
                .setStartTimestamp(end.minus(event.duration()));
        event.firstTrace().ifPresent(ids -> span.addLink(first(ids)));
        Span started = span.startSpan();
        if (hasFailed(event)) {
            started.setStatus(StatusCode.ERROR)
                    .setAttribute(ERROR_TYPE, event.errorType().orElseGet(() -> Metrics.word(event.outcome())));
        }
        started.end(end);
    }

    /**
     * Returns whether the call's span gets the error status. A replayed exception and a rejected duplicate are not
     * errors, because the library worked as intended.
     */
    private static boolean hasFailed(IdempotencyEvent event) {
        return FAILURES.contains(event.outcome())
                || event.refusal().filter(refusal -> refusal.status() >= 500).isPresent();
    }

    private static SpanContext first(String ids) {
        int length = TraceId.getLength();
        return SpanContext.createFromRemoteParent(
                ids.substring(0, length), ids.substring(length), TraceFlags.getSampled(), TraceState.getDefault());
    }

    /**
     * Returns the ids of the current trace and span, which are stored so that the spans of later duplicates can link to
     * this call. Returns no bytes if the trace is not sampled.
     */
    public Bytes trace() {
        SpanContext present = Span.current().getSpanContext();
        return present.isSampled() && present.isValid()
                ? Bytes.joined(present.getTraceIdBytes(), present.getSpanIdBytes())
                : Bytes.empty();
    }
}
