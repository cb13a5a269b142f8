// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.testkit;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.Future;

import io.idempotent.KeyedCall;
import io.idempotent.spi.Acquisition;
import io.idempotent.spi.Digest;
import io.idempotent.spi.Hold;
import io.idempotent.spi.IdempotencyStore;
import io.idempotent.spi.Renewal;
import io.idempotent.spi.Transition;
import org.junit.jupiter.api.Test;

import static io.idempotent.testkit.StoreSteps.LEASE;
import static io.idempotent.testkit.StoreSteps.anyDigest;
import static io.idempotent.testkit.StoreSteps.assertApplied;
import static io.idempotent.testkit.StoreSteps.holdOf;
import static io.idempotent.testkit.StoreSteps.inBackground;
import static io.idempotent.testkit.StoreSteps.keep;
import static io.idempotent.testkit.StoreSteps.outcome;
import static io.idempotent.testkit.StoreSteps.resultOf;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests a durable store during an outage, behind a lock, in a transaction that must roll back, and after its purge. A
 * subclass causes those situations, which a {@link StoreFixture} cannot do. Some tests wait for the store's timeout, so
 * give this contract a store with a short one.
 *
 * @since 1.6.0
 */
public abstract class FaultContract {
    private final StoreSteps steps;
    private final Duration longestStep;

    /**
     * Creates the tests.
     *
     * @param fixture provides the store; it is not called before a test runs
     * @param longestStep the time within which each method of the store must reply, with a margin for a busy machine
     */
    protected FaultContract(StoreFixture fixture, Duration longestStep) {
        this.steps = new StoreSteps(fixture);
        this.longestStep = longestStep;
    }

    /**
     * Makes every command of the store fail, as in an outage of its database, or lets the commands work again.
     *
     * @param isReachable false to begin the outage, and true to end it
     * @throws Exception if that fails
     */
    protected abstract void setReachable(boolean isReachable) throws Exception;

    /**
     * Marks the calling thread's transaction for rollback.
     *
     * @throws Exception if that fails
     */
    protected abstract void setRollbackOnly() throws Exception;

    /**
     * Makes one record old enough for the store's purge, and returns when that purge has deleted it.
     *
     * @param digest identifies the record
     * @throws Exception if that fails
     */
    protected abstract void purge(Digest digest) throws Exception;

    private IdempotencyStore store() {
        return steps.store();
    }

    @Test
    void outage_makesEachStepOutsideATransactionUnavailable() throws Exception {
        Hold running = steps.running();
        Hold done = steps.succeeded();

        setReachable(false);
        try {
            assertUnavailable(inTime(() -> steps.acquire(anyDigest())));
            assertUnavailable(inTime(() -> store().completeApart(running, keep("done"))));
            assertUnavailable(inTime(() -> store().amendApart(done, outcome("amended"))));
            assertUnavailable(inTime(() -> store().release(running)));
            assertUnavailable(inTime(() -> store().revoke(done)));
            assertThat(inTime(() -> store().renew(List.of(new Renewal(running, LEASE)))))
                    .containsExactly(Renewal.Answer.UNKNOWN);
            // The default implementation of inspect replies with a mismatch, which is a rejection, too.
            assertThat(inTime(() -> store().inspect(anyDigest(), any -> true))).isInstanceOf(Acquisition.Refused.class);
            store().jobRecords()
                    .ifPresent(
                            jobs -> assertUnavailable(inTime(() -> jobs.expireIf(done.digest(), run -> true, false))));
        } finally {
            setReachable(true);
        }
    }

    @Test
    void outage_makesEachStepOfATransactionUnavailable() throws Exception {
        try {
            assertUnavailableAfter(() -> setReachable(false));
        } finally {
            setReachable(true);
        }
    }

    @Test
    void transactionThatMustRollBack_makesItsStepsUnavailable() throws Exception {
        assertUnavailableAfter(this::setRollbackOnly);
    }

    private void assertUnavailableAfter(KeyedCall.Action fault) throws Exception {
        Hold running = steps.running();
        Hold completed = steps.running();
        steps.fixture().begin();
        try {
            assertApplied(store().complete(completed, keep("done")));
            fault.run();

            assertUnavailable(store().complete(running, keep("done")));
            assertUnavailable(store().amend(completed, outcome("amended")));
            assertUnavailable(steps.claim(anyDigest()));
        } finally {
            abandonTransaction();
        }
    }

    private void abandonTransaction() {
        try {
            steps.fixture().rollback();
        } catch (Exception unreachable) {
            // During an outage the rollback may fail, too. The database then ends the transaction by itself.
        }
    }

    @Test
    void openTransaction_blocksNoStepForLong() throws Exception {
        Hold hold = steps.running();

        List<Object> replies = steps.rollingBack(() -> {
            assertApplied(store().complete(hold, keep("done")));
            Digest claimed = holdOf(steps.claim(anyDigest())).digest();
            return List.of(
                    inTime(() -> steps.acquire(claimed)),
                    inTime(() -> steps.rollingBack(() -> steps.claim(claimed))),
                    inTime(() -> store().release(hold)));
        });

        assertThat(replies)
                .doesNotHaveAnyElementsOfTypes(Acquisition.Succeeded.class)
                .doesNotContain(Transition.ALREADY_COMPLETED);
    }

    @Test
    void purge_leavesRecordsThatAreInUse() throws Exception {
        // The first lease of a long call has expired, and only its renewal locks the key.
        Hold renewed = steps.abandoned();
        steps.renewForADay(renewed);
        Hold running = steps.running();
        Hold done = steps.succeeded();

        purge(steps.succeeded().digest());

        steps.assertRunning(running);
        steps.assertRunning(renewed);
        steps.assertReplays(done, "done");
    }

    @Test
    void purged_cannotComplete_andTheFencingTokenStillGrows() throws Exception {
        Hold former = steps.released();

        purge(former.digest());

        assertThat(steps.rollingBack(() -> store().complete(former, keep("late"))))
                .isEqualTo(Transition.NOT_OWNER);
        assertThat(holdOf(steps.acquire(former.digest())).fence().orElseThrow())
                .isGreaterThan(former.fence().orElseThrow());
    }

    /** The library runs a batch's item again after a conflict, and never reports it as failed. */
    @Test
    void exceptionOfTheApplication_isNoConflict() {
        assertThat(store().abortedByConflict(new IllegalStateException("out of stock")))
                .isFalse();
    }

    private <T> T inTime(Callable<T> step) {
        Future<T> reply = inBackground(step);
        assertThat(reply).as("the store's reply").succeedsWithin(longestStep);
        return resultOf(reply);
    }

    private static void assertUnavailable(Acquisition reply) {
        assertThat(reply).matches(Acquisition::isUnavailable, "is unavailable");
    }

    private static void assertUnavailable(Transition reply) {
        assertThat(reply).matches(Transition::isUnavailable, "is unavailable");
    }
}
