// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.calls.operators;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import jakarta.enterprise.context.Dependent;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;

import io.idempotent.Idempotency;
import io.idempotent.IdempotencyEvent.Outcome;
import io.idempotent.IdempotentOperation;
import io.idempotent.calls.Channel;
import io.idempotent.calls.ChargeDesk;
import io.idempotent.calls.Checked;
import io.idempotent.calls.Ledger;
import io.idempotent.calls.Steps;
import io.idempotent.testing.Application;
import io.idempotent.testing.Dashboards;
import io.idempotent.testing.Eventually;
import io.idempotent.testing.RedisProcess;
import io.opentelemetry.api.OpenTelemetry;
import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanContext;
import io.opentelemetry.api.trace.StatusCode;
import io.opentelemetry.context.Scope;
import io.opentelemetry.exporter.prometheus.PrometheusMetricReader;
import io.opentelemetry.sdk.OpenTelemetrySdk;
import io.opentelemetry.sdk.metrics.SdkMeterProvider;
import io.opentelemetry.sdk.testing.exporter.InMemorySpanExporter;
import io.opentelemetry.sdk.trace.SdkTracerProvider;
import io.opentelemetry.sdk.trace.data.SpanData;
import io.opentelemetry.sdk.trace.export.SimpleSpanProcessor;
import io.prometheus.metrics.config.EscapingScheme;
import io.prometheus.metrics.expositionformats.PrometheusTextFormatWriter;
import org.eclipse.microprofile.health.HealthCheck;
import org.eclipse.microprofile.health.HealthCheckResponse;
import org.eclipse.microprofile.health.HealthCheckResponse.Status;
import org.eclipse.microprofile.health.Readiness;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** Operators see the library in OpenTelemetry, Micrometer and MicroProfile Health, without a line of code. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
public class MonitoringTest {
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final AttributeKey<String> OUTCOME = AttributeKey.stringKey("idempotent.outcome");
    private static final Pattern NAME = Pattern.compile("\\bidempotent_\\w+");
    private static final Pattern OUTCOMES = Pattern.compile("idempotent_outcome[=!]~?\\\\?\"([a-z_|]+)");
    private static final Set<String> LABELS =
            Set.of("idempotent_operation", "idempotent_outcome", "idempotent_answer", "idempotent_datasource");

    private final RedisProcess redis = RedisProcess.started();
    private Application application;
    private Server server;

    /** The telemetry of a server, which Prometheus reads. */
    @Singleton
    public static class Server {
        private final PrometheusMetricReader metrics = PrometheusMetricReader.create();
        private final InMemorySpanExporter spans = InMemorySpanExporter.create();
        private final OpenTelemetrySdk telemetry = OpenTelemetrySdk.builder()
                .setMeterProvider(
                        SdkMeterProvider.builder().registerMetricReader(metrics).build())
                .setTracerProvider(SdkTracerProvider.builder()
                        .addSpanProcessor(SimpleSpanProcessor.create(spans))
                        .build())
                .build();

        @Produces
        final io.micrometer.prometheus.PrometheusMeterRegistry micrometer =
                new io.micrometer.prometheus.PrometheusMeterRegistry(name -> null);

        @Inject
        @Readiness
        public HealthCheck readiness;

        @Produces
        @Dependent
        OpenTelemetry telemetry() {
            return telemetry;
        }

        public String scraped() {
            try (ByteArrayOutputStream page = new ByteArrayOutputStream()) {
                PrometheusTextFormatWriter.create().write(page, metrics.collect(), EscapingScheme.UNDERSCORE_ESCAPING);
                return page.toString(StandardCharsets.UTF_8);
            } catch (IOException failure) {
                throw new IllegalStateException(failure);
            }
        }

        List<SpanData> spans(String traceId) {
            return spans.getFinishedSpanItems().stream()
                    .filter(span -> span.getTraceId().equals(traceId))
                    .toList();
        }

        Span begin() {
            return telemetry.getTracer("test").spanBuilder("POST /charges").startSpan();
        }
    }

    @BeforeAll
    void deploy() {
        application = Application.start(
                Map.of(
                        "idempotent.datasource",
                        "default",
                        "idempotent.redis.address",
                        redis.address(),
                        "idempotent.reconcile.interval",
                        "PT0.1S",
                        ChargeDesk.class.getName() + "/charge/Idempotent/lease",
                        "30s",
                        ChargeDesk.class.getName() + "/charge/Idempotent/maximumHold",
                        "10m"),
                Server.class,
                ChargeDesk.class,
                Channel.class,
                Channel.OfTheRequest.class,
                Channel.Charges.class,
                Channel.BookedCharges.class,
                Channel.LaterCharges.class,
                Channel.AllowedCharges.class,
                Checked.Interceptor.class,
                Checked.Door.class,
                Ledger.class,
                Steps.class);
        application.execute(Ledger.table(application.database()));
        server = application.bean(Server.class);
    }

    @AfterAll
    void undeploy() {
        application.close();
        assertThat(server.scraped()).as("a server may outlive the application").doesNotContain("idempotent_redis_up");
        assertThat(server.micrometer.scrape()).doesNotContain("idempotent_redis_up");
        redis.close();
    }

    private static String order() {
        return "order-" + UUID.randomUUID();
    }

    private void leaveInDoubt(String order) {
        application.bean(Channel.class).answers(false);
        application.bean(Steps.class).on(order, () -> {
            throw new IllegalStateException("the answer of the channel got lost");
        });
        assertThatThrownBy(() -> application.bean(ChargeDesk.class).charge(order))
                .isInstanceOf(IllegalStateException.class);
    }

    @Test
    void duplicate_isSeenInTheTraceOfItsRequest_andLinksToThatOfTheFirst() throws Exception {
        String order = order();
        SpanContext first = charged(order);
        SpanContext second = charged(order);

        SpanData executed = span(first, order);
        assertThat(executed.getAttributes().get(OUTCOME)).isEqualTo("executed");
        assertThat(executed.getLinks()).isEmpty();
        SpanData replayed = span(second, order);
        assertThat(replayed.getAttributes().get(OUTCOME)).isEqualTo("replayed");
        assertThat(replayed.getLinks()).singleElement().satisfies(link -> {
            assertThat(link.getSpanContext().getTraceId()).isEqualTo(first.getTraceId());
            assertThat(link.getSpanContext().getSpanId()).isEqualTo(first.getSpanId());
        });
    }

    @Test
    void spanOfAFailedCall_isAnError_withTheTypeOfItsException() throws Exception {
        String order = order();
        application.bean(Steps.class).on(order, () -> {
            throw new IllegalStateException(order);
        });
        Span request = server.begin();
        try (Scope current = request.makeCurrent()) {
            assertThatThrownBy(() -> application.bean(ChargeDesk.class).charge(order))
                    .isInstanceOf(IllegalStateException.class);
        }

        SpanData failed = span(request.getSpanContext(), order);
        assertThat(failed.getStatus().getStatusCode()).isEqualTo(StatusCode.ERROR);
        assertThat(failed.getAttributes().get(AttributeKey.stringKey("error.type")))
                .isEqualTo("java.lang.IllegalStateException");
        String other = order();
        assertThat(span(charged(other), other).getStatus().getStatusCode()).isEqualTo(StatusCode.UNSET);
    }

    /** The one call within a request. */
    private SpanContext charged(String order) throws Exception {
        Span request = server.begin();
        try (Scope current = request.makeCurrent()) {
            application.bean(ChargeDesk.class).charge(order);
        }
        return request.getSpanContext();
    }

    private SpanData span(SpanContext request, String order) {
        List<SpanData> spans = server.spans(request.getTraceId());
        assertThat(spans).singleElement().satisfies(span -> {
            assertThat(span.getName()).isEqualTo(ChargeDesk.CHARGE);
            assertThat(span.getParentSpanId()).isEqualTo(request.getSpanId());
            assertThat(span.getStartEpochNanos()).isLessThanOrEqualTo(span.getEndEpochNanos());
            assertThat(span.toString()).doesNotContain(order);
        });
        return spans.get(0);
    }

    /** A dashboard or an alert that asks for a name that is not there stays silent for ever. */
    @Test
    void dashboardAndAlerts_askForWhatIsThere() throws Exception {
        IdempotentOperation<Void> job = application
                .bean(Idempotency.class)
                .operation("collect")
                .period(Duration.ofHours(1))
                .build();
        assertThatThrownBy(() -> job.key("eu").run(() -> {
                    throw new IllegalStateException("failed");
                }))
                .hasMessage("failed");
        assertThat(server.scraped())
                .containsPattern("idempotent_job_period_seconds\\{.*collect.*} 3600")
                .doesNotContain("idempotent_job_last_success");
        job.key("eu").run(() -> {});
        String order = order();
        leaveInDoubt(order);
        Eventually.holds(PATIENCE, () -> server.scraped().contains("idempotent_in_doubt_age_seconds{"));
        String scraped = server.scraped();
        assertThat(scraped).doesNotContain(order);
        Dashboards.assertServedBy(scraped);
        Eventually.holds(PATIENCE, () -> names(server.micrometer.scrape()).containsAll(names(scraped)));
        Dashboards.assertServedBy(server.micrometer.scrape());
        assertThat(server.micrometer.scrape())
                .containsPattern("idempotent_job_period_seconds.*collect.*} 3600")
                .containsPattern("_count.*collect.*executed.*} 1.0");
        Set<String> emitted = names(scraped);

        String dashboard = Dashboards.withCommonNames(Files.readString(Path.of("..", "docs", "grafana.json")));
        String alerts = Dashboards.withCommonNames(Files.readString(Path.of("..", "docs", "alerts.yml")));
        assertThat(names(dashboard)).isSubsetOf(emitted);
        assertThat(names(alerts)).isNotEmpty().isSubsetOf(emitted);
        assertThat(families(dashboard))
                .as("what is measured is shown")
                .containsExactlyElementsOf(families(
                        scraped.lines().filter(line -> !line.startsWith("#")).collect(Collectors.joining("\n"))));

        Set<String> outcomes = Arrays.stream(Outcome.values())
                .map(outcome -> outcome.name().toLowerCase(Locale.ROOT))
                .collect(Collectors.toSet());
        assertThat(OUTCOMES.matcher(dashboard + alerts)
                        .results()
                        .flatMap(asked -> Stream.of(asked.group(1).split("\\|", -1))))
                .isNotEmpty()
                .isSubsetOf(outcomes);
    }

    private static Set<String> names(String text) {
        return NAME.matcher(text).results().map(found -> found.group()).collect(Collectors.toCollection(TreeSet::new));
    }

    private static Set<String> families(String text) {
        return names(text).stream()
                .filter(name -> !LABELS.contains(name))
                .map(name -> name.replaceAll("_(bucket|count|sum)$", ""))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    @Test
    void node_isReadyWithoutRedis_andNotWithoutItsDatabase() {
        assertReadiness(Status.UP, "up", "up");

        redis.kill();
        // No call meets the outage, and the periodic probe for the metrics need not come in time.
        Eventually.holds(Duration.ofSeconds(10), () -> !isRedisUp());
        assertReadiness(Status.UP, "up", "degraded");

        application.execute("ALTER TABLE idempotency_reservation RENAME TO away");
        assertReadiness(Status.DOWN, "down", "degraded");

        application.execute("ALTER TABLE away RENAME TO idempotency_reservation");
        redis.start();
        Eventually.holds(PATIENCE, this::isRedisUp);
        assertReadiness(Status.UP, "up", "up");
    }

    private boolean isRedisUp() {
        return server.readiness.call().getData().orElseThrow().get("redis").equals("up");
    }

    private void assertReadiness(Status status, String database, String redis) {
        HealthCheckResponse response = server.readiness.call();
        assertThat(response.getStatus()).isEqualTo(status);
        assertThat(response.getData()).hasValue(Map.of("database", database, "redis", redis));
    }
}
