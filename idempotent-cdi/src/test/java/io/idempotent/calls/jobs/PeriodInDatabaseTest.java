// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.calls.jobs;

import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

import jakarta.ejb.ScheduleExpression;
import jakarta.ejb.Timer;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;

import io.idempotent.Idempotency;
import io.idempotent.IdempotencyRecord;
import io.idempotent.IdempotencyRecords;
import io.idempotent.Idempotent;
import io.idempotent.IdempotentOperation;
import io.idempotent.PeriodicJob;
import io.idempotent.TransactionBoundary;
import io.idempotent.calls.Ledger;
import io.idempotent.calls.Steps;
import io.idempotent.testing.Application;
import io.idempotent.testing.Eventually;
import io.idempotent.testing.OnDatabases;
import io.idempotent.testing.OtherThread;
import io.idempotent.testing.TestDatabase;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** A job reuses one row. It claims the row in a caller's transaction, and reserves it otherwise. */
@OnDatabases({TestDatabase.H2, TestDatabase.POSTGRESQL, TestDatabase.MARIADB, TestDatabase.HSQLDB})
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
class PeriodInDatabaseTest {

    private static final long SPACING = Duration.ofHours(1).minusSeconds(15).toMillis();

    @Parameter
    TestDatabase database;

    private Application application;

    @ApplicationScoped
    static class Jobs {
        @Inject
        Ledger ledger;

        @Inject
        Steps steps;

        @Transactional
        @Idempotent(key = "#{job}", period = "PT1H")
        public void hourly(String job) throws Exception {
            ledger.add(job);
            steps.take(job);
        }

        @Transactional
        @Idempotent(key = "#{job}", period = "PT1S")
        public void everySecond(String job) throws Exception {
            ledger.add(job);
            steps.take(job);
        }

        @Transactional
        @Idempotent(name = "collect", period = "PT1H")
        public void collect() throws Exception {
            steps.take("collect");
        }

        @Transactional
        @Idempotent(key = "#{job}", period = "PT1H")
        public void timeout(String job, Timer timer) throws Exception {
            ledger.add(job);
        }

        @Transactional
        @Idempotent(key = "#{job}", period = "schedule")
        public void onSchedule(String job, Timer timer) throws Exception {
            ledger.add(job);
        }

        @Transactional(rollbackOn = Exception.class)
        public void inTransaction(Steps.Step call) throws Exception {
            call.take();
        }
    }

    @BeforeParameterizedClassInvocation(injectArguments = false)
    void start() {
        application = Application.start(
                database,
                Map.of("idempotent.datasource", "default", "idempotent.reconcile.interval", "PT0.1S"),
                Jobs.class,
                Ledger.class,
                Steps.class);
        application.execute(Ledger.table(database));
    }

    @AfterParameterizedClassInvocation(injectArguments = false)
    void stop() {
        application.close();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void timersThatFireTogether_runOncePerPeriod_withoutErrors(boolean claims) throws Exception {
        String job = UUID.randomUUID().toString();
        String row = " WHERE key_text = '" + job + "'";
        CyclicBarrier moment = new CyclicBarrier(2);
        Steps.Step timer = timer(claims, () -> {
            moment.await(1, TimeUnit.MINUTES);
            jobs().hourly(job);
        });
        try (OtherThread other = new OtherThread()) {
            for (int period = 1; period <= 20; period++) {
                Future<?> second = other.begins(() -> {
                    timer.take();
                    return "done";
                });
                timer.take();
                second.get(1, TimeUnit.MINUTES);

                assertThat(rows(job)).isEqualTo(period);
                assertThat(application.number("SELECT expires_at - reserved_at FROM idempotency_reservation" + row))
                        .as("a dialect's margin leaves some of the tolerance")
                        .isBetween(SPACING, SPACING + 10_000);
                application.execute("UPDATE idempotency_reservation SET expires_at = reserved_at - 1" + row);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void runLongerThanThePeriod_isNotOverlapped_andTheNextIsDueAtItsEnd(boolean claims) throws Exception {
        String job = UUID.randomUUID().toString();
        Steps steps = application.bean(Steps.class);
        Steps.Step call = () -> jobs().everySecond(job);
        call.take();
        application.execute(
                "UPDATE idempotency_reservation SET expires_at = reserved_at - 1 WHERE key_text = '" + job + "'");
        steps.on(job, () -> {
            steps.clear(job);
            Thread.sleep(1000);
            try (OtherThread other = new OtherThread()) {
                other.runs(timer(claims, call)::take);
            }
        });

        timer(claims, call).take();
        assertThat(rows(job)).isEqualTo(2);

        Thread.sleep(5);
        timer(claims, call).take();
        assertThat(rows(job)).isEqualTo(3);
    }

    /** The first run is almost an hour late, so the period that it stands for ends within moments. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void lateFirstRunOfAnIntervalTimer_doesNotCostTheNextTick(boolean claims) throws Exception {
        String job = UUID.randomUUID().toString();
        for (long untilNext : new long[] {15_001, 3_610_000, 3_610_000}) {
            Timer timer = (Timer) Proxy.newProxyInstance(
                    Timer.class.getClassLoader(),
                    new Class<?>[] {Timer.class},
                    (proxy, method, none) -> method.getName().equals("getTimeRemaining") ? (Object) untilNext : false);
            timer(claims, () -> jobs().timeout(job, timer)).take();
            Thread.sleep(2);
        }
        assertThat(rows(job)).isEqualTo(2);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void changedSchedule_appliesAtOnce_unlessItFiresWithTheOldOne(boolean claims) throws Exception {
        String job = UUID.randomUUID().toString();
        Timer daily = StubTimers.calendar(new ScheduleExpression(), Duration.ofDays(1));
        Timer hourly = StubTimers.calendar(new ScheduleExpression().hour("*"), Duration.ofHours(1));
        timer(claims, () -> jobs().onSchedule(job, daily)).take();
        // The run now begins in the future, so that a slow machine cannot separate the two calls.
        letPass(job, Duration.ofMinutes(-10));
        timer(claims, () -> jobs().onSchedule(job, hourly)).take();
        assertThat(rows(job)).isEqualTo(1);

        letPass(job, Duration.ofHours(1));
        for (int node = 0; node < 2; node++) {
            timer(claims, () -> jobs().onSchedule(job, hourly)).take();
        }
        assertThat(rows(job)).isEqualTo(2);
    }

    /** The record is that of release 1.1.0 with a period of two hours. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shortenedPeriod_appliesAtOnce(boolean claims) throws Exception {
        String job = UUID.randomUUID().toString();
        jobs().hourly(job);
        application.execute("UPDATE idempotency_reservation SET expires_at = reserved_at + 7185000, result = "
                + (database == TestDatabase.POSTGRESQL ? "decode('010000', 'hex')" : "X'010000'")
                + " WHERE key_text = '" + job + "'");
        for (int runs : new int[] {1, 2, 2}) {
            letPass(job, Duration.ofMinutes(35));
            timer(claims, () -> jobs().hourly(job)).take();
            assertThat(rows(job)).isEqualTo(runs);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void jobForOfficeHours_isOverdueOnlyAfterTheNight(boolean followsSchedule) throws Exception {
        String job = UUID.randomUUID().toString();
        Timer evening = StubTimers.calendar(new ScheduleExpression().hour("8-17"), Duration.ofHours(15));
        if (followsSchedule) {
            jobs().onSchedule(job, evening);
        } else {
            jobs().timeout(job, evening);
        }

        letPass(job, Duration.ofHours(14));
        PeriodicJob atNight = listed(job);
        assertThat(atNight.state()).isEqualTo(PeriodicJob.State.WAITING);
        assertThat(atNight.period()).isEqualTo(Duration.ofHours(followsSchedule ? 15 : 1));
        assertThat(atNight.nextDue()).isEqualTo(atNight.lastRun().map(run -> run.plus(Duration.ofHours(15))));
        letPass(job, Duration.ofMinutes(62));
        assertThat(listed(job).state()).isEqualTo(PeriodicJob.State.OVERDUE);
    }

    @Test
    void jobWhoseTimerHasEnded_isNeverOverdue() throws Exception {
        String job = UUID.randomUUID().toString();
        jobs().onSchedule(job, StubTimers.ended(Optional.of(new ScheduleExpression())));
        letPass(job, Duration.ofDays(2));

        assertThat(listed(job).state()).isEqualTo(PeriodicJob.State.WAITING);
        assertThat(listed(job).nextDue()).isEmpty();
    }

    private void letPass(String job, Duration time) {
        application.execute(
                "UPDATE idempotency_reservation SET reserved_at = reserved_at - (%1$d), expires_at = expires_at - (%1$d) WHERE key_text = '%2$s'"
                        .formatted(time.toMillis(), job));
    }

    private PeriodicJob listed(String job) {
        long reservedAt =
                application.number("SELECT reserved_at FROM idempotency_reservation WHERE key_text = '" + job + "'");
        return application.bean(IdempotencyRecords.class).jobs(100).stream()
                .filter(listed -> listed.lastRun().equals(Optional.of(Instant.ofEpochMilli(reservedAt))))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void operators_seeAJobInEachState_alsoAfterAPurge() throws Exception {
        IdempotencyRecords records = application.bean(IdempotencyRecords.class);
        Steps steps = application.bean(Steps.class);
        assertThat(listed().state()).isEqualTo(PeriodicJob.State.UNKNOWN);

        steps.on("collect", () -> {
            steps.clear("collect");
            assertThat(listed().state()).isEqualTo(PeriodicJob.State.RUNNING);
            throw new Exception("failed");
        });
        assertThatThrownBy(jobs()::collect).hasMessage("failed");
        assertThat(listed().state()).isEqualTo(PeriodicJob.State.OVERDUE);

        jobs().collect();
        PeriodicJob done = listed();
        assertThat(done.state()).isEqualTo(PeriodicJob.State.WAITING);
        assertThat(done.nextDue().orElseThrow())
                .isAfterOrEqualTo(done.lastRun().orElseThrow().plusMillis(SPACING));
        assertThat(records.find("collect", Optional.empty(), Optional.empty())).isEqualTo(done.record());
        assertThat(records.runAgain(done.record().orElseThrow().id(), "olga", "new rates"))
                .isTrue();
        assertThat(listed().state()).isEqualTo(PeriodicJob.State.WAITING);
        jobs().collect();

        jobs().hourly("retired");
        application.execute(
                "UPDATE idempotency_reservation SET expires_at = reserved_at - 120000 WHERE operation = 'collect'");
        application.execute("UPDATE idempotency_reservation SET expires_at = 1 WHERE key_text = 'retired'");
        Eventually.holds(
                Duration.ofMinutes(1),
                () -> application.number("SELECT COUNT(*) FROM idempotency_reservation WHERE key_text = 'retired'")
                        == 0);
        assertThat(listed().state()).isEqualTo(PeriodicJob.State.OVERDUE);
        assertThat(listed().record().orElseThrow().attempts()).isEqualTo(3);
    }

    /** Servers interrupt their workers at a shutdown. The caller's transaction makes the release wait for a permit. */
    @Test
    void interruptedRun_releasesItsKey() throws Exception {
        IdempotentOperation<Void> job = application
                .bean(Idempotency.class)
                .operation("interrupted")
                .period(Duration.ofHours(1))
                .transaction(TransactionBoundary.REQUIRES_NEW)
                .build();
        jobs().inTransaction(() -> {
            assertThatThrownBy(() -> job.key("eu").run(() -> {
                        Thread.currentThread().interrupt();
                        throw new IllegalStateException("stopped");
                    }))
                    .hasMessage("stopped");
            // HSQLDB clears the flag by itself.
            assertThat(Thread.interrupted() || database == TestDatabase.HSQLDB).isTrue();
        });
        assertThat(application
                        .bean(IdempotencyRecords.class)
                        .find("interrupted", Optional.empty(), Optional.empty(), "eu"))
                .map(IdempotencyRecord::state)
                .hasValue(IdempotencyRecord.State.FREE);
    }

    private PeriodicJob listed() {
        return application.bean(IdempotencyRecords.class).jobs(1).stream()
                .filter(job -> job.operation().equals("collect"))
                .findFirst()
                .orElseThrow();
    }

    private Steps.Step timer(boolean claims, Steps.Step call) {
        return claims ? () -> jobs().inTransaction(call) : call;
    }

    private Jobs jobs() {
        return application.bean(Jobs.class);
    }

    private long rows(String job) throws Exception {
        return application.bean(Ledger.class).rows(job);
    }
}
