// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.protocol;

import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;

import io.idempotent.IdempotencyEvent;
import io.idempotent.IdempotencyEvent.Outcome;
import io.idempotent.IdempotencyException;
import io.idempotent.InDoubtException;
import io.idempotent.Refusal;
import io.idempotent.TransactionLostException;
import io.idempotent.internal.bridge.PendingAnswer;
import io.idempotent.internal.call.NoStock;
import io.idempotent.internal.feature.http.RequestAttempt;
import io.idempotent.internal.protocol.StagedStore.Doubted;
import io.idempotent.spi.Doubt;
import io.idempotent.spi.Transition;
import org.junit.jupiter.api.Test;

import static io.idempotent.internal.protocol.StagedApplication.LEASE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** If only a reconciler can know, an attempt that did not succeed is in doubt, and its key is never simply released. */
@SuppressWarnings("FutureReturnValueIgnored") // the stages under test are futures
class DoubtfulEndingTest {
    private static final Doubted FAILED = new Doubted(Doubt.FAILED, Duration.ZERO);
    private static final Doubted ABANDONED = new Doubted(Doubt.ABANDONED, LEASE);

    private final StagedApplication application = new StagedApplication().reconciling();
    private final StagedStore store = application.store;
    private final AtomicInteger ran = new AtomicInteger();

    private Object transactional(Callable<?> business) throws Exception {
        return application.transactional(application.call(1), business);
    }

    private Object plain(Callable<?> business) throws Exception {
        return application.plain(application.call(1), business);
    }

    private Object counted() {
        return "result " + ran.incrementAndGet();
    }

    private static Callable<?> failing(Exception failure) {
        return () -> {
            throw failure;
        };
    }

    private void assertInDoubt(Doubted doubt) {
        assertThat(store.doubts).containsExactly(doubt);
        assertThat(store.releases).isEmpty();
        assertThatExceptionOfType(InDoubtException.class)
                .isThrownBy(() -> plain(this::counted))
                .satisfies(refusal -> assertThat(refusal.acknowledgedStatus()).hasValue(202));
        assertThat(ran).hasValue(0);
        assertThat(application.events)
                .extracting(IdempotencyEvent::outcome)
                .containsExactly(Outcome.IN_DOUBT, Outcome.DOUBT_KEPT);
    }

    @Test
    void failureThatRolledBack_leavesItInDoubt() {
        store.transactional();
        IllegalStateException failure = new IllegalStateException();

        assertThatThrownBy(() -> transactional(failing(failure))).isSameAs(failure);

        assertInDoubt(FAILED);
    }

    @Test
    void failureOutsideATransaction_leavesItInDoubt() {
        IllegalStateException failure = new IllegalStateException();

        assertThatThrownBy(() -> plain(failing(failure))).isSameAs(failure);

        assertInDoubt(FAILED);
    }

    @Test
    void cancellation_leavesItInDoubt_andNobodyIsAskedWhileItMayBeRunning() {
        CancellationException cancelled = new CancellationException();

        assertThatThrownBy(() -> plain(failing(cancelled))).isSameAs(cancelled);

        assertInDoubt(ABANDONED);
    }

    /** The exception's type is listed as a rejection, but its cause is a timeout, so the effect is unknown. */
    @Test
    void rejectionAfterATimeout_leavesItInDoubt() {
        Exception failure = new NoStock("the stock does not respond");
        failure.initCause(new SocketTimeoutException());

        assertThatThrownBy(() -> plain(failing(failure))).isSameAs(failure);

        assertInDoubt(ABANDONED);
    }

    @Test
    void commitThatNobodyKnows_isSettled_orInDoubt() {
        store.transactional();
        application.committing = StagedTransaction::rollbackUnheard;

        assertThatExceptionOfType(TransactionLostException.class).isThrownBy(() -> transactional(this::counted));

        ran.set(0);
        assertInDoubt(FAILED);
    }

    @Test
    void joinedTransaction_rejectsTheCall_sinceADoubtMustOutliveIt() throws Exception {
        store.transactional();
        StagedTransaction outer = application.transactions.begin();
        assertThatExceptionOfType(IdempotencyException.class)
                .isThrownBy(() -> plain(() -> "result"))
                .withMessageContaining("REQUIRES_NEW");
        outer.commit();
        application.transactions.leave();
        assertThat(plain(() -> "result")).isEqualTo("result");
    }

    @Test
    void stageThatFails_leavesItInDoubt() throws Exception {
        CompletableFuture<Object> business = new CompletableFuture<>();
        CompletableFuture<?> answer =
                application.async(application.call(1), () -> business).toCompletableFuture();
        business.completeExceptionally(new IllegalStateException());
        application.runBackground();

        assertThat(answer).isCompletedExceptionally();
        assertInDoubt(FAILED);
    }

    @Test
    void stageThatIsCancelled_leavesItInDoubt_andNobodyIsAskedWhileItMayBeRunning() throws Exception {
        CompletableFuture<Object> business = new CompletableFuture<>();
        application.async(application.call(1), () -> business);
        business.cancel(true);
        application.runBackground();

        assertInDoubt(ABANDONED);
    }

    @Test
    void requestWhoseMethodNeverRan_releasesItsKey() throws Exception {
        RequestAttempt exchange = application.begun(application.call(1));
        exchange.answered(PendingAnswer.Kind.ERROR, Optional.empty());

        assertThat(store.doubts).isEmpty();
        assertThat(plain(this::counted)).isEqualTo("result 1");
    }

    @Test
    void failureBeforeTheMethodBegan_releases() throws Exception {
        IllegalStateException noTransaction = new IllegalStateException();

        assertThatThrownBy(() -> application.before(application.call(1), noTransaction))
                .isSameAs(noTransaction);

        assertThat(store.doubts).isEmpty();
        assertThat(plain(this::counted)).isEqualTo("result 1");
    }

    /** An interceptor throws or returns a failed stage, for example because it has no thread for the method. */
    @Test
    void stageThatFailsBeforeTheMethodBegan_releases() throws Exception {
        IllegalStateException noThread = new IllegalStateException();
        assertThatThrownBy(() -> application.stagedBehind(application.call(1), attempt -> {
                    throw noThread;
                }))
                .isSameAs(noThread);
        assertReleased();

        application.stagedBehind(application.call(2), attempt -> CompletableFuture.failedFuture(noThread));
        application.runBackground();
        assertThat(store.doubts).isEmpty();
        assertThat(application.plain(application.call(2), this::counted)).isEqualTo("result 2");
    }

    private void assertReleased() throws Exception {
        assertThat(store.doubts).isEmpty();
        assertThat(plain(this::counted)).isEqualTo("result 1");
    }

    @Test
    void stagedMethodThatFailsItself_leavesItInDoubt() {
        IllegalStateException failure = new IllegalStateException();

        assertThatThrownBy(() -> application.async(application.call(1), () -> {
                    throw failure;
                }))
                .isSameAs(failure);

        assertInDoubt(FAILED);
    }

    @Test
    void cancellationBeforeTheMethodBegan_releases() throws Exception {
        CancellationException cancelled = new CancellationException();

        assertThatThrownBy(() -> application.before(application.call(1), cancelled))
                .isSameAs(cancelled);

        assertReleased();
    }

    @Test
    void stageThatIsCancelledBeforeTheMethodBegan_releases() throws Exception {
        application.stagedBehind(
                application.call(1), attempt -> CompletableFuture.failedFuture(new CancellationException()));
        application.runBackground();

        assertReleased();
    }

    /** An interceptor has timed out, and the thread that it abandoned reaches the method afterwards. */
    @Test
    void methodThatComesAfterItsKeyWasReleased_doesNotBegin() throws Exception {
        AtomicReference<Optional<Attempt>> late = new AtomicReference<>(Optional.empty());
        application.stagedBehind(application.call(1), attempt -> {
            late.set(attempt);
            return CompletableFuture.failedFuture(new TimeoutException());
        });
        application.runBackground();

        assertThatExceptionOfType(IdempotencyException.class)
                .isThrownBy(() -> application.beginning(late.get(), () -> {
                    ran.incrementAndGet();
                    return new CompletableFuture<>();
                }))
                .hasFieldOrPropertyWithValue("refusal", Refusal.LEASE_LOST);
        assertReleased();
    }

    @Test
    void rejection_isAResult_alsoHere() {
        NoStock rejection = new NoStock("none");

        assertThatThrownBy(() -> plain(failing(rejection))).isSameAs(rejection);

        assertThat(store.doubts).isEmpty();
        assertThatThrownBy(() -> plain(this::counted)).isInstanceOf(NoStock.class);
    }

    @Test
    void success_isASuccess_alsoHere() throws Exception {
        assertThat(plain(this::counted)).isEqualTo("result 1");
        assertThat(plain(this::counted)).isEqualTo("result 1");
        assertThat(store.doubts).isEmpty();
    }

    @Test
    void storeThatCannotNoteTheDoubt_leavesItToTheLease() {
        store.onRelease(Transition.unavailable(new IllegalStateException("down")));
        IllegalStateException failure = new IllegalStateException();

        assertThatThrownBy(() -> plain(failing(failure))).isSameAs(failure);

        application.ticker.advance(LEASE);
        assertThatExceptionOfType(InDoubtException.class).isThrownBy(() -> plain(this::counted));
        assertThat(application.events)
                .extracting(IdempotencyEvent::outcome)
                .containsExactly(Outcome.UNKNOWN, Outcome.DOUBT_KEPT);
    }

    @Test
    void ownerThatSleepsPastItsLease_isInDoubt_notTakenOver_andItsSuccessIsRejected() {
        assertThatExceptionOfType(IdempotencyException.class)
                .isThrownBy(() -> plain(() -> {
                    application.ticker.advance(LEASE);
                    assertThatExceptionOfType(InDoubtException.class)
                            .isThrownBy(() -> application.onOtherThread(() -> plain(this::counted)));
                    return "late";
                }))
                .hasFieldOrPropertyWithValue("refusal", Refusal.LEASE_LOST);
        assertThat(ran).hasValue(0);
    }
}
