// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.protocol;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;

import io.idempotent.IdempotencyEvent;
import io.idempotent.IdempotencyEvent.Outcome;
import io.idempotent.Refusal;
import io.idempotent.WhenSucceeded;
import io.idempotent.spi.Acquisition;
import io.idempotent.spi.Owner;
import io.idempotent.spi.Transition;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** Every call publishes exactly one event with its outcome. */
class EventPublisherTest {
    private final StagedApplication application = new StagedApplication();
    private final StagedStore store = application.store;

    private void transactional(Callable<?> business) {
        quietly(() -> application.transactional(application.call(1), business));
    }

    private void plain(Callable<?> business) {
        quietly(() -> application.plain(application.call(1), business));
    }

    private static void quietly(Callable<?> call) {
        try {
            call.call();
        } catch (Throwable expected) {
            // Other tests check which exception the caller gets.
            assertThat(expected).isNotNull();
        }
    }

    private static Callable<?> failing(Exception failure) {
        return () -> {
            throw failure;
        };
    }

    private void assertPublished(Outcome... outcomes) {
        assertThat(application.events).extracting(IdempotencyEvent::outcome).containsExactly(outcomes);
        application.events.clear();
    }

    @Test
    void successAndDuplicate() {
        transactional(() -> "done");
        assertPublished(Outcome.EXECUTED);
        plain(() -> "again");
        assertPublished(Outcome.REPLAYED);
        application.whenSucceeded(WhenSucceeded.REJECT);
        plain(() -> "again");
        assertPublished(Outcome.ALREADY_SUCCEEDED);
    }

    /** A crashed process publishes no event, so the next call publishes the takeover and then its own outcome. */
    @Test
    void attemptThatNobodyEnded() {
        store.acquire(application.call(1).reservation(Owner.fresh()));
        application.ticker.advance(StagedApplication.LEASE);
        transactional(() -> "done");
        assertPublished(Outcome.TAKEN_OVER, Outcome.EXECUTED);
    }

    @Test
    void attemptThatNobodyEnded_andThatACallPutInDoubt() {
        store.onAcquire(any -> new Acquisition.Refused(Refusal.IN_DOUBT, Optional.empty(), true));
        plain(() -> "not run");
        assertPublished(Outcome.IN_DOUBT, Outcome.DOUBT_KEPT);
        store.onAcquire(any -> Acquisition.Refused.IN_DOUBT);
        plain(() -> "not run");
        assertPublished(Outcome.DOUBT_KEPT);
    }

    @Test
    void methodOutsideTransactions() {
        plain(() -> "done");
        assertPublished(Outcome.EXECUTED);
    }

    @Test
    void successThatRunsAgain() {
        application.whenSucceeded(WhenSucceeded.RUN_AGAIN);
        transactional(() -> "done");
        plain(() -> "again");
        assertPublished(Outcome.EXECUTED, Outcome.EXECUTED);
    }

    @Test
    void rejectionAndDuplicate() {
        transactional(failing(new Declined("limit")));
        assertPublished(Outcome.REJECTED);
        plain(() -> "again");
        assertPublished(Outcome.REPLAYED);
    }

    @Test
    void failureThatCommittedAndDuplicate() {
        transactional(failing(new TestOperations.Committing()));
        assertPublished(Outcome.FAILED_BUT_COMMITTED);
        plain(() -> "again");
        assertPublished(Outcome.FAILURE_KEPT);
    }

    @Test
    void failureThatLeftNothing() {
        transactional(failing(new IllegalStateException()));
        assertPublished(Outcome.FREED);
    }

    @Test
    void leaseThatWasLost() {
        plain(() -> {
            store.onComplete(Transition.NOT_OWNER);
            return "late";
        });
        assertPublished(Outcome.LEASE_LOST);
    }

    @Test
    void leaseThatWasLostBeforeAFailure() {
        store.onRelease(Transition.NOT_OWNER);
        transactional(failing(new IllegalStateException()));
        assertPublished(Outcome.LEASE_LOST);
    }

    @Test
    void endsThatNobodyKnows() {
        plain(failing(new CancellationException()));
        assertPublished(Outcome.UNKNOWN);
        application.ticker.advance(StagedApplication.LEASE);

        application.committing = transaction -> {
            transaction.commitUnheard();
            throw new IllegalStateException("the connection broke");
        };
        transactional(() -> "done");
        assertPublished(Outcome.TAKEN_OVER, Outcome.UNKNOWN);
        application.ticker.advance(StagedApplication.LEASE);

        store.onComplete(Transition.unavailable(new IllegalStateException("down")));
        plain(() -> "done");
        assertPublished(Outcome.TAKEN_OVER, Outcome.UNKNOWN);
        application.ticker.advance(StagedApplication.LEASE);

        store.onRelease(Transition.unavailable(new IllegalStateException("down")));
        plain(failing(new IllegalStateException()));
        assertPublished(Outcome.TAKEN_OVER, Outcome.UNKNOWN);
    }

    @Test
    void stageThatWasGivenUp() throws Exception {
        application.async(application.call(1), () -> CompletableFuture.failedFuture(new CancellationException()));
        application.runBackground();
        assertPublished(Outcome.UNKNOWN);
    }

    @Test
    void repliesOfTheStore() {
        Map<Acquisition, Outcome> answers = Map.of(
                new Acquisition.InProgress(Duration.ofSeconds(1)),
                Outcome.IN_PROGRESS,
                Acquisition.Refused.MISMATCH,
                Outcome.KEY_REUSED,
                Acquisition.unavailable(new IllegalStateException()),
                Outcome.UNAVAILABLE,
                GateTest.succeeded("0104"),
                Outcome.RESULT_GONE);
        answers.forEach((answer, outcome) -> {
            store.onAcquire(any -> answer);
            plain(() -> "done");
            assertPublished(outcome);
        });
    }

    @Test
    void event_reportsOperationAndDuration_andNothingOfTheCall() {
        plain(() -> {
            application.ticker.advance(Duration.ofSeconds(3));
            return "done";
        });
        store.onAcquire(answer -> {
            application.ticker.advance(Duration.ofSeconds(2));
            return answer;
        });
        plain(() -> "again");
        assertThat(application.events)
                .containsExactly(
                        new IdempotencyEvent(Outcome.EXECUTED, "pay", Optional.empty(), Duration.ofSeconds(3)),
                        new IdempotencyEvent(Outcome.REPLAYED, "pay", Optional.empty(), Duration.ofSeconds(2)));
    }
}
