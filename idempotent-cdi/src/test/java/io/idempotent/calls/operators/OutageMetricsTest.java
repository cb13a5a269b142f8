// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.calls.operators;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;

import jakarta.enterprise.context.ApplicationScoped;

import io.agroal.api.AgroalDataSource;
import io.idempotent.IdempotencyRecords;
import io.idempotent.Idempotent;
import io.idempotent.calls.operators.MicrometerTest.Registries;
import io.idempotent.calls.operators.MicrometerTest.Tracing;
import io.idempotent.spi.Monitoring;
import io.idempotent.testing.Application;
import io.idempotent.testing.Eventually;
import io.idempotent.testing.JtaServer;
import io.idempotent.testing.TestDatabase;
import io.micrometer.core.instrument.Gauge;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The gauges behind the alerts of an outage and of a hanging job tell a fault from a busy application. Neither they nor
 * an operator's search take needless connections.
 */
@Tag("slow")
class OutageMetricsTest {
    private static final Duration PATIENCE = Duration.ofMinutes(1);
    private static final Map<String, String> SETTINGS =
            Map.of("idempotent.datasource", "default", "idempotent.reconcile.interval", "PT0.2S");

    private final AgroalDataSource pool = JtaServer.pool(TestDatabase.H2.newUrl(), 2);
    private final AtomicInteger probes = new AtomicInteger();
    private volatile Predicate<Thread> getsNoConnection = thread -> false;

    @Test
    void probeThatGetsNoConnection_isAnOutage_onlyIfNoOtherStatementSucceeds() {
        try (Application application = start(Registries.class)) {
            assertThat(gauge(application, "idempotent.datasource.up")).isOne();

            getsNoConnection = thread -> true;
            Eventually.holds(PATIENCE, () -> gauge(application, "idempotent.datasource.up") == 0);

            getsNoConnection = OutageMetricsTest::isProbe;
            int before = probes.get();
            Eventually.holds(
                    PATIENCE, () -> probes.get() > before + 3 && gauge(application, "idempotent.datasource.up") == 1);
        }
    }

    @Test
    void telemetryThatExportsNothing_causesNoProbe() {
        try (Application application = start(Tracing.class)) {
            AtomicInteger failedScans = new AtomicInteger();
            getsNoConnection = thread -> failedScans.incrementAndGet() > 0;
            Eventually.holds(PATIENCE, () -> failedScans.get() > 30);

            assertThat(application.bean(Monitoring.class).stores()).containsEntry("database", Monitoring.State.DOWN);
            assertThat(probes).hasValue(0);
        }
    }

    @Test
    void runThatHangs_isReportedUntilItEnds_despiteMaximumHoldAndOtherKeys() throws Exception {
        try (Application application = start(Registries.class, Jobs.class)) {
            Jobs jobs = application.bean(Jobs.class);
            jobs.hourly(() ->
                    assertThat(gauge(application, "idempotent.job.overrun")).isZero());
            CompletableFuture<Boolean> gate = new CompletableFuture<>();
            CompletableFuture<Void> run = CompletableFuture.runAsync(() -> jobs.frequent("north", gate::join));
            try {
                Eventually.holds(PATIENCE, () -> gauge(application, "idempotent.job.overrun") > 5);
                jobs.frequent("south", () -> {});
                assertThat(gauge(application, "idempotent.job.overrun")).isGreaterThan(5);
            } finally {
                gate.complete(true);
            }
            Eventually.holds(PATIENCE, () -> run.isDone() && gauge(application, "idempotent.job.overrun") == 0);
        }
    }

    @Test
    void searchForAMissingKey_triesTheGuest_onlyIfTheKeysMayHaveCallers() {
        try (Application application = start(Jobs.class)) {
            IdempotencyRecords records = application.bean(IdempotencyRecords.class);

            assertThat(countConnections(() -> records.find("frequent", Optional.empty(), Optional.empty(), 7)))
                    .isOne();
            assertThat(countConnections(() -> records.find("unknown", Optional.empty(), Optional.empty(), 7)))
                    .isEqualTo(2);
        }
    }

    private int countConnections(Runnable work) {
        Thread caller = Thread.currentThread();
        AtomicInteger connections = new AtomicInteger();
        getsNoConnection = thread -> {
            if (thread.equals(caller)) {
                connections.incrementAndGet();
            }
            return false;
        };
        work.run();
        return connections.get();
    }

    @ApplicationScoped
    static class Jobs {
        @Idempotent(name = "frequent", key = "#{region}", period = "1s", lease = "3s", maximumHold = "3s")
        public void frequent(String region, Runnable work) {
            work.run();
        }

        @Idempotent(name = "hourly", key = "all", period = "1h")
        public void hourly(Runnable work) {
            work.run();
        }
    }

    private Application start(Class<?>... beans) {
        InvocationHandler handler = (proxy, method, arguments) -> {
            if (method.getName().equals("getConnection")) {
                beforeConnecting(Thread.currentThread());
            }
            try {
                return method.invoke(pool, arguments);
            } catch (InvocationTargetException failure) {
                throw failure.getTargetException();
            }
        };
        Object watched =
                Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {AgroalDataSource.class}, handler);
        return Application.start(TestDatabase.H2, (AgroalDataSource) watched, SETTINGS, beans);
    }

    private void beforeConnecting(Thread thread) throws SQLException {
        if (isProbe(thread)) {
            probes.incrementAndGet();
        }
        if (getsNoConnection.test(thread)) {
            throw new SQLException("The pool has no free connection");
        }
    }

    private static boolean isProbe(Thread thread) {
        return thread.getName().equals("idempotent-datasources");
    }

    private static double gauge(Application application, String name) {
        return application.bean(Registries.class).direct.get(name).gauges().stream()
                .mapToDouble(Gauge::value)
                .sum();
    }
}
