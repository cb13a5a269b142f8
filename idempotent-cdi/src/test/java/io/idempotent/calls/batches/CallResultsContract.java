// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.calls.batches;

import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Synchronization;
import jakarta.transaction.TransactionSynchronizationRegistry;
import jakarta.transaction.Transactional;

import io.idempotent.AlreadySucceededException;
import io.idempotent.CallResult;
import io.idempotent.CallResult.Status;
import io.idempotent.Idempotency;
import io.idempotent.IdempotencyContext;
import io.idempotent.IdempotencyEvent.Outcome;
import io.idempotent.Idempotent;
import io.idempotent.IdempotentOperation;
import io.idempotent.IdempotentOperation.ItemAction;
import io.idempotent.KeyInvalidException;
import io.idempotent.KeyPart;
import io.idempotent.KeyReusedException;
import io.idempotent.KeyType;
import io.idempotent.KeyedCall;
import io.idempotent.OperationInProgressException;
import io.idempotent.Recovery;
import io.idempotent.StoreUnavailableException;
import io.idempotent.TransactionBoundary;
import io.idempotent.TransactionLostException;
import io.idempotent.WhenInProgress;
import io.idempotent.testing.OtherThread;
import org.junit.jupiter.api.Test;

import static io.idempotent.CallResult.Status.FAILED;
import static io.idempotent.CallResult.Status.IN_PROGRESS;
import static io.idempotent.CallResult.Status.RAN;
import static io.idempotent.CallResult.Status.REPLAYED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** Partial batches, the status of a call, and calls without a key, whatever the store. */
abstract class CallResultsContract extends BatchContract {
    @ApplicationScoped
    public static class Inbox {
        @Transactional(rollbackOn = Exception.class)
        @Idempotent(
                name = "inbox",
                type = KeyType.OPTIONAL_PARAM,
                key = {"#{source}", "#{event.id}"},
                whenInProgress = WhenInProgress.SKIP)
        public Optional<String> take(String source, Event event, Callable<String> work) throws Exception {
            return Optional.ofNullable(work.call());
        }

        @Idempotent(
                name = "inbox-later",
                type = KeyType.OPTIONAL_PARAM,
                key = "#{id}",
                whenInProgress = WhenInProgress.SKIP,
                recovery = Recovery.RETRY,
                payload = {})
        public CompletionStage<Optional<String>> later(String id, CompletionStage<String> work) {
            return work.thenApply(Optional::of);
        }
    }

    public record Event(String header) {
        public String getId() {
            return header.substring("id=".length());
        }
    }

    List<Status> each(ItemAction<String> afterBooking, String... orders) throws Exception {
        List<CallResult<String>> results = book.runEach(Arrays.asList(orders), book::key, order -> {
            add(order);
            afterBooking.run(order);
        });
        assertThat(results).map(CallResult::value).containsExactly(orders);
        return results.stream().map(CallResult::status).toList();
    }

    static ItemAction<String> at(String failing, ItemAction<String> fault) {
        return order -> {
            if (failing.equals(order)) {
                fault.run(order);
            }
        };
    }

    private static ItemAction<String> throwing(Exception failure) {
        return order -> {
            throw failure;
        };
    }

    @Test
    void partialBatch_withoutFailures_runsEachNewItemOnce() throws Exception {
        List<String> seen = new ArrayList<>();

        assertThat(each(seen::add, "a", " ", "b", "a")).containsExactly(RAN, FAILED, RAN, REPLAYED);

        assertThat(seen).containsExactly("a", "b");
        assertEvents(Outcome.EXECUTED, Outcome.EXECUTED, Outcome.REPLAYED);
        assertThat(each(seen::add)).isEmpty();
    }

    @Test
    void partialBatch_reportsEachItem_withOneEvent() throws Exception {
        List<CallResult<String>> results = book.runEach(
                List.of("a1", "a1", "a2", "", " 1", "bx", "b1"),
                item -> book.key(item.substring(0, 1)).payload(item.substring(1)),
                item -> {
                    add(item);
                    Integer.parseInt(item.substring(1));
                });

        assertThat(results).map(CallResult::status).containsExactly(RAN, REPLAYED, FAILED, FAILED, FAILED, FAILED, RAN);
        assertThat(results.get(2).failure()).containsInstanceOf(KeyReusedException.class);
        assertThat(results.get(3).failure()).containsInstanceOf(IndexOutOfBoundsException.class);
        assertThat(results.get(4).failure()).containsInstanceOf(KeyInvalidException.class);
        assertThat(results.get(5).failure()).containsInstanceOf(NumberFormatException.class);
        assertThat(rows()).isEqualTo(2);
        assertEvents(Outcome.EXECUTED, Outcome.REPLAYED, Outcome.KEY_REUSED, Outcome.FREED, Outcome.EXECUTED);
    }

    @Test
    void failedItem_leavesNothing_howeverItFails() throws Exception {
        TransactionSynchronizationRegistry registry = application.bean(TransactionSynchronizationRegistry.class);
        Synchronization failingFlush = new Synchronization() {
            @Override
            public void beforeCompletion() {
                throw new IllegalStateException("flush");
            }

            @Override
            public void afterCompletion(int status) {}
        };

        assertFailsAlone(throwing(new Exception("checked")));
        assertFailsAlone(throwing(new AlreadySucceededException("nested")));
        assertFailsAlone(order -> add("too long".repeat(50)));
        assertFailsAlone(order -> registry.setRollbackOnly());
        assertFailsAlone(order -> application.bean(IdempotencyContext.class).markNotDone());
        assertFailsAlone(order -> registry.registerInterposedSynchronization(failingFlush));
    }

    /** With keys, and without. */
    private void assertFailsAlone(ItemAction<String> fault) throws Exception {
        book = builder().optionalKey().build();
        long before = rows();

        assertThat(each(at("b", fault), "a", "b", "c")).containsExactly(RAN, FAILED, RAN);
        assertThat(each(order -> {}, "a", "b", "c")).containsExactly(REPLAYED, RAN, REPLAYED);
        assertThat(each(at(" ", fault), "", " ", "")).containsExactly(RAN, FAILED, RAN);
        assertThat(rows() - before).isEqualTo(5);
    }

    @Test
    void itemInProgressElsewhere_holdsUpNoOther() throws Exception {
        try (OtherThread other = new OtherThread()) {
            other.runs(() -> {
                transaction().begin();
                single("b");
            });
            try {
                assertThat(each(order -> {}, "a", "b", "c")).containsExactly(RAN, IN_PROGRESS, RAN);
            } finally {
                other.runs(transaction()::rollback);
            }
        }
        assertThat(each(order -> {}, "a", "b", "c")).containsExactly(REPLAYED, RAN, REPLAYED);
    }

    @Test
    void itemThatLosesToAnotherCall_isDeliveredAgain() throws Exception {
        List<Exception> losses = List.of(
                new OperationInProgressException("lock", Duration.ofSeconds(1)),
                TransactionLostException.rolledBack("lock", "no claim.", new IllegalStateException()),
                new SQLException("deadlock", "40P01"),
                new SQLException("lock timeout", "HY000", 1205));

        for (Exception loss : losses) {
            book = builder().build();
            assertThat(each(at("b", throwing(new IllegalStateException(loss))), "a", "b"))
                    .as(loss.toString())
                    .containsExactly(RAN, IN_PROGRESS);
            assertThat(each(order -> {}, "a", "b")).containsExactly(REPLAYED, RAN);
        }
    }

    /** MySQL's driver reports both a statement on a broken connection and a wrong argument with this SQLState. */
    @Test
    void errorThatMayBeALostConnection_failsItsItemOnlyAtTheSecondTime() throws Exception {
        ItemAction<String> closed = throwing(new IllegalStateException(new SQLException("closed", "S1009")));
        AtomicBoolean isFirst = new AtomicBoolean(true);
        ItemAction<String> closedOnce = order -> {
            if (isFirst.getAndSet(false)) {
                closed.run(order);
            }
        };

        assertThat(each(closedOnce, "a")).containsExactly(RAN);
        assertThat(each(closed, "b")).containsExactly(FAILED);
        assertThat(rows()).isOne();
    }

    @Test
    void errorInterruptOrOutage_isNoFailedItem() {
        ItemAction<String> error = order -> {
            throw new LinkageError("staged");
        };
        Exception interrupt = new IllegalStateException(new InterruptedException());
        Exception outage = new IllegalStateException(new SQLException("cut", "08006"));

        assertThatThrownBy(() -> each(at("b", error), "a", "b")).isInstanceOf(LinkageError.class);
        assertThatThrownBy(() -> each(at("b", throwing(interrupt)), "a", "b")).isSameAs(interrupt);
        assertThatThrownBy(() -> each(throwing(outage), "a", "b")).isInstanceOf(StoreUnavailableException.class);
        assertThat(rows()).isZero();
    }

    @Test
    void partialBatch_rejectsTheCallersTransaction() throws Exception {
        transaction().begin();
        try {
            assertThatThrownBy(() -> each(order -> {}, "a")).hasMessageContaining("its caller is in one");
        } finally {
            transaction().commit();
        }
        assertThat(rows()).isZero();
    }

    @Test
    void status_isThatOfTheCallersOwnCall() throws Exception {
        book = builder().whenInProgress(WhenInProgress.SKIP).build();
        single("done");
        List<Status> others = new ArrayList<>();

        try (OtherThread other = new OtherThread()) {
            Status own = book.key("a").runWithStatus(() -> {
                others.add(other.does(() -> book.key("a").runWithStatus(() -> add("a"))));
                others.add(book.key("done").runWithStatus(() -> add("done")));
            });

            assertThat(own).isEqualTo(RAN);
        }
        assertThat(others).containsExactly(IN_PROGRESS, REPLAYED);
        assertThat(rows()).isOne();
    }

    @Test
    void status_comesWithTheResult() throws Exception {
        IdempotentOperation<String> echo = application
                .bean(Idempotency.class)
                .operation("echo", String.class)
                .build();

        assertThat(echo.key("a").callWithStatus(() -> "first"))
                .isEqualTo(new CallResult<>(RAN, "first", Optional.empty()));
        assertThat(echo.key("a").callWithStatus(() -> "second"))
                .isEqualTo(new CallResult<>(REPLAYED, "first", Optional.empty()));
    }

    @Test
    void skippedMethod_returnsAnEmptyOptional() throws Exception {
        Inbox inbox = application.bean(Inbox.class);
        Event event = new Event("id=1");
        try (OtherThread other = new OtherThread()) {
            inbox.take("shop", event, () -> {
                assertThat(other.does(() -> inbox.take("shop", event, () -> "second")))
                        .isEmpty();
                return "first";
            });
        }
        assertThat(inbox.take("shop", event, () -> "third")).contains("first");

        CompletableFuture<String> running = new CompletableFuture<>();
        CompletionStage<Optional<String>> first = inbox.later("1", running);
        CompletionStage<Optional<String>> second = inbox.later("1", running);
        running.complete("first");
        assertThat(first.toCompletableFuture().get()).contains("first");
        assertThat(second.toCompletableFuture().get()).isEmpty();
    }

    @Test
    void callsThatLackARequiredPart_allRun() throws Exception {
        Inbox inbox = application.bean(Inbox.class);
        String tooLargeToStore = "x".repeat(2_000_000);

        assertThat(inbox.take("shop", new Event("id="), () -> "first")).contains("first");
        assertThat(inbox.take("shop", new Event("id="), () -> "second")).contains("second");
        assertThat(inbox.take("shop", null, () -> tooLargeToStore)).containsSame(tooLargeToStore);
        assertThat(inbox.later(null, CompletableFuture.completedFuture("later"))
                        .toCompletableFuture()
                        .get())
                .contains("later");

        assertEvents(Outcome.UNGUARDED, Outcome.UNGUARDED, Outcome.UNGUARDED, Outcome.UNGUARDED);
    }

    @Test
    void optionalKey_thatIsMalformedOrUnreadable_isRejected() {
        Inbox inbox = application.bean(Inbox.class);

        assertThatThrownBy(() -> inbox.take("shop", new Event(null), () -> "")).hasMessageContaining("cannot be read");
        assertThatThrownBy(() -> inbox.take(null, new Event("x".repeat(300)), () -> ""))
                .hasMessageContaining("more than 255");
    }

    @Test
    void absentOptionalPart_leavesAKey_unlessItIsTheOnlyOne() throws Exception {
        book = builder().optionalKey().build();
        KeyedCall<Void> partly = book.key("a", KeyPart.optional(null));
        KeyedCall<Void> absent = book.key(KeyPart.optional(null));

        assertThat(List.of(partly, partly, absent, absent, book.key(), book.key((Object[]) null)))
                .map(call -> call.runWithStatus(() -> {}))
                .containsExactly(RAN, REPLAYED, RAN, RAN, RAN, RAN);
    }

    @Test
    void itemsWithoutAKey_areNoDuplicates_andHaveAContextOfTheirOwn() throws Exception {
        book = builder().optionalKey().build();
        IdempotencyContext context = application.bean(IdempotencyContext.class);
        List<String> childKeys = new ArrayList<>();
        ItemAction<String> charge = order -> {
            childKeys.add(context.childKey("charge"));
            assertThat(context.fence()).isEmpty();
            assertThat(context.isOwner()).isTrue();
        };

        assertThat(batch(charge, "", "a", "", "a")).containsExactly("", "a", "");

        assertThat(childKeys).hasSize(3).doesNotHaveDuplicates();
        assertEvents(Outcome.UNGUARDED, Outcome.EXECUTED, Outcome.UNGUARDED, Outcome.REPLAYED);
    }

    @Test
    void callWithoutAKey_followsTheTransactionRules() {
        book = builder().optionalKey().transaction(TransactionBoundary.REQUIRED).build();

        assertThatThrownBy(() -> book.key("").run(() -> {
                    add("a");
                    throw new IOException("rolls back");
                }))
                .isInstanceOf(IOException.class);

        assertThat(rows()).isZero();
        assertEvents(Outcome.UNGUARDED);
    }
}
