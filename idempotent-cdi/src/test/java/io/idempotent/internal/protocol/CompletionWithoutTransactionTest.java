// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.protocol;

import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeoutException;

import io.idempotent.IdempotencyException;
import io.idempotent.OperationInProgressException;
import io.idempotent.Refusal;
import io.idempotent.internal.protocol.operation.Call;
import io.idempotent.spi.Transition;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

class CompletionWithoutTransactionTest extends CompletionFixture {

    @Test
    void methodOutsideTransactions_isDoneWhenItReturns() throws Exception {
        assertThat(plain(this::counted)).isEqualTo(plain(this::counted));
        assertThat(store.announced).hasSize(1);
    }

    @Test
    void methodOutsideTransactions_whoseResultCannotBeStored_isDoneAllTheSame() throws Exception {
        assertThat(plain(() -> TextCodec.UNWRITABLE)).isEqualTo(TextCodec.UNWRITABLE);
        assertThatExceptionOfType(IdempotencyException.class)
                .isThrownBy(() -> plain(this::counted))
                .hasFieldOrPropertyWithValue("refusal", Refusal.ANSWER_GONE);
    }

    @Test
    void methodOutsideTransactions_thatOutlivedItsLease_isDone() throws Exception {
        assertThat(plain(this::countedLate)).isEqualTo(plain(this::counted));
    }

    private Object countedLate() {
        application.ticker.advance(StagedApplication.LEASE);
        return counted();
    }

    @Test
    void methodOutsideTransactions_whoseKeyWasTakenOver_isReported() {
        assertThatExceptionOfType(IdempotencyException.class)
                .isThrownBy(() -> plain(() -> {
                    application.ticker.advance(StagedApplication.LEASE);
                    application.onOtherThread(() -> plain(this::counted));
                    return counted();
                }))
                .hasFieldOrPropertyWithValue("refusal", Refusal.LEASE_LOST)
                .withMessageContaining("what it did outside of one stays");
    }

    @Test
    void methodOutsideTransactions_whoseKeyIsAnothers_isReported() {
        store.onComplete(Transition.NOT_OWNER);
        assertThatExceptionOfType(IdempotencyException.class)
                .isThrownBy(() -> plain(this::counted))
                .hasFieldOrPropertyWithValue("refusal", Refusal.LEASE_LOST);
        assertThat(store.announced).isEmpty();
    }

    @Test
    void methodOutsideTransactions_whoseStoreIsDown_hasItsResult() throws Exception {
        store.onComplete(Transition.unavailable(new IllegalStateException("down")));
        assertThat(plain(this::counted)).isEqualTo("result 1");
        assertThat(store.completions)
                .as("waits, in which Redis may hang for the whole time-out")
                .hasSize(1);
    }

    @Test
    void methodOutsideTransactions_whoseCompletionFailsInTheDatabase_retriesItOnce() throws Exception {
        store.transactional();
        store.onComplete(Transition.unavailable(new IllegalStateException("a deadlock")));
        assertThat(plain(this::counted)).isEqualTo("result 1");
        assertThat(store.completions).hasSize(2);
    }

    @Test
    void failureOutsideTransactions_releasesTheKey() throws Exception {
        IllegalStateException failure = new IllegalStateException();
        assertThatThrownBy(() -> plain(failing(failure))).isSameAs(failure).hasNoSuppressedExceptions();
        assertThat(store.completions).isEmpty();
        assertReleased();
    }

    @Test
    void rejectionOutsideTransactions_isAResult() {
        assertThatThrownBy(() -> plain(failing(new Declined("limit")))).isInstanceOf(Declined.class);
        assertThatThrownBy(() -> plain(this::counted))
                .isInstanceOf(Declined.class)
                .hasMessage("limit");
        assertThat(store.releases).isEmpty();
    }

    @Test
    void errorOutsideTransactions_releasesTheKey_andLeavesUntouched() throws Exception {
        AssertionError failure = new AssertionError();
        assertThatThrownBy(() -> plain(() -> {
                    throw failure;
                }))
                .isSameAs(failure);
        assertReleased();
    }

    @Test
    void cancelledOutsideTransactions_isNotReleased() {
        int key = 0;
        for (Exception cancellation : new Exception[] {
            new InterruptedException(),
            new CancellationException(),
            new CompletionException(new CancellationException()),
            new IllegalStateException(new RuntimeException(new InterruptedException())),
            (Exception) new Declined("no answer").initCause(new TimeoutException()),
            new TimeoutException()
        }) {
            Call call = application.call(++key);
            assertThatThrownBy(() -> application.plain(call, failing(cancellation)))
                    .isSameAs(cancellation);
            assertThatExceptionOfType(OperationInProgressException.class)
                    .isThrownBy(() -> application.plain(call, this::counted));
        }
        assertThat(store.releases).isEmpty();
    }

    @Test
    void circularCauses_endTheSearchForACancellation() throws Exception {
        Exception first = new Exception();
        first.initCause(new Exception(first));
        assertThatThrownBy(() -> plain(failing(first))).isSameAs(first);
        assertReleased();
    }

    @Test
    void interruptedOutsideTransactions_isNotReleased_andStaysInterrupted() {
        IllegalStateException failure = new IllegalStateException();
        try {
            assertThatThrownBy(() -> plain(() -> {
                        Thread.currentThread().interrupt();
                        throw failure;
                    }))
                    .isSameAs(failure);
            assertThat(Thread.currentThread().isInterrupted()).isTrue();
        } finally {
            assertThat(Thread.interrupted()).isTrue();
        }
        assertInProgress();
    }
}
