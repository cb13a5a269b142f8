// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.calls.batches;

import java.util.HashMap;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

import jakarta.transaction.Synchronization;
import jakarta.transaction.TransactionSynchronizationRegistry;

import io.idempotent.Idempotency;
import io.idempotent.IdempotencyEvent.Outcome;
import io.idempotent.IdempotentOperation.ItemAction;
import io.idempotent.KeyedCall;
import io.idempotent.StoreUnavailableException;
import io.idempotent.TransactionBoundary;
import io.idempotent.calls.StoreKind;
import io.idempotent.spi.Transition;
import io.idempotent.testing.StoreBean;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import static io.idempotent.CallResult.Status.FAILED;
import static io.idempotent.CallResult.Status.IN_PROGRESS;
import static io.idempotent.CallResult.Status.RAN;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** Batches on the application's own store, which claims their keys one by one. */
@Tag("slow")
class CustomStoreBatchTest extends CallResultsContract {
    @BeforeAll
    void start() {
        application = StoreKind.CUSTOM.deploy(settings(Map.of()), BEANS).application();
    }

    @AfterAll
    void stop() {
        application.close();
    }

    @AfterEach
    void restoreTheStore() {
        replace(Map.of());
    }

    private void replace(Map<String, Supplier<?>> replies) {
        application.bean(StoreBean.class).replace(replies);
    }

    /** The step at which an item notices that its transaction has ended with the former primary. */
    enum Failover {
        AT_OWN_WRITE,
        AT_COMPLETION,
        AT_COMMIT
    }

    /** Returns a callback whose first run meets the failover. */
    private ItemAction<String> once(Failover failover) {
        AtomicBoolean isOver = new AtomicBoolean();
        RuntimeException lost = new IllegalStateException("no such transaction");
        return order -> {
            restoreTheStore();
            if (!isOver.getAndSet(true)) {
                switch (failover) {
                    case AT_OWN_WRITE -> throw lost;
                    case AT_COMPLETION -> replace(Map.of("complete", () -> Transition.unavailable(lost)));
                    case AT_COMMIT -> failTheCommit(lost);
                }
            }
        };
    }

    private void failTheCommit(RuntimeException failure) {
        application
                .bean(TransactionSynchronizationRegistry.class)
                .registerInterposedSynchronization(new Synchronization() {
                    @Override
                    public void beforeCompletion() {
                        throw failure;
                    }

                    @Override
                    public void afterCompletion(int status) {}
                });
    }

    @ParameterizedTest
    @EnumSource
    void failover_failsNoGoodItem_aloneOrBehindABadOne(Failover failover) throws Exception {
        assertThat(each(once(failover), "1")).containsExactly(RAN);

        ItemAction<String> second = once(failover);
        assertThat(each(order -> second.run(Integer.valueOf(order).toString()), "bad", "2"))
                .containsExactly(FAILED, RAN);

        assertThat(rows()).isEqualTo(2);
        assertEvents(Outcome.EXECUTED, Outcome.FREED, Outcome.EXECUTED);
    }

    @Test
    void failoverThatLeavesANestedKeyLocked_blamesNoItem() throws Exception {
        Supplier<Transition> lost = () -> Transition.unavailable(new IllegalStateException("failover"));
        Map<String, Supplier<?>> replies = Map.of("complete", lost, "release", lost);

        assertThatThrownBy(() -> each(at("b", nestedCall(new AtomicInteger(), replies)), "b"))
                .isInstanceOf(StoreUnavailableException.class)
                .hasMessageContaining("'pay-");
        assertThat(each(at("b", nestedCall(new AtomicInteger(), replies)), "a", "b"))
                .containsExactly(RAN, IN_PROGRESS);
    }

    @Test
    void failoverThatLeavesANestedKeyFree_doesNotEndTheBatch() throws Exception {
        Supplier<Transition> lost = () -> Transition.unavailable(new IllegalStateException("failover"));
        ItemAction<String> pay = nestedCall(new AtomicInteger(), Map.of("complete", lost));

        assertThat(each(at("b", pay), "a", "b")).containsExactly(RAN, RAN);
    }

    /** Returns a callback that calls an operation which reserves its key. Its first run ends with the given replies. */
    private ItemAction<String> nestedCall(AtomicInteger runs, Map<String, Supplier<?>> firstReplies) {
        KeyedCall<Void> pay = application
                .bean(Idempotency.class)
                .operation("pay-" + UUID.randomUUID())
                .transaction(TransactionBoundary.REQUIRES_NEW)
                .build()
                .key("payment");
        return order -> {
            boolean isFirst = runs.incrementAndGet() == 1;
            try {
                pay.run(() -> replace(isFirst ? firstReplies : Map.of()));
            } finally {
                // A release keeps failing, so that its retry in the background cannot free the key during the test.
                Map<String, Supplier<?>> laterReplies = new HashMap<>(firstReplies);
                laterReplies.remove("complete");
                replace(laterReplies);
            }
        };
    }

    @Test
    void failedCommitOfAnItemWithoutAKey_isNotRepeated() throws Exception {
        book = builder().optionalKey().build();

        assertThat(each(once(Failover.AT_COMMIT), "")).containsExactly(FAILED);
    }

    @Test
    void badItem_failsAfterTwoRuns() throws Exception {
        AtomicInteger runs = new AtomicInteger();

        assertThat(each(failing(runs, Integer.MAX_VALUE), "a")).containsExactly(FAILED);
        assertThat(runs).hasValue(2);
        assertThat(each(at("b", failing(runs, Integer.MAX_VALUE)), "a", "b")).containsExactly(RAN, FAILED);
        assertThat(runs).hasValue(4);
    }

    @Test
    void conflict_isRetried_andInTheEndBlamesNoItem() throws Exception {
        replace(Map.of("abortedByConflict", () -> true));

        assertThat(each(at("b", failing(new AtomicInteger(), 5)), "a", "b")).containsExactly(RAN, RAN);
        assertEvents(Outcome.EXECUTED, Outcome.EXECUTED);

        assertThatThrownBy(() -> each(failing(new AtomicInteger(), Integer.MAX_VALUE), "c"))
                .isInstanceOf(StoreUnavailableException.class);
        assertThat(rows()).isEqualTo(2);
    }

    private static ItemAction<String> failing(AtomicInteger runs, int times) {
        return order -> {
            if (runs.incrementAndGet() <= times) {
                throw new IllegalStateException("staged");
            }
        };
    }
}
