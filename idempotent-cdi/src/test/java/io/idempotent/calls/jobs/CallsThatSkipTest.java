// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.calls.jobs;

import java.time.Duration;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;

import io.idempotent.IdempotencyException;
import io.idempotent.Idempotent;
import io.idempotent.KeyedCall;
import io.idempotent.Recovery;
import io.idempotent.StoreUnavailableException;
import io.idempotent.WhenInProgress;
import io.idempotent.WhenSucceeded;
import io.idempotent.testing.Application;
import io.idempotent.testing.Eventually;
import io.idempotent.testing.JtaServer;
import io.idempotent.testing.OtherThread;
import io.idempotent.testing.RedisProcess;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

/** SKIP may return only if somebody runs the job. A lock or a record that nobody works under is not enough. */
public class CallsThatSkipTest {
    private static RedisProcess redis;
    private static Application application;

    private final String month = UUID.randomUUID().toString();
    private final AtomicInteger runs = new AtomicInteger();
    private final Payroll payroll = application.bean(Payroll.class);

    @ApplicationScoped
    static class Payroll {
        @Transactional(rollbackOn = Exception.class)
        @Idempotent(
                name = "payroll",
                key = "#{month}",
                whenInProgress = WhenInProgress.SKIP,
                lease = "PT10M",
                payload = {})
        void pay(String month, KeyedCall.Action work) throws Exception {
            work.run();
        }

        @Idempotent(
                name = "export",
                key = "#{month}",
                whenInProgress = WhenInProgress.SKIP,
                whenSucceeded = WhenSucceeded.RUN_AGAIN,
                recovery = Recovery.RETRY)
        void export(String month, KeyedCall.Action work) throws Exception {
            work.run();
        }
    }

    @ApplicationScoped
    public static class Timer {
        @Transactional
        public void fire(KeyedCall.Action job) throws Exception {
            job.run();
        }
    }

    @BeforeAll
    static void start() throws Exception {
        redis = RedisProcess.started();
        application = Application.start(
                Map.of("idempotent.datasource", "default", "idempotent.redis.address", redis.address()),
                Payroll.class,
                Timer.class);
    }

    @AfterAll
    static void stop() {
        application.close();
        redis.close();
    }

    private void pay(boolean joined) throws Exception {
        KeyedCall.Action job = () -> payroll.pay(month, runs::incrementAndGet);
        if (joined) {
            application.bean(Timer.class).fire(job);
        } else {
            job.run();
        }
    }

    private static void elsewhere(JtaServer.Action action) throws Exception {
        try (OtherThread other = new OtherThread()) {
            other.runs(action::run);
        }
    }

    private static void beginOutage() throws Exception {
        elsewhere(() -> application.execute("ALTER TABLE idempotency_reservation RENAME TO offline"));
    }

    private static void endOutage() {
        application.execute("ALTER TABLE offline RENAME TO idempotency_reservation");
    }

    private void failAfter(KeyedCall.Action step) {
        assertThatThrownBy(() -> payroll.pay(month, () -> {
                    step.run();
                    throw new IllegalStateException("connection lost");
                }))
                .hasMessage("connection lost");
    }

    private String row() {
        return " FROM idempotency_reservation WHERE key_text = '" + month + "'";
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void retryAfterAShortOutage_runsTheJob(boolean joined) throws Exception {
        failAfter(CallsThatSkipTest::beginOutage);
        Throwable meanwhile = catchThrowable(() -> pay(joined));
        endOutage();
        pay(joined);

        assertThat(meanwhile).isInstanceOf(IdempotencyException.class);
        assertThat(runs).hasValue(1);
    }

    @Test
    void failedRelease_isRetriedWithoutAnotherCall() throws Exception {
        failAfter(CallsThatSkipTest::beginOutage);
        endOutage();

        Eventually.holds(
                Duration.ofMinutes(1),
                () -> application.text("SELECT state" + row()).equals("R"));
    }

    @Test
    void lockThatASuccessCouldNotRelease_doesNotSkipTheNextRun() throws Exception {
        payroll.export(month, CallsThatSkipTest::beginOutage);
        endOutage();
        payroll.export(month, runs::incrementAndGet);

        assertThat(runs).hasValue(1);
    }

    @Test
    void retryAfterATimeout_fails() {
        assertThatThrownBy(() -> payroll.export(month, () -> {
                    throw new TimeoutException();
                }))
                .isInstanceOf(TimeoutException.class);

        assertThatThrownBy(() -> payroll.export(month, runs::incrementAndGet))
                .isInstanceOf(StoreUnavailableException.class);
    }

    /** As after a failover of the database, or the crash of a node that had claimed the key. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void holderThatOnlyRedisKnows_isNone(boolean joined) {
        failAfter(() -> elsewhere(() -> {
            pay(joined);
            assertThat(runs).as("while the database has the holder").hasValue(0);
            application.execute("DELETE" + row());
            pay(joined);
        }));

        assertThat(runs).hasValue(1);
    }
}
