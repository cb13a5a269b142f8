// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.calls.jobs;

import java.lang.annotation.Repeatable;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

import jakarta.ejb.ScheduleExpression;
import jakarta.ejb.Timeout;
import jakarta.ejb.Timer;
import jakarta.ejb.TimerService;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;

import io.idempotent.Idempotency;
import io.idempotent.IdempotencyException;
import io.idempotent.Idempotent;
import io.idempotent.IdempotentOperation;
import io.idempotent.calls.Steps;
import io.idempotent.calls.StoreKind;
import io.idempotent.spi.Monitoring;
import io.idempotent.testing.Application;
import io.idempotent.testing.JtaServer;
import io.idempotent.testing.LogBook;
import io.idempotent.testing.OtherThread;
import io.idempotent.testing.TestDatabase;
import io.idempotent.testkit.TestRecords;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import static io.idempotent.calls.jobs.StubTimers.calendar;
import static io.idempotent.calls.jobs.StubTimers.interval;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** At most once per period. The scheduler's types stand in for those of Quarkus. */
class PeriodTest {

    private static final AtomicInteger RUNS = new AtomicInteger();

    private static final ScheduleExpression DAILY = new ScheduleExpression();
    private static final ScheduleExpression HOURLY = new ScheduleExpression().hour("*");

    public record ScheduledExecution(Instant scheduledFireTime, Instant fireTime) {}

    @Retention(RetentionPolicy.RUNTIME)
    @Repeatable(Schedules.class)
    public @interface Scheduled {
        String every() default "";

        String cron() default "";
    }

    @Retention(RetentionPolicy.RUNTIME)
    public @interface Schedules {
        Scheduled[] value();
    }

    @ApplicationScoped
    static class Jobs {
        @Inject
        Steps steps;

        @Scheduled(every = "1h")
        @Transactional
        @Idempotent(period = "PT1H")
        public void hourly(ScheduledExecution execution) throws Exception {
            RUNS.incrementAndGet();
            steps.take("hourly");
        }

        @Idempotent(key = "job", period = "PT1H", lease = "PT2H")
        public CompletionStage<Void> until(CompletionStage<Void> end) {
            RUNS.incrementAndGet();
            return end;
        }

        @Scheduled(every = "${declared.interval:1h}")
        @Idempotent(period = "PT1H")
        public void declared() {
            RUNS.incrementAndGet();
        }

        @Idempotent(key = "#{job}", period = "schedule")
        public void onSchedule(String job, Timer timer) {
            RUNS.incrementAndGet();
        }

        @Idempotent(period = "1d")
        public void overridden(Timer timer) {
            RUNS.incrementAndGet();
        }

        @Idempotent(key = "#{job}", period = "14d")
        public void fortnightly(String job, Timer timer) {
            RUNS.incrementAndGet();
        }

        @Idempotent(period = "PT1S")
        public void often() throws Exception {
            RUNS.incrementAndGet();
            steps.take("often");
        }
    }

    @ApplicationScoped
    static class FireTimes {
        @Scheduled(every = "5m")
        @Idempotent(key = "#{execution.scheduledFireTime}")
        public void interval(ScheduledExecution execution) {}

        @Scheduled(cron = "0 0 * * * ?")
        @Scheduled(every = "5m")
        @Idempotent(key = "#{execution.scheduledFireTime.epochSecond}")
        public void both(ScheduledExecution execution) {}

        @Scheduled(cron = "0 0 * * * ?")
        @Idempotent(key = "#{execution.scheduledFireTime}")
        public void cron(ScheduledExecution execution) {}

        @Scheduled(cron = "0 0 * * * ?")
        @Idempotent(key = "#{execution.fireTime}")
        public void actual(ScheduledExecution execution) {}

        @Timeout
        @Idempotent(key = "#{timer.nextTimeout}")
        public void timeout(Timer timer) {}
    }

    @ApplicationScoped
    static class CalendarTimer {
        public void start(TimerService timers) {
            timers.createCalendarTimer(new ScheduleExpression());
        }

        @Timeout
        @Idempotent(key = "#{timer.nextTimeout}")
        public void calendar(Timer timer) {}

        @Idempotent(key = "#{timer.info}", period = "PT1H")
        public void region(Timer timer) {
            RUNS.incrementAndGet();
        }
    }

    @BeforeEach
    void reset() {
        RUNS.set(0);
    }

    private static void fire(Jobs jobs) throws Exception {
        jobs.hourly(new ScheduledExecution(Instant.now(), Instant.now()));
    }

    @Tag("slow")
    @ParameterizedTest
    @EnumSource
    void onEveryStore_aFailedRunIsRepeated_andALongOneIsNotOverlapped(StoreKind store) throws Exception {
        try (StoreKind.Deployed deployed = store.deploy(Jobs.class, Steps.class);
                OtherThread other = new OtherThread()) {
            Jobs jobs = deployed.bean(Jobs.class);
            Steps steps = deployed.bean(Steps.class);
            steps.on("hourly", () -> {
                steps.clear("hourly");
                throw new Exception("checked");
            });
            assertThatThrownBy(() -> fire(jobs)).hasMessage("checked");
            fire(jobs);
            fire(jobs);
            assertThat(RUNS.getAndSet(0)).isEqualTo(2);

            steps.on("often", () -> {
                steps.clear("often");
                Thread.sleep(1000);
                other.runs(jobs::often);
            });
            jobs.often();
            assertThat(RUNS).hasValue(1);
            Thread.sleep(5);
            jobs.often();
            assertThat(RUNS.getAndSet(0)).isEqualTo(2);

            assertChangedScheduleApplies(jobs);
        }
    }

    /** A late call of the same schedule also finds a record that outlasts its next tick, but must not run. */
    private static void assertChangedScheduleApplies(Jobs jobs) throws Exception {
        Duration soon = Duration.ofMillis(100);
        jobs.onSchedule("changed", calendar(DAILY, Duration.ofDays(1)));
        Thread.sleep(soon.toMillis());
        jobs.onSchedule("changed", calendar(DAILY, soon));
        assertThat(RUNS).hasValue(1);
        jobs.onSchedule("changed", calendar(HOURLY, soon));
        assertThat(RUNS).hasValue(2);
    }

    @Nested
    @TestInstance(TestInstance.Lifecycle.PER_CLASS)
    class ByTheTestKitsClock {
        private Application application;
        private Jobs jobs;
        private List<String> warnings;

        @BeforeAll
        void start() {
            try (LogBook log = LogBook.open()) {
                application = Application.start(
                        Map.of(
                                "idempotent.store",
                                "memory",
                                Jobs.class.getName() + "/often/Idempotent/period",
                                "P1D",
                                Jobs.class.getName() + "/overridden/Idempotent/period",
                                "schedule"),
                        Jobs.class,
                        Steps.class,
                        CalendarTimer.class);
                warnings = log.warnings();
            }
            jobs = application.bean(Jobs.class);
        }

        @BeforeEach
        void forget() {
            TestRecords.forgetAll();
        }

        @AfterAll
        void stop() {
            application.close();
        }

        @Test
        void jobThatFollowsItsSchedule_isListedWithoutAFixedRetention() {
            assertThat(application.bean(Monitoring.class).operations())
                    .filteredOn(job -> job.key().endsWith("once per tick"))
                    .extracting(Monitoring.Deployed::retention)
                    .containsExactly(Duration.ZERO, Duration.ZERO);
        }

        @Test
        void jobWithAFixedPeriod_isListedWithThatPeriodInWords() {
            assertThat(application.bean(Monitoring.class).operations())
                    .extracting(Monitoring.Deployed::key)
                    .contains("once per 1 hour", "#{job}, once per 14 days");
        }

        @Test
        void timerThatFiresEarly_keepsItsRun_andThoseOfOtherNodesSkip() throws Exception {
            for (int period = 1; period <= 3; period++) {
                fire(jobs);
                TestRecords.letPass(Duration.ofMinutes(59));
                fire(jobs);
                assertThat(RUNS).hasValue(period);
                TestRecords.letPass(Duration.ofSeconds(46));
            }
        }

        @Test
        void tickAfterALateOne_runsIfTheIntervalIsDeclared() throws Exception {
            for (int minutes : new int[] {0, 80, 40}) {
                TestRecords.letPass(Duration.ofMinutes(minutes));
                jobs.declared();
            }
            assertThat(RUNS).hasValue(3);
        }

        @Test
        void tickAfterALateOne_warnsIfTheScheduleIsUnknown() throws Exception {
            IdempotentOperation<Void> job = application
                    .bean(Idempotency.class)
                    .operation("late")
                    .period(Duration.ofHours(1))
                    .build();
            try (LogBook log = LogBook.open()) {
                for (int minutes : new int[] {0, 20, 20, 25, 15, 20, 20, 20}) {
                    TestRecords.letPass(Duration.ofMinutes(minutes));
                    job.key("polled").run(() -> {});
                }
                for (int minutes : new int[] {0, 80, 40}) {
                    assertThat(log.warnings()).isEmpty();
                    TestRecords.letPass(Duration.ofMinutes(minutes));
                    job.key("hourly").run(RUNS::incrementAndGet);
                }
                assertThat(log.warnings()).singleElement().asString().contains("IDEMPOTENT-540");
            }
            assertThat(RUNS).hasValue(2);
        }

        @Test
        void failedRunThatIsRepeatedLate_warnsIfItCostsTheNextTick() throws Exception {
            IdempotentOperation<Void> job = application
                    .bean(Idempotency.class)
                    .operation("repeated")
                    .period(Duration.ofHours(1))
                    .build();
            assertThatThrownBy(() -> job.key("eu").run(() -> {
                        throw new IllegalStateException("failed");
                    }))
                    .hasMessage("failed");
            TestRecords.letPass(Duration.ofMinutes(20));
            job.key("eu").run(() -> {});
            TestRecords.letPass(Duration.ofMinutes(40));
            try (LogBook log = LogBook.open()) {
                job.key("eu").run(() -> {});
                assertThat(log.warnings()).singleElement().asString().contains("IDEMPOTENT-540");
            }
        }

        @Test
        void recordThatOutlastsTheNextTick_warnsOnceWithBothTimes() {
            ScheduleExpression twiceMonthly = new ScheduleExpression().dayOfMonth("1,15");
            try (LogBook log = LogBook.open()) {
                jobs.fortnightly("punctual", calendar(twiceMonthly, Duration.ofDays(14)));
                assertThat(log.warnings()).isEmpty();
                jobs.fortnightly(
                        "late", calendar(twiceMonthly, Duration.ofDays(14).minusMinutes(1)));
                jobs.fortnightly("faster", interval(Duration.ofSeconds(2)));
                assertThat(log.warnings())
                        .singleElement()
                        .asString()
                        .contains("IDEMPOTENT-540", "fortnightly", "period = 14d", "13d 23h 59m,", "\"schedule\"");
            }
        }

        @Test
        void configuration_switchesToTheSchedule() {
            for (int hour = 1; hour <= 2; hour++) {
                jobs.overridden(calendar(HOURLY, Duration.ofHours(1)));
                TestRecords.letPass(Duration.ofMinutes(30));
                jobs.overridden(calendar(HOURLY, Duration.ofMinutes(30)));
                assertThat(RUNS).hasValue(hour);
                TestRecords.letPass(Duration.ofMinutes(30));
            }
        }

        @Test
        void lastTickOfACalendar_runsOnce() {
            jobs.onSchedule("last", calendar(DAILY, Duration.ofSeconds(1)));
            for (int node = 0; node < 2; node++) {
                jobs.onSchedule("last", StubTimers.ended(Optional.of(DAILY)));
                TestRecords.letPass(Duration.ofHours(1));
            }
            assertThat(RUNS).hasValue(2);
        }

        @Test
        void timerThatFiresAMomentEarly_isAskedAgainForItsNextTick() {
            Iterator<Long> remaining = List.of(1L, 3_600_000L).iterator();
            jobs.onSchedule("early", StubTimers.of(Optional.of(HOURLY), remaining::next));
            TestRecords.letPass(Duration.ofMinutes(1));
            jobs.onSchedule("early", calendar(HOURLY, Duration.ofMinutes(59)));
            assertThat(RUNS).hasValue(1);
        }

        @Test
        void callByHandOrBySingleActionTimer_isRejected() {
            for (Timer timer : Arrays.asList(null, StubTimers.ended(Optional.empty()), interval(Duration.ZERO))) {
                assertThatThrownBy(() -> jobs.onSchedule("once", timer))
                        .isInstanceOf(IdempotencyException.class)
                        .hasMessageContainingAll(
                                "IDEMPOTENT-661", "is a lock", "scheduled-jobs.md#start-a-job-by-hand");
            }
            assertThat(RUNS).hasValue(0);
        }

        @Test
        void timersThatShareAKey_areRejected_unlikeOneThatReplacesAnother() {
            Timer first = StubTimers.withInfo(interval(Duration.ofHours(1)), "north");
            Timer second = StubTimers.withInfo(interval(Duration.ofHours(1)), "south");
            try (LogBook log = LogBook.open()) {
                List.of(first, first, second, second).forEach(timer -> jobs.onSchedule("shared", timer));
                assertThat(log.warnings()).isEmpty();
                assertThatThrownBy(() -> jobs.onSchedule("shared", first))
                        .isInstanceOf(IdempotencyException.class)
                        .hasMessageContaining("IDEMPOTENT-445");
                assertThat(log.warnings()).singleElement().asString().contains("IDEMPOTENT-445");
            }
        }

        @Test
        void copyOfATimer_isTheSameJob() {
            Timer hourly = interval(Duration.ofHours(1));
            Timer first = StubTimers.withInfo(hourly, "north");
            Timer copy = StubTimers.withInfo(hourly, "north");

            List.of(first, copy, first, copy).forEach(timer -> jobs.onSchedule("copied", timer));
            assertThat(RUNS).hasValue(1);
        }

        @Test
        void timerThatIsReplacedByOneWithAnEarlierInfo_isAccepted() {
            Stream.of("north", "south", "north")
                    .map(info -> StubTimers.withInfo(interval(Duration.ofHours(1)), info))
                    .forEach(timer -> jobs.onSchedule("replaced", timer));

            assertThat(RUNS).hasValue(1);
        }

        @Test
        void calendarsWithOneKeyAndNoInfo_eachRunTheJob() {
            List<Timer> timers = Stream.of(6, 18)
                    .map(hour -> StubTimers.calendar(new ScheduleExpression().hour(hour), Duration.ofDays(1)))
                    .map(timer -> StubTimers.withInfo(timer, null))
                    .toList();

            for (int tick = 0; tick < 4; tick++) {
                jobs.onSchedule("twice a day", timers.get(tick % 2));
                jobs.onSchedule("twice a day", timers.get(tick % 2));
                TestRecords.letPass(Duration.ofHours(12));
            }

            assertThat(RUNS).hasValue(4);
        }

        @Test
        void shortDay_warnsIfTheScheduleIsUnknown() throws Exception {
            IdempotentOperation<Void> job = application
                    .bean(Idempotency.class)
                    .operation("daily")
                    .period(Duration.ofDays(1))
                    .build();
            job.key("eu").run(() -> {});
            TestRecords.letPass(Duration.ofHours(23));
            try (LogBook log = LogBook.open()) {
                job.key("eu").run(() -> {});
                assertThat(log.warnings()).singleElement().asString().contains("IDEMPOTENT-540");
            }
        }

        @Test
        void stageThatTimedOut_mayStillRun_soTheNextCallSkipsWithAWarning() {
            assertThatThrownBy(jobs.until(CompletableFuture.failedFuture(new TimeoutException()))
                            .toCompletableFuture()::join)
                    .hasCauseInstanceOf(TimeoutException.class);
            try (LogBook log = LogBook.open()) {
                assertThat(jobs.until(new CompletableFuture<>())).isCompleted();
                assertThat(log.warnings()).singleElement().asString().contains("IDEMPOTENT-541");
            }
        }

        @Test
        void jobWithoutAKey_isForgottenWithoutOne() throws Exception {
            jobs.often();
            TestRecords.forget(Jobs.class.getName() + "#often");
            jobs.often();
            assertThat(RUNS).hasValue(2);
        }

        @Test
        void period_countsFromTheStartOfARun() {
            CompletableFuture<Void> end = new CompletableFuture<>();
            CompletionStage<Void> first = jobs.until(end);
            TestRecords.letPass(Duration.ofMinutes(40));
            assertThat(jobs.until(end)).isCompleted();
            end.complete(null);
            first.toCompletableFuture().join();

            TestRecords.letPass(Duration.ofMinutes(19));
            jobs.until(end);
            assertThat(RUNS).hasValue(1);
            TestRecords.letPass(Duration.ofMinutes(1));
            jobs.until(end);
            assertThat(RUNS).hasValue(2);
        }

        @Test
        void runThatNeverEnds_holdsTheKeyUntilItsLeaseExpires() {
            jobs.until(new CompletableFuture<>());
            TestRecords.letPass(Duration.ofMinutes(90));
            jobs.until(CompletableFuture.completedFuture(null));
            assertThat(RUNS).hasValue(1);

            TestRecords.letPass(Duration.ofMinutes(30));
            jobs.until(CompletableFuture.completedFuture(null));
            assertThat(RUNS).hasValue(2);
        }

        @Test
        void configuration_overridesThePeriod() throws Exception {
            jobs.often();
            TestRecords.letPass(Duration.ofHours(23));
            jobs.often();
            assertThat(RUNS).hasValue(1);
        }

        @Test
        void eachKey_hasItsOwnPeriod_alsoInABatch() throws Exception {
            IdempotentOperation<Void> sync = application
                    .bean(Idempotency.class)
                    .operation("sync")
                    .period(Duration.ofHours(1))
                    .build();
            sync.key("a").run(() -> {});
            for (String due : List.of("b", "a", "b")) {
                TestRecords.letPass(Duration.ofMinutes(30));
                assertThat(sync.<String>runBatch(List.of("a", "b"), sync::key, item -> {}))
                        .containsExactly(due);
            }
        }

        @Test
        void timersWithTheirInfoAsKey_haveAPeriodEach() {
            for (String info : List.of("eu", "us", "eu")) {
                application.bean(CalendarTimer.class).region((Timer) Proxy.newProxyInstance(
                        Timer.class.getClassLoader(),
                        new Class<?>[] {Timer.class},
                        (timer, method, arguments) -> info));
            }

            assertThat(RUNS).hasValue(2);
        }

        @Test
        void fireTimesThatDifferBetweenNodes_areRejected_ifAnAnnotationShowsThat() {
            assertThatThrownBy(() -> Application.startNode(
                            TestDatabase.H2,
                            JtaServer.pool(TestDatabase.H2.newUrl(), 1),
                            Map.of("idempotent.store", "memory"),
                            FireTimes.class))
                    .hasMessageContainingAll("IDEMPOTENT-443", "#interval(", "#both(", "#actual(")
                    .hasMessageNotContaining("#timeout(");
            assertThat(warnings).noneMatch(warning -> warning.contains("PeriodTest"));
        }
    }
}
