// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.protocol;

import java.util.concurrent.CancellationException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

import io.idempotent.AlreadySucceededException;
import io.idempotent.IdempotencyException;
import io.idempotent.Refusal;
import io.idempotent.TransactionLostException;
import io.idempotent.WhenSucceeded;
import io.idempotent.internal.call.NoStock;
import io.idempotent.internal.protocol.operation.Call;
import io.idempotent.spi.Transition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** Tests how the end of a transaction ends its attempt, both with stores that join the transaction and with others. */
class AttemptCompletionTest extends CompletionFixture {

    @Test
    void commit_isSuccess() throws Exception {
        for (StagedApplication each : new StagedApplication[] {application, transactionalApplication()}) {
            assertThat(each.transactional(each.call(1), this::counted))
                    .isEqualTo(each.plain(each.call(1), this::counted));
            assertThat(each.store.announced).hasSize(1);
        }
        assertThat(ran).hasValue(2);
    }

    @Test
    void rollback_releasesTheKey() throws Exception {
        store.transactional();
        assertThatThrownBy(() -> transactional(failing(new IllegalStateException())))
                .isInstanceOf(IllegalStateException.class)
                .hasNoSuppressedExceptions();
        assertThat(store.releases).hasSize(1);
        assertReleased();
    }

    @Test
    void normalReturnThatRolledBack_releasesTheKey_andThrowsToTheCaller() throws Exception {
        store.transactional();
        assertThatThrownBy(() -> transactional(() -> {
                    application.transactions.staged().setRollbackOnly();
                    return counted();
                }))
                .isInstanceOf(TransactionLostException.class);
        assertReleased();
    }

    @Test
    void commitThatFails_releasesTheKey_andTheFailureIsReported() throws Exception {
        store.transactional();
        IllegalStateException failure = new IllegalStateException("a deferred constraint");
        application.committing = transaction -> {
            transaction.rollback();
            throw failure;
        };
        assertThatThrownBy(() -> transactional(this::counted)).isSameAs(failure);
        assertReleased();
    }

    @Test
    void unknown_thatCommitted_givesTheCallerTheResult() throws Exception {
        store.transactional();
        application.committing = transaction -> {
            transaction.commitUnheard();
            throw new IllegalStateException("the connection broke");
        };
        assertThat(transactional(this::counted)).isEqualTo("result 1");
        assertThat(store.announced).hasSize(1);
        assertThat(plain(this::counted)).isEqualTo("result 1");
    }

    @Test
    void unknown_thatCommittedNothing_givesTheCallerNull_notTheFailure() throws Exception {
        store.transactional();
        application.committing = transaction -> {
            transaction.commitUnheard();
            throw new IllegalStateException("the connection broke");
        };
        assertThat(transactional(() -> null)).isNull();
        assertThat(store.releases).hasSize(1);
    }

    @Test
    void unknown_thatRolledBack_releasesTheKey_andTheFailureIsReported() throws Exception {
        store.transactional();
        IllegalStateException failure = new IllegalStateException("the connection broke");
        application.committing = transaction -> {
            transaction.rollbackUnheard();
            throw failure;
        };
        assertThatThrownBy(() -> transactional(this::counted)).isSameAs(failure);
        assertReleased();
    }

    @Test
    void unknown_whereTheKeyIsAnothers_isNeverSuccess() {
        store.transactional();
        store.onRelease(Transition.NOT_OWNER);
        IllegalStateException failure = new IllegalStateException("the connection broke");
        application.committing = transaction -> {
            transaction.rollbackUnheard();
            throw failure;
        };
        assertThatThrownBy(() -> transactional(this::counted)).isSameAs(failure);
        assertThat(store.announced).isEmpty();
    }

    @Test
    void unknown_whereTheStoreIsDown_isNeverSuccess_andTheLeaseProtects() {
        store.transactional();
        store.onRelease(Transition.unavailable(new IllegalStateException("down")));
        IllegalStateException failure = new IllegalStateException("the connection broke");
        application.committing = transaction -> {
            transaction.rollbackUnheard();
            throw failure;
        };
        assertThatThrownBy(() -> transactional(this::counted)).isSameAs(failure);
        assertInProgress();
    }

    @Test
    void unknown_forAStoreOutsideTheTransaction_isNotReleased_onlyTheLeaseReleases() throws Exception {
        IllegalStateException failure = new IllegalStateException("the connection broke");
        application.committing = transaction -> {
            transaction.commitUnheard();
            throw failure;
        };
        assertThatThrownBy(() -> transactional(this::counted)).isSameAs(failure);
        assertThat(store.releases).isEmpty();
        assertInProgress();
        application.ticker.advance(StagedApplication.LEASE);
        assertReleased();
    }

    @Test
    void unknown_thatRunsAgain_countsAsCommitted_whereTheStoreSaysSo() throws Exception {
        store.transactional();
        application.whenSucceeded(WhenSucceeded.RUN_AGAIN);
        store.onRelease(Transition.ALREADY_COMPLETED);
        application.committing = transaction -> {
            transaction.commitUnheard();
            throw new IllegalStateException("the connection broke");
        };
        assertThat(transactional(this::counted)).isEqualTo("result 1");
    }

    @Test
    void failureThatCommitted_isDone() {
        store.transactional();
        Exception failure = new TestOperations.Committing();
        assertThatThrownBy(() -> transactional(failing(failure))).isSameAs(failure);
        assertThat(store.releases).isEmpty();
        assertThatExceptionOfType(IdempotencyException.class)
                .isThrownBy(() -> plain(this::counted))
                .hasFieldOrPropertyWithValue("refusal", Refusal.FAILED);
        assertThat(ran).hasValue(0);
    }

    @Test
    void rejection_isAResult_whetherItCommittedOrRolledBack() {
        store.transactional();
        for (Exception rejection : new Exception[] {new NoStock("none"), new Declined("limit")}) {
            Call call = application.call(rejection.getMessage().length());
            assertThatThrownBy(() -> application.transactional(call, failing(rejection)))
                    .isSameAs(rejection)
                    .hasNoSuppressedExceptions();
            assertThatThrownBy(() -> application.plain(call, this::counted))
                    .isNotSameAs(rejection)
                    .isExactlyInstanceOf(rejection.getClass())
                    .hasMessage(rejection.getMessage());
        }
        assertThat(ran).hasValue(0);
        assertThat(store.releases).isEmpty();
    }

    @Test
    void rejectionThatRolledBack_afterAnotherCallTookTheKey_isNotRecorded() throws Exception {
        store.transactional();
        Declined rejection = new Declined("limit");
        assertThatThrownBy(() -> transactional(() -> {
                    application.ticker.advance(StagedApplication.LEASE);
                    application.onOtherThread(() -> plain(this::counted));
                    throw rejection;
                }))
                .isSameAs(rejection);
        assertThat(rejection.getSuppressed()).extracting("refusal").containsOnly(Refusal.LEASE_LOST);
        plain(this::counted);
        assertThat(ran).hasValue(1);
    }

    @Test
    void failureOfTheCommit_isNoRejection_evenWhereItsTypeIsListed() throws Exception {
        store.transactional();
        Declined failure = new Declined("thrown by the commit");
        application.committing = transaction -> {
            transaction.rollback();
            throw failure;
        };
        assertThatThrownBy(() -> transactional(this::counted)).isSameAs(failure);
        assertReleased();
    }

    @Test
    void rejectionThatIsTooLarge_isFinal_butNotReplayed() {
        Declined endless = new Declined("x".repeat(1000));
        assertThatThrownBy(() -> transactional(failing(endless))).isSameAs(endless);

        assertThatThrownBy(() -> transactional(this::counted)).isInstanceOf(IdempotencyException.class);
        assertThat(ran).hasValue(0);
    }

    @Test
    void methodThatEndsItsTransactionItself_isDone_butItsResultIsGone() {
        store.transactional();
        assertThatExceptionOfType(TransactionLostException.class)
                .isThrownBy(() -> transactional(() -> {
                    application.transactions.staged().commit();
                    return counted();
                }));
        assertThatExceptionOfType(IdempotencyException.class)
                .isThrownBy(() -> plain(this::counted))
                .hasFieldOrPropertyWithValue("refusal", Refusal.ANSWER_GONE);
        assertThat(ran).hasValue(1);
    }

    @Test
    void transactionThatEndsUnderTheRunningMethod_leavesTheKeyInProgressUntilTheMethodLeaves() throws Exception {
        store.transactional();
        CountDownLatch reaped = new CountDownLatch(1);
        assertThatExceptionOfType(TransactionLostException.class)
                .isThrownBy(() -> transactional(() -> {
                    StagedTransaction own = application.transactions.staged();
                    Future<?> reaping = reaper.submit(() -> {
                        own.rollback();
                        reaped.countDown();
                    });
                    assertThat(reaped.await(240, TimeUnit.SECONDS)).isTrue();
                    reaping.get(240, TimeUnit.SECONDS);
                    assertThat(store.releases).isEmpty();
                    assertThat(application.renewable()).as("still renewed").isEqualTo(1);
                    assertThat(reaper.submit(() -> {
                                        assertInProgress();
                                        return true;
                                    })
                                    .get(240, TimeUnit.SECONDS))
                            .isTrue();
                    return counted();
                }));
        assertThat(store.releases).hasSize(1);
        assertReleased();
    }

    @Test
    void interruptedWithinATransactionThatRolledBack_isReleased() throws Exception {
        assertThatThrownBy(() -> transactional(failing(new CancellationException())))
                .isInstanceOf(CancellationException.class);
        assertReleased();
    }

    @Test
    void suspendedTransaction_doesNotEndTheAttempt() throws Exception {
        StagedTransaction outer = application.transactions.begin();
        application.plain(application.call(2), () -> null);
        application.transactions.leave();
        plain(this::counted);
        application.transactions.enter(outer);
        outer.rollback();
        application.transactions.leave();
        assertThat(plain(this::counted)).isEqualTo("result 1");
    }

    @Test
    void ownTransactionWithinAnother_endsByItself() throws Exception {
        store.transactional();
        StagedTransaction outer = application.transactions.begin();
        assertThatThrownBy(() -> transactional(failing(new Declined("limit")))).isInstanceOf(Declined.class);
        outer.rollback();
        application.transactions.leave();
        assertThat(application.background).isEmpty();
        assertThatThrownBy(() -> plain(this::counted)).isInstanceOf(Declined.class);
    }

    @Test
    void rejectAfterSuccess_rejects() throws Exception {
        application.whenSucceeded(WhenSucceeded.REJECT);
        plain(this::counted);
        assertThatExceptionOfType(AlreadySucceededException.class).isThrownBy(() -> plain(this::counted));
    }

    @Test
    @Tag("slow")
    void manyRoundsOfEverything_leaveNothing() throws Exception {
        for (int round = 0; round < 3_000; round++) {
            Call call = application.call(round);
            int how = round % 3;
            try {
                application.transactional(call, () -> {
                    if (how == 1) {
                        throw new IllegalStateException();
                    }
                    if (how == 2) {
                        throw new InterruptedException();
                    }
                    return "done";
                });
            } catch (IllegalStateException | InterruptedException expected) {
                assertThat(how).isPositive();
            }
        }
        assertThat(store.reservations).hasSize(3_000);
    }
}
