// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package cookbook.jobs;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.sql.SQLException;
import java.time.Duration;
import java.time.LocalDate;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import javax.sql.DataSource;

import jakarta.ejb.ScheduleExpression;
import jakarta.ejb.Timer;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;

import cookbook.Ledger;
import cookbook.locks.Warehouse;
import io.idempotent.IdempotencyEvent;
import io.idempotent.IdempotencyEvent.Outcome;
import io.idempotent.IdempotencyException;
import io.idempotent.Refusal;
import io.idempotent.junit.IdempotentTest;
import io.idempotent.spi.TenantResolver;
import io.idempotent.testkit.Deliveries;
import io.idempotent.testkit.TestRecords;
import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The outcomes that docs/tasks/scheduled-jobs.md describes. The shop example tests the timers on a server. */
@IdempotentTest
class JobsTest {
    private static final LocalDate TODAY = LocalDate.of(2030, 1, 10);
    private static final Executor NEW_THREAD = task -> new Thread(task).start();

    @Inject
    OpenDays openDays;

    @Inject
    BranchReports reports;

    @Inject
    ArchiveJob archive;

    @Inject
    Feeds feeds;

    @Inject
    Digests digests;

    @Inject
    JobMonitor monitor;

    @Inject
    Ledger ledger;

    @Inject
    Warehouse warehouse;

    @Inject
    Tenants tenants;

    @Inject
    Outcomes outcomes;

    @ApplicationScoped
    static class Tenants implements TenantResolver {
        private volatile String current = "first";

        void set(String tenant) {
            current = tenant;
        }

        @Override
        public Optional<String> tenant() {
            return Optional.of(current);
        }
    }

    @ApplicationScoped
    static class Outcomes {
        private final List<Outcome> seen = new CopyOnWriteArrayList<>();

        void add(@Observes IdempotencyEvent event) {
            seen.add(event.outcome());
        }

        List<Outcome> seen() {
            return seen;
        }
    }

    @Test
    void missedDays_areClosedLater_andNoneTwice() throws Exception {
        Deliveries.atOnce(2, () -> {
            openDays.closeBefore(TODAY);
            return TODAY;
        });
        TestRecords.letPass(Duration.ofDays(2));
        openDays.closeBefore(TODAY.plusDays(2));

        for (int day = -3; day <= 1; day++) {
            assertEquals(1, ledger.rows("closed " + TODAY.plusDays(day)));
        }
        assertEquals(0, ledger.rows("closed " + TODAY.plusDays(2)));
    }

    @Test
    void failedDay_isTriedOncePerTick_untilItSucceeds(ClosingAttempts attempts, DataSource database) throws Exception {
        execute(database, "ALTER TABLE ledger ADD CONSTRAINT closing_fails CHECK (entry NOT LIKE 'closed%')");
        attempts.attempt(TODAY, hourlyTimer());
        execute(database, "ALTER TABLE ledger DROP CONSTRAINT closing_fails");
        attempts.attempt(TODAY, hourlyTimer());
        assertEquals(0, ledger.rows("closed " + TODAY), "a late node does not repeat the tick");

        for (LocalDate day : List.of(TODAY, TODAY, TODAY.plusDays(1))) {
            TestRecords.letPass(Duration.ofHours(1));
            attempts.attempt(day, hourlyTimer());
            assertEquals(1, ledger.rows("closed " + day));
        }
    }

    @Test
    void eachKey_runsOncePerTick() throws Exception {
        reports.write("north", hourlyTimer());
        reports.write("north", hourlyTimer());
        reports.write("south", hourlyTimer());
        assertEquals(1, ledger.rows("report for north"));
        assertEquals(1, ledger.rows("report for south"));

        TestRecords.letPass(Duration.ofHours(1));
        reports.write("north", hourlyTimer());
        assertEquals(2, ledger.rows("report for north"));
    }

    @Test
    void failedBranch_leavesTheOthersDone_andRunsOnALaterNode(DataSource database) throws Exception {
        var timer = new BranchTimer();
        timer.reports = reports;
        execute(database, "ALTER TABLE ledger ADD CONSTRAINT east_fails CHECK (entry <> 'report for east')");
        timer.tick(hourlyTimer());
        assertEquals(0, ledger.rows("report for east"));
        assertEquals(1, ledger.rows("report for south"));

        execute(database, "ALTER TABLE ledger DROP CONSTRAINT east_fails");
        timer.tick(hourlyTimer());
        for (String branch : List.of("north", "east", "south")) {
            assertEquals(1, ledger.rows("report for " + branch));
        }
    }

    @Test
    void longRun_isNotOverlapped() {
        warehouse.duringNextCall(this::archiveOnAnotherNode);

        archive.run(hourlyTimer());

        assertEquals(List.of("May", "June"), warehouse.received());
        assertEquals(List.of(Outcome.IN_PROGRESS, Outcome.EXECUTED), outcomes.seen());
    }

    @Test
    void longRunThatFails_keepsItsSteps_andTheNextRunDoesTheRest() throws Exception {
        Runnable fail = () -> {
            throw new IllegalArgumentException();
        };
        warehouse.duringNextCall(() -> warehouse.duringNextCall(fail));
        assertThrows(IllegalArgumentException.class, () -> archive.run(hourlyTimer()));
        assertEquals(1, ledger.rows("archived May"));

        archive.run(hourlyTimer());
        assertEquals(List.of("May", "June"), warehouse.received());
    }

    @Test
    void longRunOfASilentNode_isTakenOverAfterItsLease() throws Exception {
        warehouse.duringNextCall(() -> {
            CompletableFuture.runAsync(() -> TestRecords.letPass(Duration.ofSeconds(121)), NEW_THREAD)
                    .join();
            archiveOnAnotherNode();
            assertEquals(List.of("May", "June"), warehouse.received());
            throw new IllegalArgumentException("The first node has died");
        });

        assertThrows(IllegalArgumentException.class, () -> archive.run(hourlyTimer()));

        assertEquals(1, ledger.rows("archived May"));
        assertEquals(1, ledger.rows("archived June"));
    }

    @Test
    void eachTenant_runsOncePerTick() throws Exception {
        for (String tenant : List.of("first", "second", "first", "second")) {
            tenants.set(tenant);
            reports.write("north", hourlyTimer());
        }

        assertEquals(2, ledger.rows("report for north"));
    }

    @Test
    void callWithoutATimer_isRejected() throws Exception {
        var rejection = assertThrows(IdempotencyException.class, () -> reports.write("north", null));

        assertEquals(Refusal.INVALID_OPERATION, rejection.refusal());
        assertEquals(0, ledger.rows("report for north"));
    }

    @Test
    void builder_reportsWhetherTheJobRan() throws Exception {
        assertTrue(feeds.refresh("news"));
        assertFalse(feeds.refresh("news"));
        assertTrue(feeds.refresh("prices"));

        TestRecords.letPass(Duration.ofMinutes(5));
        assertTrue(feeds.refresh("news"));
        assertEquals(2, ledger.rows("refreshed news"));
    }

    @Test
    void asynchronousJob_runsUntilItsStageCompletes() {
        Queue<Runnable> tasks = new ArrayDeque<>();
        CompletableFuture<Void> run = digests.send(tasks::add).toCompletableFuture();
        sendDigestAndWait();
        assertEquals(List.of(), warehouse.received());

        tasks.remove().run();
        run.join();
        sendDigestAndWait();
        assertEquals(List.of("digest"), warehouse.received());
        assertEquals(List.of(Outcome.IN_PROGRESS, Outcome.EXECUTED, Outcome.REPLAYED), outcomes.seen());
    }

    @Test
    void failedRun_isOverdue_andTheNextCallRuns() {
        warehouse.duringNextCall(() -> {
            throw new IllegalArgumentException();
        });
        assertThrows(CompletionException.class, this::sendDigestAndWait);
        assertEquals(List.of("send-digest"), monitor.overdueJobs());

        sendDigestAndWait();
        assertEquals(List.of("digest"), warehouse.received());
        assertEquals(List.of(), monitor.overdueJobs());
    }

    @Test
    void jobThatNobodyCalls_becomesOverdue() {
        sendDigestAndWait();

        TestRecords.letPass(Duration.ofMinutes(62));

        assertEquals(List.of("send-digest"), monitor.overdueJobs());
    }

    private void archiveOnAnotherNode() {
        CompletableFuture.runAsync(() -> archive.run(hourlyTimer()), NEW_THREAD).join();
    }

    private static void execute(DataSource database, String sql) throws SQLException {
        try (var connection = database.getConnection();
                var statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    private void sendDigestAndWait() {
        digests.send(Runnable::run).toCompletableFuture().join();
    }

    /** Returns what a server passes to the method of an hourly timer that has just fired. */
    private static Timer hourlyTimer() {
        InvocationHandler timer = (proxy, method, arguments) -> switch (method.getName()) {
            case "isCalendarTimer" -> true;
            case "getSchedule" -> new ScheduleExpression().hour("*");
            case "getTimeRemaining" -> Duration.ofHours(1).toMillis();
            default -> throw new UnsupportedOperationException(method.getName());
        };
        return (Timer) Proxy.newProxyInstance(Timer.class.getClassLoader(), new Class<?>[] {Timer.class}, timer);
    }
}
