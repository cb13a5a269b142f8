// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.calls.operators;

import java.io.IOException;
import java.time.Duration;
import java.util.Map;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.Initialized;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.event.Startup;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Singleton;
import jakarta.transaction.Transactional;

import io.idempotent.Idempotency;
import io.idempotent.IdempotencyEvent;
import io.idempotent.Idempotent;
import io.idempotent.IdempotentOperation;
import io.idempotent.Recovery;
import io.idempotent.TransactionBoundary;
import io.idempotent.calls.results.EncryptionTest;
import io.idempotent.testing.Application;
import io.idempotent.testing.Eventually;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.composite.CompositeMeterRegistry;
import io.micrometer.core.instrument.config.MeterFilter;
import io.micrometer.core.instrument.search.Search;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.opentelemetry.api.OpenTelemetry;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** The metrics fit in with what an application already has. {@link MonitoringTest} checks their names. */
class MicrometerTest {
    private static final Map<String, String> MEMORY = Map.of("idempotent.store", "memory");

    @Test
    void timerOfTheSameName_isShared_andFailsNoCall() throws Exception {
        try (Application application = Application.start(MEMORY, Registries.class, OwnTimer.class)) {
            pay(application);

            MeterRegistry registry = application.bean(Registries.class).direct;
            assertThat(registry.get("idempotent.call.duration").timer().count()).isEqualTo(2);
        }
    }

    @Test
    void filtersFromStartupCode_reachAllMeters_alsoThatOfAnEarlierCall() {
        try (Application application = Application.start(MEMORY, Registries.class, StartupFilters.class)) {
            MeterRegistry registry = application.bean(Registries.class).direct;

            assertThat(registry.getMeters())
                    .allSatisfy(
                            meter -> assertThat(meter.getId().getTag("region")).isEqualTo("eu"));
            assertThat(registry.find("idempotent.calls.waiting").gauge()).isNotNull();
            assertThat(registry.find("idempotent.lease.renewals").meters()).isEmpty();
            assertThat(registry.get("idempotent.call.duration").timer().count()).isOne();
        }
    }

    @Test
    void metersExistBeforeTheFirstCall() {
        try (Application application = Application.start(MEMORY, Registries.class)) {
            assertThat(application
                            .bean(Registries.class)
                            .direct
                            .find("idempotent.calls.waiting")
                            .gauge())
                    .isNotNull();
        }
    }

    @Test
    void bridgeToOpenTelemetry_isLeftOut_evenIfItComesLater() throws Exception {
        try (Application application = Application.start(MEMORY, Registries.class, Tracing.class)) {
            Registries registries = application.bean(Registries.class);
            registries.all.add(registries.bridge);
            registries.all.config().commonTags("region", "eu");

            pay(application);

            assertThat(registries
                            .direct
                            .get("idempotent.call.duration")
                            .tag("region", "eu")
                            .timer()
                            .count())
                    .isOne();
            assertThat(registries.bridge.getMeters()).isEmpty();
        }
    }

    @Test
    @Tag("slow")
    void gaugeOfASettledCall_goesAway() {
        Map<String, String> settings =
                Map.of("idempotent.datasource", "default", "idempotent.reconcile.interval", "PT0.1S");
        try (Application application = Application.start(settings, Registries.class, EncryptionTest.Provider.class)) {
            Search inDoubt = application.bean(Registries.class).direct.find("idempotent.in_doubt.age");
            IdempotentOperation<Void> pay = application
                    .bean(Idempotency.class)
                    .operation("pay")
                    .transaction(TransactionBoundary.REQUIRES_NEW)
                    .recovery(Recovery.RECONCILE)
                    .build();
            assertThatThrownBy(() -> pay.key("1").run(() -> {
                        throw new IOException("lost");
                    }))
                    .hasMessage("lost");
            Eventually.holds(Duration.ofMinutes(1), () -> inDoubt.gauge() != null);

            application.execute("DELETE FROM idempotency_reservation");

            Eventually.holds(Duration.ofMinutes(1), () -> inDoubt.gauge() == null);
        }
    }

    /** The first search for overdue jobs runs after 30 seconds. */
    @Test
    @Tag("slow")
    void gaugeOfOverdueJobs_isFilledOnceTheDatabaseIsOpen() {
        try (Application application =
                Application.start(Map.of("idempotent.datasource", "default"), Registries.class, HourlyJob.class)) {
            Search overdue = application.bean(Registries.class).direct.find("idempotent.job.overdue");

            application.bean(HourlyJob.class).run();

            Eventually.holds(
                    Duration.ofMinutes(2), () -> overdue.gauges().stream().anyMatch(gauge -> gauge.value() == 0));
        }
    }

    @ApplicationScoped
    static class HourlyJob {
        @Transactional
        @Idempotent(name = "hourly", key = "all", period = "PT1H")
        public void run() {}
    }

    private static void pay(Application application) throws Exception {
        application.bean(Idempotency.class).operation("pay").build().key("1").run(() -> {});
    }

    /** It has the name of the real bridge. */
    static class OpenTelemetryMeterRegistry extends SimpleMeterRegistry {}

    @Singleton
    static class Registries {
        final MeterRegistry direct = new SimpleMeterRegistry();
        final MeterRegistry bridge = new OpenTelemetryMeterRegistry();

        @Produces
        final CompositeMeterRegistry all = new CompositeMeterRegistry().add(direct);
    }

    @Singleton
    static class StartupFilters {
        void first(
                @Observes @Initialized(ApplicationScoped.class) Object event,
                Idempotency idempotency,
                MeterRegistry registry)
                throws Exception {
            idempotency.operation("migrate").build().key("1").run(() -> {});
            registry.config().commonTags("region", "eu");
        }

        void later(@Observes Startup event, MeterRegistry registry) {
            registry.config().meterFilter(MeterFilter.denyNameStartsWith("idempotent.lease"));
        }
    }

    @Singleton
    static class Tracing {
        @Produces
        final OpenTelemetry telemetry = OpenTelemetry.noop();
    }

    @Singleton
    static class OwnTimer {
        void count(@Observes IdempotencyEvent event, MeterRegistry registry) {
            registry.timer("idempotent.call.duration", "idempotent.operation", "pay", "idempotent.outcome", "executed")
                    .record(event.duration());
        }
    }
}
