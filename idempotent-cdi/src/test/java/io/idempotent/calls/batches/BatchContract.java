// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.calls.batches;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

import jakarta.transaction.TransactionSynchronizationRegistry;
import jakarta.transaction.UserTransaction;

import io.idempotent.BatchItemException;
import io.idempotent.Idempotency;
import io.idempotent.IdempotencyContext;
import io.idempotent.IdempotencyEvent.Outcome;
import io.idempotent.IdempotencyException;
import io.idempotent.IdempotentOperation;
import io.idempotent.IdempotentOperation.ItemAction;
import io.idempotent.KeyInvalidException;
import io.idempotent.KeyReusedException;
import io.idempotent.OperationBuilder;
import io.idempotent.OperationInProgressException;
import io.idempotent.Recovery;
import io.idempotent.Refusal;
import io.idempotent.TransactionBoundary;
import io.idempotent.TransactionLostException;
import io.idempotent.WhenInProgress;
import io.idempotent.WhenSucceeded;
import io.idempotent.calls.CheckedBusinessException;
import io.idempotent.calls.EventRecorder;
import io.idempotent.calls.Ledger;
import io.idempotent.internal.tx.ContainerTransactions;
import io.idempotent.testing.Application;
import io.idempotent.testing.Eventually;
import io.idempotent.testing.OtherThread;
import io.idempotent.testkit.Deliveries;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** What a batch does, whatever the store. Each test has an operation of its own. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class BatchContract {
    static final Class<?>[] BEANS = {Ledger.class, EventRecorder.class, CallResultsContract.Inbox.class};
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    private static final String COMMITS_FAILURES = "batch-that-commits-failures";

    Application application;
    IdempotentOperation<Void> book;

    /** Adds the setting that lets the failure of one operation commit. */
    static Map<String, String> settings(Map<String, String> ofStore) {
        Map<String, String> settings = new HashMap<>(ofStore);
        settings.put("idempotent.suppress-checks", COMMITS_FAILURES + ":171");
        return settings;
    }

    @BeforeEach
    void define() {
        book = builder().build();
        application.execute("DELETE FROM ledger");
        application.bean(EventRecorder.class).forget();
    }

    /** What a call gets whose key another transaction has. */
    Class<? extends IdempotencyException> inProgress() {
        return OperationInProgressException.class;
    }

    OperationBuilder<Void> builder() {
        return application.bean(Idempotency.class).operation("batch-" + UUID.randomUUID());
    }

    List<String> batch(String... orders) throws Exception {
        return batch(order -> {}, orders);
    }

    List<String> batch(ItemAction<String> afterBooking, String... orders) throws Exception {
        return book.runBatch(List.of(orders), book::key, order -> {
            add(order);
            afterBooking.run(order);
        });
    }

    void add(String order) throws Exception {
        application.bean(Ledger.class).add(order);
    }

    void single(String order) throws Exception {
        book.key(order).run(() -> add(order));
    }

    long rows() {
        return application.number("SELECT COUNT(*) FROM ledger");
    }

    static UserTransaction transaction() {
        return com.arjuna.ats.jta.UserTransaction.userTransaction();
    }

    void assertEvents(Outcome... expected) {
        EventRecorder watch = application.bean(EventRecorder.class);
        Eventually.holds(PATIENCE, () -> watch.outcomes().size() >= expected.length);
        assertThat(watch.outcomes()).containsExactlyInAnyOrder(expected);
    }

    @Test
    void newItems_runInTheOrderOfTheList_inOneTransaction() throws Exception {
        List<String> seen = new ArrayList<>();
        List<Object> transactions = new ArrayList<>();

        List<String> ran = batch(
                order -> {
                    seen.add(order);
                    transactions.add(application
                            .bean(TransactionSynchronizationRegistry.class)
                            .getTransactionKey());
                },
                "e",
                "a",
                "d",
                "b",
                "c");

        assertThat(seen).containsExactly("e", "a", "d", "b", "c").isEqualTo(ran);
        assertThat(transactions).doesNotContainNull().containsOnly(transactions.get(0));
        assertThat(rows()).isEqualTo(5);
        assertThat(batch()).isEmpty();
    }

    @Test
    void recordsAreThoseOfSingleCalls() throws Exception {
        single("b");

        assertThat(batch("a", "b", "c")).containsExactly("a", "c");
        single("c");
        assertThat(batch("c", "b", "a")).isEmpty();
        assertThat(rows()).isEqualTo(3);
    }

    @Test
    void repeatedKey_runsAtItsFirstPlace_andEachItemHasAnEvent() throws Exception {
        assertThat(batch("b", "a", "b", "a")).containsExactly("b", "a");

        assertThat(rows()).isEqualTo(2);
        assertEvents(Outcome.EXECUTED, Outcome.EXECUTED, Outcome.REPLAYED, Outcome.REPLAYED);
    }

    private List<String> withPayloads(String... keysAndPayloads) throws Exception {
        return book.runBatch(
                List.of(keysAndPayloads),
                item -> book.key("channel", item.charAt(0)).payload(item.charAt(1)),
                this::add);
    }

    @Test
    void keyWithAnotherPayload_failsTheBatch() throws Exception {
        assertThatThrownBy(() -> withPayloads("a1", "b1", "a2")).isInstanceOf(KeyReusedException.class);
        assertThat(rows()).isZero();

        book.key("channel", 'a').payload('1').run(() -> {});
        assertThatThrownBy(() -> withPayloads("b1", "a2")).isInstanceOf(KeyReusedException.class);
        assertThat(withPayloads("b1", "a1")).containsExactly("b1");
        assertThatThrownBy(() -> book.key("channel", 'b').payload('2').run(() -> {}))
                .isInstanceOf(KeyReusedException.class);
    }

    @Test
    void anyException_rollsAllBack_andReleasesAllKeys() throws Exception {
        for (Exception failure : List.of(new Exception("checked"), new IllegalStateException("unchecked"))) {
            application.bean(EventRecorder.class).forget();
            ItemAction<String> failing = order -> {
                if (order.equals("b")) {
                    throw failure;
                }
            };

            assertThatThrownBy(() -> batch(failing, "a", "b", "c")).isSameAs(failure);

            assertThat(rows()).isZero();
            assertEvents(Outcome.FREED, Outcome.FREED, Outcome.FREED);
        }
        assertThat(batch("a", "b", "c")).hasSize(3);
    }

    @Test
    void exception_namesTheIndexOfItsItem() throws Exception {
        withPayloads("a1");

        assertThatThrownBy(() -> withPayloads("b1", "c1", "a2", "d1")).hasMessageEndingWith("index 2.");
        assertThatThrownBy(() -> withPayloads("b1", "b2", "c1")).hasMessageEndingWith("index 1.");
        assertThatThrownBy(() -> batch("a", " ", "c")).hasMessageEndingWith("index 1.");
        assertThatThrownBy(() -> batch(Integer::parseInt, "1", "2", "x", "4"))
                .isInstanceOf(NumberFormatException.class)
                .hasSuppressedException(new BatchItemException(2));
    }

    @Test
    void callerThatCatchesTheException_cannotCommit() throws Exception {
        transaction().begin();
        ItemAction<String> failing = order -> {
            throw new Exception("checked");
        };
        assertThatThrownBy(() -> batch(failing, "a", "b"))
                .isInstanceOf(TransactionLostException.class)
                .hasRootCauseMessage("checked");

        assertThatThrownBy(transaction()::commit).isInstanceOf(jakarta.transaction.RollbackException.class);
        assertThat(batch("a", "b")).hasSize(2);
    }

    @Test
    void rollbackWithoutAnException_isReported() throws Exception {
        IdempotencyContext context = application.bean(IdempotencyContext.class);
        TransactionSynchronizationRegistry registry = application.bean(TransactionSynchronizationRegistry.class);

        assertThatThrownBy(() -> batch(order -> context.markNotDone(), "a", "b"))
                .isInstanceOf(TransactionLostException.class)
                .hasMessageContaining("whole batch");
        assertThatThrownBy(() -> batch(order -> registry.setRollbackOnly(), "a"))
                .isInstanceOf(TransactionLostException.class);

        assertThat(batch("a", "b")).hasSize(2);
        assertThat(rows()).isEqualTo(2);
    }

    @Test
    void keyInProgressElsewhere_failsTheBatchBeforeAnItemRuns_evenUnderSkip() throws Exception {
        book = builder().whenInProgress(WhenInProgress.SKIP).build();
        List<String> seen = new ArrayList<>();
        try (OtherThread other = new OtherThread()) {
            other.runs(() -> {
                transaction().begin();
                single("c");
            });

            try {
                assertThatThrownBy(() -> batch(seen::add, "a", "b", "c", "d")).isInstanceOf(inProgress());
            } finally {
                other.runs(transaction()::rollback);
            }
        }
        assertThat(seen).isEmpty();
        assertThat(batch("a", "b", "c", "d")).hasSize(4);
    }

    @Test
    void singleCall_ofAKeyInAnOpenBatch_isInProgress() throws Exception {
        try (OtherThread other = new OtherThread()) {
            batch(
                    order -> other.runs(() -> assertThatThrownBy(() -> application
                                    .bean(ContainerTransactions.class)
                                    .call(() -> {
                                        single("b");
                                        return true;
                                    }))
                            .isInstanceOf(inProgress())),
                    "a",
                    "b");
        }
        assertThat(rows()).isEqualTo(2);
    }

    /** The winner stays in its transaction until the loser has been rejected, so the loser cannot outwait it. */
    @Test
    void ofTwoBatchesInOppositeOrder_oneRuns_andTheOtherIsRejected() throws Exception {
        List<String> orders = IntStream.range(0, 40).mapToObj(String::valueOf).toList();
        List<String> reversed = new ArrayList<>(orders);
        Collections.reverse(reversed);
        CyclicBarrier start = new CyclicBarrier(2);
        CountDownLatch rejected = new CountDownLatch(1);
        List<String> ran = new CopyOnWriteArrayList<>();
        ItemAction<List<String>> consumer = items -> {
            start.await();
            try {
                ran.addAll(batch(
                        order -> assertThat(rejected.await(PATIENCE.toSeconds(), TimeUnit.SECONDS))
                                .isTrue(),
                        items.toArray(String[]::new)));
            } catch (IdempotencyException rejection) {
                rejected.countDown();
                assertThat(rejection).isInstanceOf(inProgress());
            }
        };

        try (OtherThread other = new OtherThread()) {
            Future<Boolean> second = other.begins(() -> {
                consumer.run(reversed);
                return true;
            });
            consumer.run(orders);
            second.get();
        }

        assertThat(ran).isIn(orders, reversed);
        assertThat(rows()).isEqualTo(40);
    }

    @Test
    void batchesAndSingleCalls_shareTheCallersTransaction() throws Exception {
        transaction().begin();
        single("a");
        assertThat(batch("a", "b")).containsExactly("b");
        single("b");
        assertThat(batch("b", "c")).containsExactly("c");
        transaction().commit();

        assertThat(rows()).isEqualTo(3);
    }

    @Test
    void item_isAnAttemptLikeASingleCall() throws Exception {
        IdempotencyContext context = application.bean(IdempotencyContext.class);
        List<String> childKeys = new ArrayList<>();

        batch(order -> book.key(order).run(() -> childKeys.add(context.childKey("charge"))), "a", "b");

        assertThat(childKeys).hasSize(2).doesNotHaveDuplicates();
    }

    @Test
    void requiresNew_outlivesTheCallersRollback() throws Exception {
        book = builder().transaction(TransactionBoundary.REQUIRES_NEW).build();
        transaction().begin();
        batch("a", "b");
        transaction().rollback();

        assertThat(batch("a", "b")).isEmpty();
        assertThat(rows()).isEqualTo(2);
    }

    @Test
    void underReject_duplicatesAreLeftOut() throws Exception {
        book = builder().whenSucceeded(WhenSucceeded.REJECT).build();
        batch("a");

        assertThat(batch("a", "b", "b")).containsExactly("b");
    }

    @Test
    void underRunAgain_everyItemRuns() throws Exception {
        book = builder().whenSucceeded(WhenSucceeded.RUN_AGAIN).build();
        batch("a");

        assertThat(batch("a", "b", "b")).containsExactly("a", "b", "b");
    }

    @Test
    void storedFailure_isNotPassedOver() throws Exception {
        book = application.bean(Idempotency.class).operation(COMMITS_FAILURES).build();
        transaction().begin();
        assertThatThrownBy(() -> book.key("b").run(() -> {
                    throw new Exception("commits");
                }))
                .hasMessage("commits");
        transaction().commit();

        assertThatThrownBy(() -> batch("a", "b"))
                .isInstanceOfSatisfying(
                        IdempotencyException.class,
                        rejection -> assertThat(rejection.refusal()).isEqualTo(Refusal.FAILED));
        assertThat(batch("a")).hasSize(1);
    }

    @Test
    void unusableKey_failsTheBatchBeforeAnItemRuns() {
        IdempotentOperation<Void> another = builder().build();

        assertThatThrownBy(() -> batch("a", " ")).isInstanceOf(KeyInvalidException.class);
        assertThatIllegalArgumentException()
                .isThrownBy(() -> book.runBatch(List.of("a"), another::key, this::add))
                .withMessageContaining("same operation");
        assertThat(rows()).isZero();
    }

    @Test
    void operationsThatABatchCannotRun_areRejected() {
        IdempotentOperation<String> withResult = application
                .bean(Idempotency.class)
                .operation("batch-with-result", String.class)
                .build();
        assertThatIllegalStateException()
                .isThrownBy(() -> withResult.runBatch(List.of("a"), withResult::key, this::add));

        book = builder()
                .transaction(TransactionBoundary.NOT_SUPPORTED)
                .recovery(Recovery.RETRY)
                .replayOn(CheckedBusinessException.class)
                .build();
        assertThatThrownBy(() -> batch("a")).hasMessageContaining("transaction(NOT_SUPPORTED) and replayOn");
    }

    @Test
    void testKit_crashesABatch() throws Exception {
        Deliveries.crashBeforeCommit(() -> batch("a", "b"));

        assertThat(rows()).isZero();
        assertThat(batch("a", "b")).hasSize(2);
    }
}
