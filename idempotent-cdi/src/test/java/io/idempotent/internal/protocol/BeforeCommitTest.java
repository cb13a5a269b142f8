// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.protocol;

import java.io.IOException;
import java.lang.reflect.Type;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;

import jakarta.enterprise.util.TypeLiteral;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;

import io.idempotent.Recovery;
import io.idempotent.Refusal;
import io.idempotent.TransactionBoundary;
import io.idempotent.internal.call.NoStock;
import io.idempotent.internal.feature.async.AsyncDriver;
import io.idempotent.internal.protocol.StagedRequest.Route;
import io.idempotent.internal.protocol.operation.Call;
import io.idempotent.internal.protocol.operation.Operation;
import io.idempotent.internal.protocol.operation.TransactionRules;
import io.idempotent.internal.support.settings.Message;
import io.idempotent.internal.value.outcome.OutcomeFormat;
import io.idempotent.internal.value.result.CheckedResults;
import io.idempotent.internal.value.result.JsonbResultCodec;
import io.idempotent.spi.Completion;
import io.idempotent.testing.Eventually;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

/** What commits with a call's record if something happens between the method's start and the commit. */
class BeforeCommitTest extends AbstractAttemptTest {
    /** An entity that gets its id when JPA flushes it, just before the commit. */
    @Entity
    public static class FlushedOrder {
        @Id
        public String id = "none";
    }

    private final FlushedOrder order = new FlushedOrder();

    private Call returning(Type type) {
        Call call = application.call(1);
        OutcomeFormat outcomes = CheckedResults.format("pay", new JsonbResultCodec(), type, 100, List.of());
        Operation operation = TestOperations.of("pay", store, outcomes, TransactionBoundary.CALLERS, Map.of());
        return new Call(operation, call.digest(), call.fingerprint(), call.origin());
    }

    @Test
    void replay_hasWhatTheFlushAssigned_butNotWhatTheCallerAddedToTheList() throws Exception {
        Call call = returning(new TypeLiteral<List<FlushedOrder>>() {}.getType());
        List<FlushedOrder> result = new ArrayList<>(List.of(order));

        application.inOwnTransaction(() -> {
            application.plain(call, () -> result);
            order.id = "assigned";
            return result.add(new FlushedOrder());
        });

        assertThat((List<?>) application.plain(call, List::of)).extracting("id").containsExactly("assigned");
    }

    @Test
    void replay_hasNotWhatTheCallerAddedToTheMap() throws Exception {
        Call call = returning(new TypeLiteral<Map<String, FlushedOrder>>() {}.getType());
        Map<String, FlushedOrder> result = new HashMap<>(Map.of("own", order));

        application.inOwnTransaction(() -> {
            application.plain(call, () -> result);
            return result.put("added", new FlushedOrder());
        });

        assertThat((Map<?, ?>) application.plain(call, Map::of)).hasSize(1);
    }

    @Test
    void flushedResultThatCannotBeStored_failsTheCommit() {
        store.onAmend(UNAVAILABLE);
        application.committing = transaction -> {
            order.id = "assigned";
            transaction.commit();
        };

        assertRejected(
                Refusal.UNAVAILABLE, () -> application.transactional(returning(FlushedOrder.class), () -> order));
    }

    @Test
    void voidMethodWhoseClaimCommitsEarly_isNotReplayedAsASuccess() {
        StagedTransaction transaction = application.transactions.begin();

        assertThatThrownBy(() -> application.plain(returning(void.class), () -> {
            transaction.commit();
            throw new IllegalStateException("halfway");
        }));

        assertRejected(Refusal.ANSWER_GONE, () -> application.plain(returning(void.class), () -> null));
    }

    @Test
    void earlyCommit_failsIfItsPresumedSuccessCannotBeWithdrawn() {
        StagedTransaction transaction = application.transactions.begin();
        store.onAmend(UNAVAILABLE);

        assertTransactionLost(() -> application.plain(returning(void.class), doneAfter(transaction::commit)));

        assertThat(transaction.hasEnded()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void lateCommit_restartsAShortRetention(boolean hasFailed) {
        Call call = application.declaring("retention", "PT1M").call(1).retainedFor(Duration.ofMillis(5));
        StagedTransaction transaction = application.transactions.begin();
        Throwable failure = catchThrowable(
                () -> application.plain(call, hasFailed ? throwing(new NoStock("none left")) : () -> "done"));
        assertThat(failure instanceof NoStock).isEqualTo(hasFailed);
        outlast(call.retention());

        transaction.commit();

        assertThat(store.restartedRetentions).hasSize(1).isEqualTo(store.completions);
    }

    @Test
    void commitThatOutlastsTheRetention_isReported() throws Exception {
        Call call = application.declaring("retention", "PT1M").call(1).retainedFor(Duration.ofMillis(5));
        StagedTransaction transaction = application.transactions.begin();
        application.plain(call, () -> "done");
        transaction.does(() -> outlast(call.retention()));

        transaction.commit();

        assertWarnings(Message.COMMIT_OUTLASTED_RETENTION);
    }

    private static void outlast(Duration time) {
        long start = System.nanoTime();
        Eventually.holds(PATIENCE, () -> System.nanoTime() - start > time.toNanos());
    }

    @Test
    void promptCommit_needsNoFurtherStatement() throws Exception {
        application.transactional(application.declaring("retention", "PT4M").call(1), () -> "done");

        assertThat(store.restartedRetentions).isEmpty();
        assertWarnings();
    }

    @Test
    void recordOfAJob_expiresAPeriodAfterItsStart() throws Exception {
        Call job = application.declaring("period", "PT1H").call(1);

        application.transactional(job, doneAfter(() -> application.ticker.advance(Duration.ofSeconds(10))));

        assertThat(store.completions)
                .extracting(Completion::retention)
                .containsExactly(job.retention().minusSeconds(10));
    }

    @Test
    void transactionThatTheMethodLeavesOpen_decidesWhetherTheCallIsDone() throws Exception {
        application.plain(application.call(1), doneAfter(application.transactions::begin));

        application.transactions.staged().rollback();
        application.runBackground();

        assertThat(application.plain(application.call(1), () -> "again")).isEqualTo("again");
    }

    @Test
    void transactionThatTheMethodLeavesOpen_commitsTheResult() throws Exception {
        application.plain(application.call(1), doneAfter(application.transactions::begin));
        assertThat(store.announced).isEmpty();

        application.transactions.staged().commit();

        assertThat(store.announced).hasSize(1);
        assertThat(application.plain(application.call(1), () -> "again")).isEqualTo("done");
    }

    @Test
    void transactionThatIsNeverResumed_letsTheLeaseExpire() {
        application.committing = transaction -> {};

        assertTransactionLost(
                () -> application.transactional(application.call(1), doneAfter(application.transactions::leave)));

        assertThat(application.renewable()).isZero();
        assertWarnings(Message.RETURNED_BUT_ROLLED_BACK, Message.TRANSACTION_NOT_RESUMED);
    }

    @Test
    void transactionThatIsNeverResumed_afterAnException_letsTheLeaseExpire() {
        application.committing = transaction -> {};
        Exception failure = new Exception("The commit of a callee failed");

        assertThatThrownBy(() -> application.transactional(application.call(1), () -> {
                    application.transactions.leave();
                    throw failure;
                }))
                .isSameAs(failure);

        assertThat(application.renewable()).isZero();
    }

    /** The method's writes could commit although the claim rolls back. */
    @Test
    void claimedMethod_doesNotRunInAnotherTransaction() {
        SyncDriver driver = application.drivers.sync();
        AtomicBoolean hasRun = new AtomicBoolean();
        application.transactions.begin();

        assertTransactionLost(() -> driver.call(
                application.call(1),
                CallDriver.Caller.UNKNOWN,
                attempt -> application.inOwnTransaction(
                        () -> driver.inside(attempt.orElseThrow(), doneAfter(() -> hasRun.set(true))))));

        assertThat(hasRun).isFalse();
    }

    @Test
    void secondRunOfAClaimedMethod_discardsTheFirstRunsResult() throws Exception {
        SyncDriver driver = application.drivers.sync();

        application.inOwnTransaction(() -> driver.call(application.call(1), CallDriver.Caller.UNKNOWN, attempt -> {
            driver.inside(attempt.orElseThrow(), () -> "first");
            return driver.inside(
                    attempt.orElseThrow(),
                    doneAfter(
                            () -> assertThat(application.attempt().completion()).isEmpty()));
        }));

        assertThat(application.plain(application.call(1), () -> "again")).isEqualTo("done");
    }

    static Stream<Arguments> exceptions() {
        return Stream.of(
                Arguments.of("", new IOException()),
                Arguments.of("PT1H", new Exception()),
                Arguments.of("", new Exception()),
                Arguments.of("", new NoStock("")));
    }

    @ParameterizedTest
    @MethodSource("exceptions")
    void checkedException_rollsBack(String period, Exception failure) {
        application.rules = TransactionRules.ofProgram(Map.of(), TransactionBoundary.REQUIRED);
        AtomicBoolean hasCommitted = new AtomicBoolean();
        application.committing = application.committing.andThen(transaction -> hasCommitted.set(true));

        assertThatThrownBy(() -> application.transactional(
                        application.declaring("period", period).call(1), throwing(failure)))
                .isSameAs(failure);

        assertThat(hasCommitted.get()).isFalse();
    }

    @Test
    void asynchronousDuplicateInTheSameTransaction_getsTheResult() throws Exception {
        StagedTransaction transaction = application.transactions.begin();
        application.async(application.call(1), () -> CompletableFuture.completedFuture("first"));

        CompletionStage<?> duplicate =
                application.async(application.call(1), () -> CompletableFuture.completedFuture("second"));
        transaction.commit();
        application.runBackground();

        assertThat(duplicate).isCompletedWithValueMatching("first"::equals);
    }

    /** The container does not see an exception that fails a stage. */
    @Test
    void uncheckedExceptionThatIsReplayed_rollsBackIfItFailsAStage() throws Exception {
        application.rules = TransactionRules.ofProgram(Map.of(), TransactionBoundary.REQUIRED);
        AsyncDriver driver = application.drivers.async();
        Call call = StagedApplication.async(StagedApplication.with(application.call(1), TransactionBoundary.REQUIRED));
        Callable<?> method = () -> CompletableFuture.failedFuture(new Declined("no credit"));

        driver.call(call, CallDriver.Caller.UNKNOWN, attempt -> {
            application.transactions.begin();
            return driver.inTransaction(attempt.orElseThrow(), () -> driver.atMethod(attempt.orElseThrow(), method));
        });

        assertThat(application.transactions.staged().isRollbackOnly()).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"NOT_DONE, runs", "ERROR, IN_DOUBT"})
    void reconciledCall_isReleasedOnlyIfItsExceptionSaysThatNothingWasDone(String status, String retry)
            throws Exception {
        StagedRequest request = new StagedRequest(application.declaring("recovery", Recovery.RECONCILE));

        assertThatThrownBy(() -> request.run(Route.HEADER, throwing(new IllegalStateException(status))));
        request.send(status);

        assertThat(request.retry()).hasToString(retry);
    }

    @Test
    void reconciledCall_isInDoubtIfATimeoutCausedItsReplayedException() {
        application.declaring("recovery", Recovery.RECONCILE);
        Declined failure = new Declined("no reply");
        failure.initCause(new TimeoutException());

        assertThatThrownBy(() -> application.transactional(application.call(1), throwing(failure)));

        assertRejected(Refusal.IN_DOUBT, () -> application.transactional(application.call(1), () -> "again"));
    }

    @Test
    void fallbackOfAnInterruptedMethodThatReturned_isNotReplayed() throws Exception {
        SyncDriver driver = application.drivers.sync();

        driver.call(application.call(1), CallDriver.Caller.UNKNOWN, attempt -> {
            driver.inside(attempt.orElseThrow(), doneAfter(Thread.currentThread()::interrupt));
            assertThat(Thread.interrupted()).isTrue();
            return "fallback";
        });

        assertRejected(Refusal.ANSWER_GONE, () -> application.plain(application.call(1), () -> "again"));
    }
}
