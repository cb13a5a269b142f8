// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.calls.async;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

import jakarta.transaction.UserTransaction;

import io.idempotent.OperationInProgressException;
import io.idempotent.Refusal;
import io.idempotent.TransactionLostException;
import io.idempotent.calls.BookingService;
import io.idempotent.calls.CheckedBusinessException;
import io.idempotent.calls.Ledger;
import io.idempotent.calls.Nesting;
import io.idempotent.calls.Receipt;
import io.idempotent.calls.StagedDesk;
import io.idempotent.calls.Steps;
import io.idempotent.calls.StoreKind;
import io.idempotent.testing.Eventually;
import io.idempotent.testing.Stalls;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** Idempotent methods whose results come later, on every store. */
@Tag("slow")
@ParameterizedClass
@EnumSource(StoreKind.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class StagedCallsTest {
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    @Parameter
    StoreKind store;

    private StoreKind.Deployed deployed;
    private StagedDesk desk;

    @BeforeParameterizedClassInvocation(injectArguments = false)
    void deploy() {
        deployed = store.deploy(StagedDesk.class, BookingService.class, Ledger.class, Steps.class, Nesting.class);
        desk = deployed.bean(StagedDesk.class);
    }

    @AfterParameterizedClassInvocation(injectArguments = false)
    void undeploy() {
        deployed.close();
    }

    private static String anyOrder() {
        return UUID.randomUUID().toString();
    }

    private static Receipt receipt(String order) {
        return new Receipt(1, order, BigDecimal.ONE);
    }

    private static Receipt get(CompletionStage<Receipt> stage) throws Exception {
        return stage.toCompletableFuture().get(240, TimeUnit.SECONDS);
    }

    private static void assertFails(CompletionStage<Receipt> stage, Class<? extends Throwable> failure) {
        assertThatThrownBy(() -> get(stage))
                .isInstanceOf(ExecutionException.class)
                .cause()
                .isInstanceOf(failure);
    }

    private static void assertRejected(CompletionStage<Receipt> stage, Refusal refusal) {
        assertThatThrownBy(() -> get(stage))
                .isInstanceOf(ExecutionException.class)
                .cause()
                .hasFieldOrPropertyWithValue("refusal", refusal);
    }

    private CompletionStage<Receipt> book(String order) throws Exception {
        return desk.book(order, CompletableFuture.completedFuture(receipt(order)));
    }

    @Test
    void pendingStage_isInProgress_andIsDoneWhenItCompletes() throws Exception {
        String order = anyOrder();
        CompletableFuture<Receipt> outcome = new CompletableFuture<>();
        CompletionStage<Receipt> first = desk.book(order, outcome);
        assertThat(first.toCompletableFuture()).isNotDone();
        assertFails(book(order), OperationInProgressException.class);

        outcome.complete(receipt(order));
        assertThat(get(first)).isEqualTo(receipt(order));
        CompletionStage<Receipt> duplicate = book(order);
        assertThat(duplicate.toCompletableFuture()).isCompletedWithValue(receipt(order));
        assertThat(deployed.rows(order)).isEqualTo(1);
    }

    @Test
    void failedStage_releasesTheKey_andIsTheCallersFailure() throws Exception {
        String order = anyOrder();
        IllegalStateException failure = new IllegalStateException();
        CompletionStage<Receipt> first = desk.book(order, CompletableFuture.failedFuture(failure));
        assertFails(first, IllegalStateException.class);

        assertThat(get(book(order))).isEqualTo(receipt(order));
        assertThat(deployed.rows(order)).isEqualTo(2);
    }

    @Test
    void listedRejection_isReplayedAsAFailedStage() throws Exception {
        String order = anyOrder();
        CompletableFuture<Receipt> outcome = new CompletableFuture<>();
        CompletionStage<Receipt> first = desk.book(order, outcome.thenApply(same -> same));
        // As thrown by a method that has waited for a Future.
        outcome.completeExceptionally(new ExecutionException(new CheckedBusinessException("no stock")));
        assertFails(first, CheckedBusinessException.class);

        CompletionStage<Receipt> duplicate = book(order);
        assertFails(duplicate, CheckedBusinessException.class);
        assertThat(deployed.rows(order)).isEqualTo(1);
    }

    @Test
    void methodThatThrows_releasesTheKey() throws Exception {
        String order = anyOrder();
        assertThatThrownBy(() -> desk.book(order, null)).isInstanceOf(NullPointerException.class);
        assertFails(book(order), OperationInProgressException.class);
    }

    @Test
    void cancelledOrTimedOutStage_keepsTheKeyUntilTheLeaseEnds() throws Exception {
        for (Throwable givenUp : new Throwable[] {new CancellationException(), new TimeoutException()}) {
            String order = anyOrder();
            CompletableFuture<Receipt> outcome = new CompletableFuture<>();
            CompletionStage<Receipt> first = desk.bookOnAShortLease(order, outcome);
            outcome.completeExceptionally(givenUp);
            assertThatThrownBy(() -> get(first)).isInstanceOfAny(CancellationException.class, ExecutionException.class);

            assertFails(
                    desk.bookOnAShortLease(order, CompletableFuture.completedFuture(receipt(order))),
                    OperationInProgressException.class);
            Eventually.holds(PATIENCE, () -> takesOver(order));
            assertThat(deployed.rows(order)).isEqualTo(2);
        }
    }

    private boolean takesOver(String order) {
        try {
            get(desk.bookOnAShortLease(order, CompletableFuture.completedFuture(receipt(order))));
            return true;
        } catch (ExecutionException refused) {
            assertThat(refused).cause().isInstanceOf(OperationInProgressException.class);
            return false;
        } catch (Exception failure) {
            throw new IllegalStateException(failure);
        }
    }

    @Test
    void stageThatNeverCompletes_isTakenOver_andFailsIfItCompletesLater() throws Exception {
        String order = anyOrder();
        CompletableFuture<Receipt> outcome = new CompletableFuture<>();
        CompletionStage<Receipt> first = desk.bookOnAShortLease(order, outcome);
        Eventually.holds(PATIENCE, () -> takesOver(order));

        outcome.complete(receipt("too late"));
        assertRejected(first, Refusal.LEASE_LOST);
        CompletionStage<Receipt> duplicate = desk.bookOnAShortLease(order, outcome);
        assertThat(get(duplicate)).isEqualTo(receipt(order));
    }

    @Test
    void pendingStage_isRenewed() throws Exception {
        Stalls.repeatIfStalled(() -> {
            String order = anyOrder();
            CompletableFuture<Receipt> outcome = new CompletableFuture<>();
            CompletionStage<Receipt> first = desk.bookOnARenewedLease(order, outcome);
            long end = System.nanoTime() + Duration.ofMillis(4_300).toNanos();
            Eventually.holds(PATIENCE, () -> System.nanoTime() - end > 0);

            assertFails(desk.bookOnARenewedLease(order, outcome), OperationInProgressException.class);
            outcome.complete(receipt(order));
            assertThat(get(first)).isEqualTo(receipt(order));
        });
    }

    @Test
    void rejections_areFailedStages() throws Exception {
        assertRejected(book(" "), Refusal.KEY_MISSING);
    }

    @Test
    void cancellingTheReturnedStage_doesNotCancelTheMethod() throws Exception {
        String order = anyOrder();
        CompletableFuture<Receipt> outcome = new CompletableFuture<>();
        CompletionStage<Receipt> first = desk.book(order, outcome);
        assertThat(first.toCompletableFuture().cancel(true)).isTrue();
        assertFails(book(order), OperationInProgressException.class);

        outcome.complete(receipt(order));
        Eventually.holds(PATIENCE, () -> isReplayed(order));
        assertThat(deployed.rows(order)).isEqualTo(1);
    }

    private boolean isReplayed(String order) {
        try {
            return get(book(order)).equals(receipt(order));
        } catch (ExecutionException refused) {
            assertThat(refused).cause().isInstanceOf(OperationInProgressException.class);
            return false;
        } catch (Exception failure) {
            throw new IllegalStateException(failure);
        }
    }

    @Test
    void callersRollback_beforeTheStageCompletes_failsTheCall() throws Exception {
        String order = anyOrder();
        UserTransaction transaction = deployed.bean(Nesting.class).transaction();
        CompletableFuture<Receipt> outcome = new CompletableFuture<>();
        transaction.begin();
        CompletionStage<Receipt> first = desk.book(order, outcome);
        transaction.rollback();
        outcome.complete(receipt(order));

        assertThat(first)
                .failsWithin(Duration.ofSeconds(30))
                .withThrowableThat()
                .withCauseInstanceOf(TransactionLostException.class);
        get(book(order));
        assertThat(deployed.bean(Ledger.class).rows(order)).isOne();
    }

    @Test
    void duplicate_inAndAfterTheCallersTransaction_getsTheResult() throws Exception {
        String order = anyOrder();
        UserTransaction transaction = deployed.bean(Nesting.class).transaction();
        transaction.begin();
        Receipt first = get(book(order));
        CompletionStage<Receipt> duplicate = book(order);
        transaction.commit();

        assertThat(get(duplicate)).isEqualTo(first);
        assertThat(get(book(order))).isEqualTo(first);
        assertThat(deployed.bean(Ledger.class).rows(order)).isOne();
    }
}
