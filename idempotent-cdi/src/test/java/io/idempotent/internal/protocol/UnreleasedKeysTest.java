// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.protocol;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeoutException;

import io.idempotent.Recovery;
import io.idempotent.Refusal;
import io.idempotent.WhenInProgress;
import io.idempotent.WhenSucceeded;
import io.idempotent.internal.support.settings.Message;
import io.idempotent.testing.Eventually;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** A key that an outage has left locked is unlocked later, unless its method may still run or has had its effect. */
class UnreleasedKeysTest extends AbstractAttemptTest {
    private static final Duration PAUSE = Duration.ofMillis(500);

    private Object run(int key) throws Exception {
        return application.plain(application.call(key), () -> "done");
    }

    private void fail(int key, Exception failure) {
        assertThatThrownBy(() -> application.plain(application.call(key), throwing(failure)))
                .isSameAs(failure);
    }

    @Test
    void failedReleases_areRepeatedUntilTheStoreIsBack() throws Exception {
        store.onRelease(UNAVAILABLE);
        fail(1, new IllegalStateException());
        fail(2, new IllegalStateException());
        letPass(PAUSE);
        letPass(PAUSE.minusNanos(1));
        assertThat(store.releases).hasSize(3);

        store.recover();
        letPass(PAUSE);
        letPass(PAUSE);

        assertThat(store.releases).hasSize(5);
        assertThat(List.of(run(1), run(2))).containsOnly("done");
        assertWarnings(Message.RELEASE_FAILED, Message.RELEASE_FAILED);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void keyThatCouldNotBePutInDoubt_isNotReleasedInstead(boolean hasTimedOut) {
        application.declaring("recovery", Recovery.RECONCILE);
        store.onRelease(UNAVAILABLE);
        fail(1, hasTimedOut ? new TimeoutException() : new IllegalStateException());

        store.recover();
        letPass(PAUSE);

        assertRejected(Refusal.IN_DOUBT, () -> run(1));
    }

    @ParameterizedTest
    @CsvSource({"REPLAY, 0", "RUN_AGAIN, 1"})
    void unrecordedSuccess_isReleasedOnlyIfItMayRunAgain(WhenSucceeded whenSucceeded, int releases) throws Exception {
        application.whenSucceeded(whenSucceeded);
        store.onComplete(UNAVAILABLE);
        run(1);

        letPass(PAUSE);

        assertThat(store.releases).hasSize(releases);
        assertWarnings(Message.SUCCESS_NOT_RECORDED);
    }

    @Test
    void keyOfATimeout_staysLockedForItsLease() throws Exception {
        fail(1, new TimeoutException());

        letPass(PAUSE);
        assertRejected(Refusal.IN_PROGRESS, () -> run(1));

        letPass(StagedApplication.LEASE);
        assertThat(run(1)).isEqualTo("done");
    }

    /** Nobody retries a skipped call, so a key that is only left over is no reason to skip. */
    @Test
    void callThatWouldBeSkipped_isRejectedUntilItCanUnlockTheKey() throws Exception {
        application.declaring("whenInProgress", WhenInProgress.SKIP);
        store.onRelease(UNAVAILABLE);
        fail(1, new IllegalStateException());
        assertRejected(Refusal.UNAVAILABLE, () -> run(1));

        store.recover();

        assertThat(run(1)).isEqualTo("done");
    }

    @Test
    void job_isSkippedOnlyWhileATimedOutRunMayGoOn() throws Exception {
        application.declaring("period", "PT1H");
        application.async(application.call(1), () -> CompletableFuture.failedFuture(new TimeoutException()));
        store.onRelease(UNAVAILABLE);
        fail(2, new TimeoutException());

        assertThat(run(1)).isNull();
        assertRejected(Refusal.UNAVAILABLE, () -> run(2));
        assertWarnings(Message.RELEASE_FAILED, Message.SKIPPED_AFTER_TIMEOUT);
    }

    /** The retry waits for a second at most, which can pass on a busy machine before the key is released. */
    @Test
    void retryRightAfterARollback_waitsForTheRelease_insteadOfBeingSkipped() throws Exception {
        application.declaring("whenInProgress", WhenInProgress.SKIP);
        application.plain(application.call(1), doneAfter(application.transactions::begin));
        application.transactions.staged().rollback();
        FutureTask<Object> retry = new FutureTask<>(() -> run(1));
        Thread retrying = new Thread(retry);
        long start = System.nanoTime();
        retrying.start();
        Eventually.holds(PATIENCE, () -> retry.isDone() || retrying.getState() == Thread.State.TIMED_WAITING);

        application.runBackground();

        Duration untilRelease = Duration.ofNanos(System.nanoTime() - start);
        assertThat(retry.get())
                .satisfiesAnyOf(
                        result -> assertThat(result).isEqualTo("done"),
                        result -> assertThat(untilRelease).isGreaterThanOrEqualTo(Duration.ofSeconds(1)));
    }
}
