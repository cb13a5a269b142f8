// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.calls.transactions;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Callable;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import jakarta.transaction.Transactional.TxType;

import io.agroal.api.configuration.AgroalConnectionFactoryConfiguration.TransactionIsolation;
import io.idempotent.Idempotent;
import io.idempotent.OperationInProgressException;
import io.idempotent.Recovery;
import io.idempotent.WhenInProgress;
import io.idempotent.WhenSucceeded;
import io.idempotent.calls.BookingService;
import io.idempotent.calls.Ledger;
import io.idempotent.calls.Steps;
import io.idempotent.calls.Steps.Step;
import io.idempotent.calls.locks.Caller;
import io.idempotent.calls.locks.Pause;
import io.idempotent.calls.transactions.JoinedCallsTest.Facade;
import io.idempotent.testing.Application;
import io.idempotent.testing.DatabaseSource;
import io.idempotent.testing.Eventually;
import io.idempotent.testing.JtaServer;
import io.idempotent.testing.LogBook;
import io.idempotent.testing.TestDatabase;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** Duplicates that meet the first call inside their caller's transaction, under {@code WAIT} and {@code SKIP}. */
@Tag("slow")
@Tag("mariadb")
@ParameterizedClass
@DatabaseSource({"H2,READ_COMMITTED", "POSTGRESQL,READ_COMMITTED", "MARIADB,READ_COMMITTED", "MARIADB,REPEATABLE_READ"})
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class DuplicatesInTransactionsTest {
    private static final int CONNECTIONS = 6;

    @Parameter(0)
    TestDatabase database;

    @Parameter(1)
    TransactionIsolation isolation;

    private Application application;
    private Payments payments;
    private Facade facade;
    private Ledger ledger;

    @ApplicationScoped
    public static class Payments {
        @Inject
        Ledger ledger;

        @Transactional
        @Idempotent(
                key = "#{intent}",
                whenInProgress = WhenInProgress.WAIT,
                lease = "5m",
                waitLimit = "5m",
                payload = {})
        public long pay(String intent, Step step) throws Exception {
            step.take();
            return ledger.add(intent);
        }

        @Transactional(TxType.REQUIRES_NEW)
        @Idempotent(
                key = "#{intent}",
                whenInProgress = WhenInProgress.WAIT,
                lease = "5m",
                waitLimit = "5m",
                payload = {})
        public long payApart(String intent, Step step) throws Exception {
            step.take();
            return ledger.add(intent);
        }

        @Transactional
        @Idempotent(
                key = "#{intent}",
                whenInProgress = WhenInProgress.WAIT,
                waitLimit = "100ms",
                payload = {})
        public long payImpatiently(String intent, Step step) throws Exception {
            step.take();
            return ledger.add(intent);
        }

        /** Holds no connection until the step has ended. */
        @Idempotent(
                key = "#{intent}",
                whenInProgress = WhenInProgress.WAIT,
                recovery = Recovery.RETRY,
                lease = "5m",
                waitLimit = "5m",
                payload = {})
        public long payRemotely(String intent, Step step) throws Exception {
            step.take();
            return ledger.add(intent);
        }

        @Transactional
        @Idempotent(key = "#{job}", whenInProgress = WhenInProgress.SKIP)
        public void once(String job) throws SQLException {
            ledger.add(job);
        }

        @Transactional
        @Idempotent(key = "#{job}", whenInProgress = WhenInProgress.SKIP, whenSucceeded = WhenSucceeded.RUN_AGAIN)
        public void exclusively(String job, Step step) throws Exception {
            step.take();
            ledger.add(job);
        }
    }

    /** How the first call and its duplicate hold the key. */
    enum Meeting {
        CLAIM_MEETS_RESERVATION,
        CLAIM_MEETS_CLAIM,
        RESERVATION_MEETS_RESERVATION
    }

    @BeforeParameterizedClassInvocation(injectArguments = false)
    void start() {
        application = Application.start(
                database,
                JtaServer.isolatedPool(database.newUrl(), CONNECTIONS, isolation),
                Map.of("idempotent.datasource", "default", "idempotent.suppress-checks", "*:735"),
                Payments.class,
                Facade.class,
                BookingService.class,
                Steps.class,
                Ledger.class);
        application.execute(Ledger.table(database));
        payments = application.bean(Payments.class);
        facade = application.bean(Facade.class);
        ledger = application.bean(Ledger.class);
    }

    @AfterParameterizedClassInvocation(injectArguments = false)
    void stop() {
        application.close();
    }

    /** Returns a step that holds its call until the pause is released. */
    private static Step at(Pause pause) {
        return () -> pause.before(() -> "released");
    }

    private Callable<Long> first(Meeting meeting, String intent, Step step) {
        return switch (meeting) {
            case CLAIM_MEETS_RESERVATION -> () -> payments.pay(intent, step);
            case CLAIM_MEETS_CLAIM -> () -> facade.within(() -> payments.pay(intent, step));
            case RESERVATION_MEETS_RESERVATION -> () -> payments.payApart(intent, step);
        };
    }

    private Caller<Long> duplicate(Meeting meeting, String intent, boolean readsBefore) {
        return new Caller<>(() -> facade.within(() -> {
                    ledger.add("checkout " + intent);
                    if (readsBefore) {
                        ledger.rows(intent);
                    }
                    return meeting == Meeting.RESERVATION_MEETS_RESERVATION
                            ? payments.payApart(intent, () -> {})
                            : payments.pay(intent, () -> {});
                }))
                .untilItWaits();
    }

    private static String anyKey() {
        return UUID.randomUUID().toString();
    }

    @ParameterizedTest
    @EnumSource
    void waitingDuplicate_getsTheResult_andItsCallerCommits(Meeting meeting) throws Exception {
        String intent = anyKey();
        Pause pause = new Pause();
        try (LogBook log = LogBook.open()) {
            Caller<Long> webhook = pause.holds(first(meeting, intent, at(pause)));
            Caller<Long> checkout = duplicate(meeting, intent, true);
            pause.release();

            assertThat(checkout.get()).isEqualTo(webhook.get());
            assertThat(ledger.rows(intent)).isOne();
            assertThat(ledger.rows("checkout " + intent)).isOne();
            assertThat(log.warnings())
                    .noneMatch(warning ->
                            isolation == TransactionIsolation.READ_COMMITTED && warning.startsWith("IDEMPOTENT-73"));
        }
    }

    @ParameterizedTest
    @EnumSource
    void firstCallFails_oneDuplicateRuns_andTheOtherGetsItsResult(Meeting meeting) throws Exception {
        String intent = anyKey();
        Pause pause = new Pause();
        Caller<Long> webhook = pause.holds(first(
                meeting,
                intent,
                () -> pause.before(() -> {
                    throw new IllegalStateException("The first call fails as planned");
                })));
        Caller<Long> checkout = duplicate(meeting, intent, false);
        Caller<Long> secondClick = duplicate(meeting, intent, false);
        pause.release();

        assertThatThrownBy(webhook::get).isInstanceOf(IllegalStateException.class);
        assertThat(checkout.get()).isEqualTo(secondClick.get());
        assertThat(ledger.rows(intent)).isOne();
    }

    @Test
    void waitLimit_rejectsTheDuplicate() throws Exception {
        String intent = anyKey();
        Pause pause = new Pause();
        Caller<Long> webhook = pause.holds(() -> payments.payImpatiently(intent, at(pause)));

        assertThatThrownBy(() -> facade.within(() -> payments.payImpatiently(intent, () -> {})))
                .isInstanceOf(OperationInProgressException.class);
        pause.release();
        assertThat(webhook.get()).isEqualTo(payments.payImpatiently(intent, () -> {}));
    }

    @Test
    void callThatWouldWaitForItself_isRejectedAtOnce() {
        String nested = anyKey();
        String suspended = anyKey();

        assertThatThrownBy(
                        new Caller<>(() -> payments.payApart(nested, () -> payments.payApart(nested, () -> {})))::get)
                .isInstanceOf(OperationInProgressException.class);
        assertThatThrownBy(new Caller<>(() -> facade.within(() -> {
                    payments.pay(suspended, () -> {});
                    return facade.apart(() -> payments.pay(suspended, () -> {}));
                }))::get)
                .isInstanceOf(OperationInProgressException.class);
    }

    /** The first call needs a connection, and all but one of them belong to duplicates when an unrelated call starts. */
    @Test
    void duplicatesThatExhaustThePool_giveWay() throws Exception {
        String intent = anyKey();
        Pause pause = new Pause();
        Pause unrelated = new Pause();
        try (LogBook log = LogBook.open()) {
            Caller<Long> webhook = pause.holds(() -> payments.payRemotely(intent, at(pause)));
            List<Caller<Long>> checkouts = new ArrayList<>();
            for (int i = 1; i < CONNECTIONS; i++) {
                checkouts.add(new Caller<>(() -> facade.within(() -> {
                            ledger.add("checkout");
                            return payments.payRemotely(intent, () -> {});
                        }))
                        .untilItWaits());
            }
            Caller<Long> other = unrelated.holds(() -> facade.within(() -> {
                long id = ledger.add("unrelated");
                at(unrelated).take();
                return id;
            }));
            Eventually.holds(Caller.TIMEOUT, () -> checkouts.stream().anyMatch(Caller::hasEnded));
            pause.release();

            long result = webhook.get();
            unrelated.release();
            other.get();
            for (Caller<Long> checkout : checkouts) {
                try {
                    assertThat(checkout.get()).isEqualTo(result);
                } catch (RuntimeException rejected) {
                    assertThat(rejected).isInstanceOf(OperationInProgressException.class);
                }
            }
            assertThat(ledger.rows(intent)).isOne();
            assertThat(log.warnings()).anyMatch(warning -> warning.startsWith("IDEMPOTENT-730"));
        }
    }

    @Test
    void skip_afterAnotherRunSinceTheFirstRead_leavesTheTransactionUsable() throws Exception {
        String job = anyKey();

        facade.within(() -> {
            ledger.rows(job);
            new Caller<>(() -> {
                        payments.once(job);
                        return job;
                    })
                    .get();
            payments.once(job);
            return ledger.add("after " + job);
        });

        assertThat(ledger.rows(job)).isOne();
        assertThat(ledger.rows("after " + job)).isOne();
    }

    /** On InnoDB, the rejected insert of the first duplicate locks the record that the next run has to replace. */
    @Test
    void skip_besideTheOpenTransactionOfADuplicate_runsOrWarns_andCommits() throws Exception {
        String job = anyKey();
        Pause running = new Pause();
        Pause open = new Pause();
        Caller<String> first = running.holds(() -> {
            payments.exclusively(job, at(running));
            return job;
        });
        Caller<String> skipped = open.holds(() -> facade.within(() -> {
            payments.exclusively(job, () -> {});
            at(open).take();
            return job;
        }));
        running.release();
        first.get();

        try (LogBook log = LogBook.open()) {
            facade.within(() -> {
                payments.exclusively(job, () -> {});
                return ledger.add("after " + job);
            });

            boolean hasWarned = log.warnings().stream().anyMatch(warning -> warning.startsWith("IDEMPOTENT-732"));
            assertThat(ledger.rows(job)).isEqualTo(hasWarned ? 1 : 2);
            assertThat(ledger.rows("after " + job)).isOne();
        } finally {
            open.release();
            skipped.get();
        }
    }
}
