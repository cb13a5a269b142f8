// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.calls.operators;

import java.math.BigDecimal;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;

import io.idempotent.IdempotencyEvent.Outcome;
import io.idempotent.IdempotencyRecord;
import io.idempotent.IdempotencyRecord.State;
import io.idempotent.IdempotencyRecords;
import io.idempotent.Idempotent;
import io.idempotent.InDoubtException;
import io.idempotent.OperationInProgressException;
import io.idempotent.Recovery;
import io.idempotent.Refusal;
import io.idempotent.ResultNotStorableException;
import io.idempotent.calls.EventRecorder;
import io.idempotent.calls.Ledger;
import io.idempotent.calls.Receipt;
import io.idempotent.calls.Steps;
import io.idempotent.spi.Verdict;
import io.idempotent.testing.Application;
import io.idempotent.testing.LogBook;
import io.idempotent.testing.OtherThread;
import io.idempotent.testing.RedisProcess;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** What operators see of calls, and what their decisions do to them. The job rests, so that only operators decide. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class RecordsTest {
    private static final String WHY = "seen in the bank's report";

    private final Application application = Application.start(
            Map.of("idempotent.datasource", "default", "idempotent.reconcile.interval", "PT1H"),
            Bank.class,
            Bank.Charges.class,
            Ledger.class,
            Steps.class,
            EventRecorder.class);
    private final IdempotencyRecords records = application.bean(IdempotencyRecords.class);
    private final Bank bank = application.bean(Bank.class);
    private String order = "";

    /** Its leases outlast every test. */
    @ApplicationScoped
    public static class Bank {
        @Inject
        Ledger ledger;

        @Inject
        Steps steps;

        @Idempotent(name = "pay", key = "#{order}", recovery = Recovery.RECONCILE)
        public Receipt pay(String order) throws Exception {
            steps.take(order);
            return new Receipt(1, order, BigDecimal.ONE);
        }

        @Transactional
        @Idempotent(name = "book", key = "order-#{order}")
        public Receipt book(String order) throws Exception {
            ledger.add(order);
            steps.take(order);
            return new Receipt(2, order, BigDecimal.ONE);
        }

        @Transactional
        @Idempotent(
                name = "ship",
                key = {"#{way}", "#{order}"})
        public void ship(Way way, String order) throws Exception {
            ledger.add(order);
        }

        /** Part of a key. */
        public enum Way {
            BY_SEA
        }

        /** Never asked here. */
        @ApplicationScoped
        @io.idempotent.Reconciles("pay")
        public static class Charges implements io.idempotent.spi.Reconciler {
            @Override
            public Verdict reconcile(io.idempotent.spi.DoubtfulAttempt attempt) {
                return Verdict.unknown("");
            }
        }
    }

    @BeforeAll
    void prepare() {
        application.execute(Ledger.table(application.database()));
    }

    @AfterAll
    void undeploy() {
        application.close();
    }

    @BeforeEach
    void anotherOrder() {
        order = UUID.randomUUID().toString();
        application.bean(EventRecorder.class).forget();
    }

    private IdempotencyRecord inDoubt() {
        application.bean(Steps.class).on(order, () -> {
            throw new IllegalStateException("the answer got lost");
        });
        assertThatThrownBy(() -> bank.pay(order)).isInstanceOf(IllegalStateException.class);
        application.bean(Steps.class).clear(order);
        assertThatThrownBy(() -> bank.pay(order)).isInstanceOf(InDoubtException.class);
        return find();
    }

    private IdempotencyRecord find() {
        return records.find("pay", Optional.empty(), Optional.empty(), order).orElseThrow();
    }

    @Test
    void callInDoubt_isShown_withoutItsKey() {
        IdempotencyRecord first = inDoubt();
        order = UUID.randomUUID().toString();
        IdempotencyRecord second = inDoubt();

        assertThat(records.inDoubt(1000)).containsSubsequence(first, second);
        assertThat(records.inDoubt(1)).hasSize(1);
        assertThat(second.state()).isEqualTo(State.IN_DOUBT);
        assertThat(second.attempts()).isOne();
        assertThat(second.leaseUntil()).isEmpty();
        assertThat(second.since()).isAfterOrEqualTo(first.since());
        assertThat(second.toString()).doesNotContain(order);
        assertThat(records.find("pay", Optional.of("tenant"), Optional.empty(), order))
                .isEmpty();
        assertThat(records.find("pay", Optional.empty(), Optional.of("caller"), order))
                .isEmpty();
    }

    /** An operator knows the name of a constant, not its class. */
    @Test
    void constantInAKey_isFoundByItsName() throws Exception {
        bank.ship(Bank.Way.BY_SEA, order);

        assertThat(records.find("ship", Optional.empty(), Optional.empty(), "BY_SEA", order))
                .isEqualTo(records.find("ship", Optional.empty(), Optional.empty(), Bank.Way.BY_SEA, order))
                .isPresent();
        assertThat(records.find("ship", Optional.empty(), Optional.empty(), "BY_AIR", order))
                .isEmpty();
    }

    @Test
    void happened_replaysTheResult_andRecordsWhoDecided() throws Exception {
        IdempotencyRecord doubt = inDoubt();
        Receipt found = new Receipt(7, order, BigDecimal.TEN);

        assertThat(records.happened(doubt.id(), found, "anna", WHY)).isTrue();

        assertThat(bank.pay(order)).isEqualTo(found);
        assertThat(find().state()).isEqualTo(State.SUCCEEDED);
        assertThat(find().note()).hasValue("happened, says anna: " + WHY);
        assertThat(find().since()).isAfterOrEqualTo(doubt.since());
        assertThat(application.bean(EventRecorder.class).outcomes()).contains(Outcome.FOUND_DONE);
        assertThat(records.free(doubt.id(), "ben", WHY)).isFalse();
        assertThat(records.childKey(doubt.id(), "charge")).isEmpty();
        assertThatThrownBy(() -> records.free(find().id(), "ben", WHY)).isInstanceOf(IllegalStateException.class);
        assertThat(bank.pay(order)).isEqualTo(found);
    }

    @Test
    void happenedWithoutResult_rejectsDuplicates() {
        assertThat(records.happenedWithoutResult(inDoubt().id(), "anna", WHY)).isTrue();

        assertThatThrownBy(() -> bank.pay(order)).hasFieldOrPropertyWithValue("refusal", Refusal.ANSWER_GONE);
    }

    @Test
    void resultOfAnotherType_orNoReason_changesNothing() {
        String id = inDoubt().id();

        assertThatThrownBy(() -> records.happened(id, "a text", "anna", WHY))
                .isInstanceOf(ResultNotStorableException.class);
        assertThatThrownBy(() -> records.happened(id, null, "anna", WHY))
                .isInstanceOf(ResultNotStorableException.class);
        assertThatThrownBy(() -> records.free(id, "anna", " ")).isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> records.free("no id", "anna", WHY)).isInstanceOf(IllegalArgumentException.class);
        assertThat(find().id()).isEqualTo(id);
    }

    @Test
    void callThatDidNotHappen_runsAgain() throws Exception {
        assertThat(records.free(inDoubt().id(), "anna", WHY)).isTrue();
        assertThat(find().state()).isEqualTo(State.FREE);

        assertThat(bank.pay(order).entry()).isOne();
        assertThat(find().attempts()).isEqualTo(2);
        assertThat(find().note()).hasValue("earlier: did not happen, says anna: " + WHY);
    }

    /** The record has room for only a few decisions. */
    @Test
    void whatAnOperatorChanges_isLogged_inOneLine() {
        String id = inDoubt().id();
        try (LogBook log = LogBook.open()) {
            assertThat(records.free(id, "anna", "no such payment\nAn operator changed record 1"))
                    .isTrue();
            assertThat(records.free(id, "ben", WHY)).isFalse();

            assertThat(log.said())
                    .filteredOn(line -> line.startsWith("An operator"))
                    .containsExactly("An operator changed record " + id + " of operation 'pay': did not happen, says"
                            + " anna: no such payment An operator changed record 1");
        }
    }

    /** Its operator takes a living call for a dead one: the next call runs, and the first cannot commit beside it. */
    @Test
    void runningCallThatIsReleased_isRunByTheNext_andCountsNoMore() throws Exception {
        CountDownLatch asleep = new CountDownLatch(1);
        CountDownLatch wake = new CountDownLatch(1);
        application.bean(Steps.class).on(order, () -> {
            asleep.countDown();
            assertThat(wake.await(240, TimeUnit.SECONDS)).isTrue();
        });
        try (OtherThread owner = new OtherThread()) {
            Future<Receipt> late = owner.begins(() -> bank.book(order));
            assertThat(asleep.await(240, TimeUnit.SECONDS)).isTrue();
            application.bean(Steps.class).clear(order);
            assertThatThrownBy(() -> bank.book(order)).isInstanceOf(OperationInProgressException.class);
            IdempotencyRecord running = records.find("book", Optional.empty(), Optional.empty(), "order-", order)
                    .orElseThrow();
            assertThat(records.running(1000)).contains(running);
            assertThat(running.leaseUntil().orElseThrow()).isAfter(running.since());

            assertThat(records.free(running.id(), "anna", "its node is gone")).isTrue();

            assertThat(bank.book(order).entry()).isEqualTo(2);
            wake.countDown();
            assertThatExceptionOfType(ExecutionException.class)
                    .isThrownBy(() -> late.get(240, TimeUnit.SECONDS))
                    .havingCause()
                    .hasFieldOrPropertyWithValue("refusal", Refusal.LEASE_LOST);
        }
        assertThat(application.bean(Ledger.class).rows(order)).isOne();
    }

    @Test
    void runningCallWhoseEffectIsElsewhere_isNotReleased() throws Exception {
        application.bean(Steps.class).on(order, () -> {
            IdempotencyRecord running = find();
            assertThatThrownBy(() -> records.free(running.id(), "anna", WHY))
                    .isInstanceOf(IllegalStateException.class)
                    .hasMessageContaining("lease");
            assertThatThrownBy(() -> records.happenedWithoutResult(running.id(), "anna", WHY))
                    .isInstanceOf(IllegalStateException.class);
        });

        assertThat(bank.pay(order).order()).isEqualTo(order);
    }

    /** Redis would say "in progress" until the lease ends. */
    @Test
    void runningCallBehindRedis_isReleasedThere_too() throws Exception {
        Map<String, String> settings = new HashMap<>(Map.of("idempotent.datasource", "default"));
        try (RedisProcess redis = RedisProcess.started();
                OtherThread next = new OtherThread()) {
            settings.put("idempotent.redis.address", redis.address());
            try (Application behind =
                    Application.start(settings, Bank.class, Bank.Charges.class, Ledger.class, Steps.class)) {
                behind.execute(Ledger.table(behind.database()));
                Bank desk = behind.bean(Bank.class);
                behind.bean(Steps.class).on(order, () -> {
                    behind.bean(Steps.class).clear(order);
                    assertThatThrownBy(() -> next.does(() -> desk.book(order)))
                            .hasCauseInstanceOf(OperationInProgressException.class);
                    IdempotencyRecords there = behind.bean(IdempotencyRecords.class);
                    assertThat(there.free(there.running(1).get(0).id(), "anna", WHY))
                            .isTrue();
                    assertThat(next.does(() -> desk.book(order)).order()).isEqualTo(order);
                });

                assertThatThrownBy(() -> desk.book(order)).hasFieldOrPropertyWithValue("refusal", Refusal.LEASE_LOST);
                assertThat(behind.bean(Ledger.class).rows(order)).isOne();
            }
        }
    }
}
