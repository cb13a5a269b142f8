// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.protocol;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicReference;

import io.idempotent.IdempotencyException;
import io.idempotent.Refusal;
import io.idempotent.ResultNotStorableException;
import io.idempotent.StoreUnavailableException;
import io.idempotent.TransactionLostException;
import io.idempotent.WhenSucceeded;
import io.idempotent.internal.call.NoStock;
import io.idempotent.internal.protocol.operation.Call;
import io.idempotent.spi.Completion;
import io.idempotent.spi.Transition;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/**
 * Tests what the commit point stores. If a call must not commit, its transaction is rolled back <em>and</em> its caller
 * gets an exception.
 */
class CommitPointTest {
    private final StagedApplication application = new StagedApplication();
    private final StagedStore store = application.store.transactional();
    private final Call call = application.call(1);
    private final AtomicReference<StagedTransaction> seen = new AtomicReference<>();

    @BeforeEach
    void noteHowTransactionsEnd() {
        application.committing = transaction -> transaction.commit();
    }

    private Object run(Callable<?> business) throws Exception {
        return application.transactional(call, () -> {
            seen.set(application.transactions.staged());
            return business.call();
        });
    }

    private void assertRolledBack() {
        assertThat(seen.get().isRollbackOnly()).isTrue();
        assertThat(seen.get().hasEnded()).isTrue();
    }

    @Test
    void success_isRecordedInTheTransaction_withItsResultAndRetention() throws Exception {
        assertThat(run(() -> "done")).isEqualTo("done");
        assertThat(store.completions)
                .containsExactly(Completion.keep(
                        call.operation().outcomes().returned("done"),
                        call.operation().definition().retention(),
                        Optional.empty()));
        assertThat(store.announced).isEqualTo(store.completions);
        assertThat(store.releases).isEmpty();
    }

    @Test
    void failureThatCommits_isRecorded_withItsTypeForPeople() {
        Exception failure = new TestOperations.Committing();
        assertThatThrownBy(() -> run(() -> {
                    throw failure;
                }))
                .isSameAs(failure)
                .hasNoSuppressedExceptions();
        assertThat(store.completions)
                .containsExactly(Completion.keep(
                        call.operation().outcomes().thrown(failure),
                        call.operation().definition().retention(),
                        Optional.of(failure.getClass().getName())));
    }

    @Test
    void successThatRunsAgain_releasesTheKey() throws Exception {
        application.whenSucceeded(WhenSucceeded.RUN_AGAIN);
        application.transactional(application.call(1), () -> "done");
        assertThat(store.completions).containsExactly(Completion.FREE);
    }

    @Test
    void transactionThatCanOnlyRollBack_recordsNothing_andGivesNoResultForALostEffect() {
        assertThatThrownBy(() -> run(() -> {
                    seen.get().setRollbackOnly();
                    return "done";
                }))
                .isInstanceOf(TransactionLostException.class);
        assertThat(store.completions).isEmpty();
        assertThat(store.releases).hasSize(1);
    }

    @Test
    void failureInATransactionThatCanOnlyRollBack_recordsNothing() {
        Exception failure = new Exception();
        assertThatThrownBy(() -> run(() -> {
                    seen.get().setRollbackOnly();
                    throw failure;
                }))
                .isSameAs(failure)
                .hasNoSuppressedExceptions();
        assertThat(store.completions).isEmpty();
    }

    @Test
    void transactionThatEndedUnderTheMethod_isReported_andNothingIsRecordedInIt() {
        assertThatExceptionOfType(TransactionLostException.class)
                .isThrownBy(() -> run(() -> {
                    seen.get().rollback();
                    return "done";
                }));
        assertThat(store.completions).isEmpty();
        assertThat(store.releases).hasSize(1);
    }

    @Test
    void transactionThatWasReplaced_isReported() {
        assertThatExceptionOfType(TransactionLostException.class)
                .isThrownBy(() -> run(() -> {
                    application.transactions.begin();
                    return "done";
                }));
        assertThat(store.completions).isEmpty();
    }

    @Test
    void failureAfterTheTransactionEnded_leavesUntouched() {
        Exception failure = new Exception();
        assertThatThrownBy(() -> run(() -> {
                    seen.get().rollback();
                    throw failure;
                }))
                .isSameAs(failure)
                .hasNoSuppressedExceptions();
    }

    @Test
    void anotherOwner_rollsBackAndThrows() {
        store.onComplete(Transition.NOT_OWNER);
        assertThatExceptionOfType(IdempotencyException.class)
                .isThrownBy(() -> run(() -> "done"))
                .hasFieldOrPropertyWithValue("refusal", Refusal.LEASE_LOST);
        assertRolledBack();
        assertThat(store.announced).isEmpty();
    }

    @Test
    void releasedMeanwhile_rollsBackAndThrows() {
        store.onComplete(Transition.ALREADY_COMPLETED);
        assertThatExceptionOfType(IdempotencyException.class)
                .isThrownBy(() -> run(() -> "done"))
                .hasFieldOrPropertyWithValue("refusal", Refusal.LEASE_LOST);
        assertRolledBack();
    }

    @Test
    void leaseThatEnded_isForTheStoreToJudge() throws Exception {
        assertThat(run(this::late)).isEqualTo("done");
        assertThat(store.completions).hasSize(1);
    }

    private Object late() {
        application.ticker.advance(StagedApplication.LEASE);
        return "done";
    }

    /** Once the transaction has committed, a rejection by the store would come too late. */
    @Test
    void leaseThatEnded_inAStoreApart_isTakenAgainBeforeTheCommit() throws Exception {
        StagedApplication apart = new StagedApplication();
        assertThat(apart.transactional(apart.call(1), () -> {
                    apart.ticker.advance(StagedApplication.LEASE);
                    return "done";
                }))
                .isEqualTo("done");
        assertThat(apart.store.reservations).hasSize(2);
        assertThatExceptionOfType(IdempotencyException.class)
                .isThrownBy(() -> apart.transactional(apart.call(2), () -> {
                    apart.ticker.advance(StagedApplication.LEASE);
                    return apart.onOtherThread(() -> apart.plain(apart.call(2), () -> "first"));
                }))
                .hasFieldOrPropertyWithValue("refusal", Refusal.LEASE_LOST);
    }

    @Test
    void storeAway_rollsBackAndThrows() {
        IllegalStateException down = new IllegalStateException("down");
        store.onComplete(Transition.unavailable(down));
        assertThatExceptionOfType(StoreUnavailableException.class)
                .isThrownBy(() -> run(() -> "done"))
                .withCause(down);
        assertRolledBack();
        assertThat(store.announced).isEmpty();
    }

    @Test
    void resultThatCannotBeStored_rollsBackAndThrows() {
        assertThatExceptionOfType(ResultNotStorableException.class).isThrownBy(() -> run(() -> TextCodec.UNWRITABLE));
        assertRolledBack();
        assertThat(store.completions).isEmpty();
    }

    @Test
    void failureThatCannotBeRecorded_leavesUntouched_withOursSuppressed_andRollsBack() {
        for (Transition answer : List.of(Transition.NOT_OWNER, Transition.unavailable(new IllegalStateException()))) {
            store.onComplete(answer);
            Exception failure = new TestOperations.Committing();
            assertThatThrownBy(() -> run(() -> {
                        throw failure;
                    }))
                    .isSameAs(failure);
            assertThat(failure.getSuppressed())
                    .hasSize(1)
                    .allSatisfy(ours -> assertThat(ours).isInstanceOf(io.idempotent.IdempotencyException.class));
            assertRolledBack();
        }
    }

    @Test
    void replayedExceptionWhoseMessageThrows_leavesUntouched_rollsBack_andReleasesTheKey() {
        Exception failure = new NoStock("") {
            private static final long serialVersionUID = 1L;

            @Override
            public String getMessage() {
                throw new IllegalStateException("no message");
            }
        };
        assertThatThrownBy(() -> run(() -> {
                    throw failure;
                }))
                .matches(thrown -> thrown == failure);
        assertRolledBack();
        assertThat(failure.getSuppressed()).hasSize(1).hasOnlyElementsOfType(IllegalStateException.class);
        assertThat(store.releases).hasSize(1);
    }

    @Test
    void storeThatTakesNoPart_isAskedOnlyAfterTheCommit() throws Exception {
        StagedApplication forgetful = new StagedApplication();
        forgetful.committing = transaction -> {
            assertThat(forgetful.store.completions).isEmpty();
            transaction.commit();
        };
        forgetful.transactional(forgetful.call(1), () -> "done");
        assertThat(forgetful.store.completions).hasSize(1);
        assertThat(forgetful.store.announced).hasSize(1);
    }

    @Test
    void withoutATransaction_nothingIsRecordedUntilTheMethodHasLeft() throws Exception {
        application.plain(call, () -> {
            assertThat(store.completions).isEmpty();
            return "done";
        });
        assertThat(store.completions).hasSize(1);
    }

    @Test
    void retryWithoutATransaction_isRecordedWhenItLeaves_notWithTheTransactionBefore() throws Exception {
        Object result = application.transactionalThenPlain(call, () -> {
            if (application.transactions.get().isPresent()) {
                throw new IllegalStateException("the first try");
            }
            return "second";
        });
        assertThat(result).isEqualTo("second");
        assertThat(application.plain(call, () -> "third")).isEqualTo("second");
    }

    @Test
    void retryAfterARejectedCommit_throwsItsOwnFailure() {
        Exception own = new IllegalArgumentException("the second try");
        assertThatExceptionOfType(IllegalArgumentException.class)
                .isThrownBy(() -> application.transactionalThenPlain(call, () -> {
                    if (application.transactions.get().isEmpty()) {
                        throw own;
                    }
                    RuntimeException refusal = new IllegalStateException("the first try");
                    application.innermost().orElseThrow().report(state -> state.vetoed(refusal));
                    throw refusal;
                }))
                .isSameAs(own);
    }

    @Test
    void retryOfAFailureThatCommitted_doesNotRun() {
        AtomicReference<Integer> ran = new AtomicReference<>(0);
        assertThatExceptionOfType(IdempotencyException.class)
                .isThrownBy(() -> application.transactionalThenPlain(call, () -> {
                    ran.set(ran.get() + 1);
                    throw new TestOperations.Committing();
                }))
                .hasFieldOrPropertyWithValue("refusal", Refusal.FAILED);
        assertThat(ran).hasValue(1);
        assertThat(store.completions).hasSize(1);
    }

    @Test
    void methodRunsUnderTheTransactionThatHoldsItsKey() throws Exception {
        run(() -> {
            assertThat(seen.get().get(call.digest())).containsInstanceOf(Attempt.class);
            return "done";
        });
    }

    @Test
    void transactionThatEndsWhileItIsEntered_endsTheAttempt() throws Exception {
        StagedTransaction ended = application.transactions.begin();
        Attempt attempt = new Attempt(
                call,
                ((io.idempotent.spi.Acquisition.Acquired)
                                store.acquire(call.reservation(io.idempotent.spi.Owner.fresh())))
                        .hold(),
                application.ticker,
                application.ticker.getAsLong());
        ended.does(() -> {});
        StagedTransaction racing = new StagedTransaction(application.transactions) {
            @Override
            public void onEnd(java.util.function.Consumer<Transaction.End> receiver) {
                super.onEnd(receiver);
                rollback();
            }
        };
        application.transactions.enter(racing);
        OutcomeRecorder recorder = new OutcomeRecorder(
                application.renewals,
                Runnable::run,
                EventPublisher.NONE,
                new UnreleasedKeys(Runnable::run, System::nanoTime),
                new RunningCalls(any -> {}));
        assertThatThrownBy(() -> recorder.follow(attempt, racing, TransactionState.Scope.OWN))
                .isInstanceOf(IllegalStateException.class);
        assertThat(attempt.state().transaction().endedAs(Transaction.End.ROLLED_BACK))
                .isTrue();
    }
}
