// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.calls.jobs;

import java.io.Serializable;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.logging.Level;

import jakarta.ejb.ScheduleExpression;
import jakarta.ejb.Timer;
import jakarta.ejb.TimerHandle;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import jakarta.transaction.UserTransaction;

import io.idempotent.Idempotent;
import io.idempotent.Recovery;
import io.idempotent.WhenInProgress;
import io.idempotent.WhenSucceeded;
import io.idempotent.calls.Ledger;
import io.idempotent.calls.Steps;
import io.idempotent.testing.Application;
import io.idempotent.testing.JtaServer;
import io.idempotent.testing.LogBook;
import io.idempotent.testing.OnDatabases;
import io.idempotent.testing.OtherThread;
import io.idempotent.testing.RedisProcess;
import io.idempotent.testing.TestDatabase;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.Parameter;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** Jobs without a period, on two nodes whose timers go off at the same moment. */
@OnDatabases
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
public class ScheduledJobsTest {
    private static final int TICKS = 60;

    @Parameter
    TestDatabase database;

    private RedisProcess redis;
    private ExecutorService timers;
    private Application a;
    private Application b;
    private LogBook log;

    /** A job for each date, one for each fire time, and a lock. */
    @SuppressWarnings("JavaUtilDate") // The API of timers.
    @ApplicationScoped
    public static class Jobs {
        @Inject
        Ledger ledger;

        @Inject
        Steps steps;

        @Transactional(rollbackOn = Exception.class)
        @Idempotent(name = "close-day", key = "#{day}", whenInProgress = WhenInProgress.SKIP)
        public void closeDay(LocalDate day) throws Exception {
            ledger.add(day.toString());
            steps.take(day.toString());
        }

        @Transactional
        @Idempotent(name = "collect", key = "#{timer.nextTimeout}", whenInProgress = WhenInProgress.SKIP)
        public void collect(Timer timer) throws Exception {
            ledger.add("tick " + timer.getNextTimeout().getTime());
        }

        @Idempotent(
                name = "export",
                key = "export",
                whenSucceeded = WhenSucceeded.RUN_AGAIN,
                whenInProgress = WhenInProgress.SKIP,
                recovery = Recovery.RETRY)
        public void export() throws Exception {
            steps.take("export");
        }
    }

    /** What a server gives to a timer's method; when it goes off next is the same on every node. */
    @SuppressWarnings("JavaUtilDate") // Likewise.
    private record Tick(long next) implements Timer {
        @Override
        public Date getNextTimeout() {
            return new Date(next);
        }

        @Override
        public void cancel() {
            throw new UnsupportedOperationException();
        }

        @Override
        public long getTimeRemaining() {
            throw new UnsupportedOperationException();
        }

        @Override
        public ScheduleExpression getSchedule() {
            throw new UnsupportedOperationException();
        }

        @Override
        public boolean isPersistent() {
            return false;
        }

        @Override
        public boolean isCalendarTimer() {
            return true;
        }

        @Override
        public Serializable getInfo() {
            throw new UnsupportedOperationException();
        }

        @Override
        public TimerHandle getHandle() {
            throw new UnsupportedOperationException();
        }
    }

    /** A job of one of the nodes. */
    private interface Job {
        void run(Jobs jobs) throws Exception;
    }

    @BeforeParameterizedClassInvocation(injectArguments = false)
    void start() throws Exception {
        redis = RedisProcess.started();
        timers = Executors.newFixedThreadPool(2);
        String url = database.newUrl();
        a = node(url, /* isFirst= */ true);
        a.execute(Ledger.table(database));
        b = node(url, /* isFirst= */ false);
    }

    private Application node(String url, boolean isFirst) {
        // The lock of the export joins transactions at each database's default level, and its work reads nothing.
        Map<String, String> settings = Map.of(
                "idempotent.datasource", "default",
                "idempotent.redis.address", redis.address(),
                "idempotent.suppress-checks", "export:735");
        Class<?>[] beans = {Jobs.class, Ledger.class, Steps.class};
        // A call reads the suppressed checks through its thread's class loader, which has the first node's settings.
        return isFirst
                ? Application.start(database, JtaServer.pool(url, 20), settings, beans)
                : Application.startNode(database, JtaServer.pool(url, 20), settings, beans);
    }

    @AfterParameterizedClassInvocation(injectArguments = false)
    void stop() {
        timers.shutdownNow();
        b.close();
        a.close();
        redis.close();
    }

    @BeforeEach
    void listen() {
        log = LogBook.open();
    }

    @AfterEach
    void nothingWasLogged() {
        log.close();
        assertThat(log.records())
                .filteredOn(record -> record.getLevel().intValue() >= Level.INFO.intValue())
                .isEmpty();
    }

    /** The timers of both nodes go off at once; an exception of either fails the test. */
    private void tick(Job job) throws Exception {
        CyclicBarrier moment = new CyclicBarrier(2);
        List<Future<?>> both = new ArrayList<>();
        for (Application node : List.of(a, b)) {
            both.add(timers.submit(() -> {
                moment.await(240, TimeUnit.SECONDS);
                job.run(node.bean(Jobs.class));
                return null;
            }));
        }
        for (Future<?> one : both) {
            one.get(240, TimeUnit.SECONDS);
        }
    }

    private long rows(String what) throws Exception {
        return a.bean(Ledger.class).rows(what);
    }

    @Test
    void oncePerDay_howeverShortTheJobIs() throws Exception {
        LocalDate first = LocalDate.of(2030, 1, 1);
        for (int i = 0; i < TICKS; i++) {
            LocalDate day = first.plusDays(i);
            tick(jobs -> jobs.closeDay(day));
            assertThat(rows(day.toString())).isOne();
        }
    }

    @Test
    void oncePerTickOfATimer_alsoInATransactionThatTheServerBegan() throws Exception {
        for (int i = 0; i < TICKS; i++) {
            Timer timer = new Tick(i * 5_000L);
            tick(jobs -> {
                UserTransaction transaction = com.arjuna.ats.jta.UserTransaction.userTransaction();
                transaction.begin();
                jobs.collect(timer);
                transaction.commit();
            });
            assertThat(rows("tick " + i * 5_000L)).isOne();
        }
    }

    @Test
    void secondNodeReturnsWhileTheFirstIsRunning_andRunsTheJobIfItFailed() throws Exception {
        LocalDate day = LocalDate.of(2031, 1, 1);
        CountDownLatch begun = new CountDownLatch(1);
        CountDownLatch fail = new CountDownLatch(1);
        a.bean(Steps.class).on(day.toString(), () -> {
            begun.countDown();
            assertThat(fail.await(240, TimeUnit.SECONDS)).isTrue();
            throw new IllegalStateException("the day is not over");
        });
        try (OtherThread other = new OtherThread()) {
            Future<?> first = other.begins(() -> {
                a.bean(Jobs.class).closeDay(day);
                return "done";
            });
            assertThat(begun.await(240, TimeUnit.SECONDS)).isTrue();
            b.bean(Jobs.class).closeDay(day);
            fail.countDown();
            assertThatThrownBy(() -> first.get(240, TimeUnit.SECONDS)).hasCauseInstanceOf(IllegalStateException.class);
        }
        assertThat(rows(day.toString())).isZero();
        b.bean(Jobs.class).closeDay(day);
        assertThat(rows(day.toString())).isOne();
    }

    @Test
    void neverTwoAtOnce_butEveryTimeAgain() throws Exception {
        AtomicInteger inside = new AtomicInteger();
        AtomicInteger runs = new AtomicInteger();
        for (Application node : List.of(a, b)) {
            node.bean(Steps.class).on("export", () -> {
                assertThat(inside.incrementAndGet()).isOne();
                runs.incrementAndGet();
                inside.decrementAndGet();
            });
        }
        for (int i = 0; i < TICKS; i++) {
            tick(Jobs::export);
            assertThat(runs.get()).isGreaterThan(i);
        }
    }

    @Test
    void jobThatHasClaimedAReleasedKey_isSkippedByOthers() throws Exception {
        a.bean(Jobs.class).export();
        AtomicInteger runs = new AtomicInteger();
        b.bean(Steps.class).on("export", runs::incrementAndGet);

        try (OtherThread other = new OtherThread()) {
            inTransaction(() -> {
                a.bean(Jobs.class).export();
                other.runs(() -> inTransaction(b.bean(Jobs.class)::export));
                other.runs(b.bean(Jobs.class)::export);
            });
        }

        assertThat(runs).hasValue(0);
    }

    private static void inTransaction(JtaServer.Action work) throws Exception {
        UserTransaction transaction = com.arjuna.ats.jta.UserTransaction.userTransaction();
        transaction.begin();
        try {
            work.run();
        } finally {
            transaction.commit();
        }
    }
}
