// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.protocol;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

import io.idempotent.KeyType;
import io.idempotent.Refusal;
import io.idempotent.WhenInProgress;
import io.idempotent.WhenSucceeded;
import io.idempotent.internal.bridge.PendingAnswer.Kind;
import io.idempotent.internal.call.NoStock;
import io.idempotent.internal.protocol.StagedRequest.Route;
import io.idempotent.internal.support.settings.Message;
import io.idempotent.internal.value.outcome.OutcomeWithResponse;
import io.idempotent.spi.Completion;
import io.idempotent.spi.Transition;
import io.idempotent.testing.Eventually;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** A retry gets the response that was sent, and neither the unfiltered result nor an error that hides a commit. */
class SentResponseTest extends AbstractAttemptTest {
    private static final Duration REFRESH_INTERVAL = StagedApplication.LEASE.dividedBy(3);

    private final StagedRequest request = new StagedRequest(application);

    /** Leaves out the route that stores nothing before its response, and so has no timestamp to refresh. */
    @ParameterizedTest
    @EnumSource(names = "HEADER_WITHOUT_TRANSACTION", mode = EnumSource.Mode.EXCLUDE)
    @Retention(RetentionPolicy.RUNTIME)
    private @interface WhileTheResponseIsAwaited {}

    private void run(Route route) throws Exception {
        request.run(route, () -> "unfiltered");
    }

    private void scheduleRefresh() {
        application.ticker.advance(REFRESH_INTERVAL);
        application.renewals.renewWhatIsDue();
    }

    @ParameterizedTest
    @EnumSource
    void retry_waitsForTheResponse_andGetsTheFirstOneThatWasSent(Route route) throws Exception {
        run(route);
        assertThat(request.retry()).isEqualTo(Refusal.IN_PROGRESS);

        request.send("sent");
        request.send("ERROR");
        request.endWithoutResponse();
        letPass(StagedApplication.MAXIMUM_HOLD);

        assertThat(request.retry()).isEqualTo("sent");
        assertWarnings();
    }

    @ParameterizedTest
    @EnumSource(names = {"WAIT", "REJECT"})
    void retryThatArrivesBeforeTheResponse_pausesUntilItIsSent(WhenInProgress declared) throws Exception {
        application.declaring("whenInProgress", declared);
        request.run(Route.HEADER, () -> "unfiltered");
        application.pausing = length -> request.send("sent");

        assertThat(request.retry()).isEqualTo("sent");
    }

    @ParameterizedTest
    @EnumSource
    void storeOutsideTheTransaction_getsTheResponseToo(Route route) throws Exception {
        StagedRequest onRedis = new StagedRequest(new StagedApplication());
        onRedis.run(route, () -> "unfiltered");

        onRedis.send("sent");

        assertThat(onRedis.retry()).isEqualTo("sent");
    }

    /** A filter may have thrown to hide the result, so even a result that is otherwise replayable is withheld. */
    @ParameterizedTest
    @EnumSource(names = "HEADER_ASYNC", mode = EnumSource.Mode.EXCLUDE)
    void requestWithoutAResponse_endsTheWait_andReplaysNothing(Route route) throws Exception {
        StagedRequest exact = new StagedRequest(application, true);
        exact.run(route, () -> "unfiltered");

        exact.endWithoutResponse();

        assertThat(exact.retry()).isEqualTo(Refusal.ANSWER_GONE);
    }

    @Test
    void asynchronousMethod_canRespondAfterItsRequestScopeHasEnded() throws Exception {
        run(Route.HEADER_ASYNC);

        request.endWithoutResponse();
        letPass(REFRESH_INTERVAL);
        assertThat(store.amendments).hasSize(1);
        assertThat(store.announced)
                .as("A cache would retain the unfiltered result")
                .isEmpty();

        request.send("sent");
        assertThat(request.retry()).isEqualTo("sent");
        assertThat(store.announced)
                .extracting(Completion::outcome)
                .containsExactly(Optional.of(store.amendments.get(1)));
    }

    @ParameterizedTest
    @EnumSource(names = {"HEADER_ASYNC", "EXPRESSION_ASYNC"})
    void responseThatOvertakesItsOutcome_isStoredAfterIt(Route route) throws Exception {
        application.inOwnTransaction(() -> request.run(route, () -> "unfiltered"));

        request.send("sent");
        application.runBackground();

        assertThat(request.retry()).isEqualTo("sent");
    }

    @WhileTheResponseIsAwaited
    void slowResponse_getsANewTimestampInEachInterval(Route route) throws Exception {
        run(route);
        long committedAt = System.currentTimeMillis();
        Eventually.holds(PATIENCE, () -> System.currentTimeMillis() > committedAt);

        for (int refreshes = 0; refreshes < 3; refreshes++) {
            letPass(REFRESH_INTERVAL.minusNanos(1));
            assertThat(store.amendments).hasSize(refreshes);
            letPass(Duration.ofNanos(1));
        }

        assertThat(store.amendments)
                .hasSize(3)
                .allSatisfy(outcome -> assertThat(
                                OutcomeWithResponse.read(outcome).orElseThrow().awaitedAt())
                        .isGreaterThan(committedAt));
        assertThat(request.retry()).isEqualTo(Refusal.IN_PROGRESS);
    }

    @WhileTheResponseIsAwaited
    void lateRefresh_leavesTheStoredResponse(Route route) throws Exception {
        run(route);
        scheduleRefresh();

        request.send("sent");
        application.runBackground();

        assertThat(request.retry()).isEqualTo("sent");
        assertThat(store.amendments).hasSize(1);
    }

    @WhileTheResponseIsAwaited
    void refreshThatTheTimeoutOvertakes_makesNoRetryWaitAgain(Route route) throws Exception {
        run(route);
        scheduleRefresh();
        application.backgroundExecutor = Runnable::run;

        letPass(StagedApplication.MAXIMUM_HOLD);

        assertThat(request.retry()).isEqualTo(Refusal.ANSWER_GONE);
    }

    @WhileTheResponseIsAwaited
    void lateTimeout_leavesTheStoredResponse(Route route) throws Exception {
        run(route);
        application.ticker.advance(StagedApplication.MAXIMUM_HOLD);
        application.renewals.renewWhatIsDue();

        request.send("sent");
        application.runBackground();

        assertThat(request.retry()).isEqualTo("sent");
    }

    /** The write is a refresh after 10 seconds, and the note that no response was sent after 10 minutes. */
    @ParameterizedTest
    @CsvSource({"HEADER, PT10S", "EXPRESSION, PT10S", "HEADER, PT10M", "EXPRESSION, PT10M"})
    void response_waitsForAWriteThatIsUnderWay(Route route, Duration delay) throws Exception {
        run(route);
        Thread responding = new Thread(() -> request.send("sent"));
        responding.setDaemon(true);
        store.beforeNextAmendment(() -> {
            responding.start();
            Eventually.holds(PATIENCE, () -> responding.getState() != Thread.State.RUNNABLE);
        });

        letPass(delay);
        responding.join(PATIENCE.toMillis());

        assertThat(request.retry()).isEqualTo("sent");
    }

    @WhileTheResponseIsAwaited
    void responseThatTheStoreMissed_isWrittenWhenTheStoreIsBack(Route route) throws Exception {
        run(route);
        store.onAmend(UNAVAILABLE);
        store.beforeNextAmendment(application.renewals::renewWhatIsDue);
        request.send("sent");
        letPass(REFRESH_INTERVAL);

        store.recover();
        letPass(REFRESH_INTERVAL);
        letPass(REFRESH_INTERVAL);

        assertThat(request.retry()).isEqualTo("sent");
        assertThat(store.amendments).hasSize(3);
        assertWarnings();
    }

    @Test
    void failedWrite_isRepeatedAfterASecond() throws Exception {
        run(Route.HEADER);
        store.onAmend(UNAVAILABLE);
        request.send("sent");
        store.recover();

        letPass(Duration.ofSeconds(1));

        assertThat(request.retry()).isEqualTo("sent");
    }

    /** Lets the store miss a response, and makes the timestamp as old as it is after an outage of this length. */
    private void missResponseFor(Duration outage) throws Exception {
        run(Route.HEADER);
        letPass(REFRESH_INTERVAL);
        store.overwrite(OutcomeWithResponse.renewed(
                store.amendments.getLast(), Instant.now().minus(outage)));
        store.onAmend(UNAVAILABLE);
        request.send("sent");
    }

    private StagedApplication otherNode() {
        return new StagedApplication(_ -> store);
    }

    @Test
    void expiredTimestamp_keepsRetriesWaiting_whileThisNodeHasTheResponse() throws Exception {
        missResponseFor(StagedApplication.LEASE.plusSeconds(5));
        assertThat(request.retry()).isEqualTo(Refusal.IN_PROGRESS);
        letPass(StagedApplication.LEASE);
        assertThat(request.retry()).isEqualTo(Refusal.IN_PROGRESS);

        store.recover();
        letPass(Duration.ofSeconds(1));

        assertThat(request.retry()).isEqualTo("sent");
    }

    @Test
    void expiredTimestamp_getsAGraceOnAnotherNode_inWhichTheResponseArrives() throws Exception {
        missResponseFor(StagedApplication.LEASE.plusSeconds(5));
        StagedRequest elsewhere = new StagedRequest(otherNode());
        assertThat(elsewhere.retry()).isEqualTo(Refusal.IN_PROGRESS);

        store.recover();
        letPass(Duration.ofSeconds(1));

        assertThat(elsewhere.retry()).isEqualTo("sent");
    }

    @Test
    void responseThatMissesItsGrace_isGone() throws Exception {
        missResponseFor(StagedApplication.LEASE.plusSeconds(5));
        StagedApplication other = otherNode();
        StagedRequest elsewhere = new StagedRequest(other);
        assertThat(elsewhere.retry()).isEqualTo(Refusal.IN_PROGRESS);

        other.ticker.advance(REFRESH_INTERVAL);

        assertThat(elsewhere.retry()).isEqualTo(Refusal.ANSWER_GONE);
    }

    @Test
    void timestampOlderThanTheMaximumHold_getsNoGrace() throws Exception {
        missResponseFor(StagedApplication.MAXIMUM_HOLD.plusSeconds(1));

        assertThat(new StagedRequest(otherNode()).retry()).isEqualTo(Refusal.ANSWER_GONE);
    }

    @Test
    void responseThatTheStoreMissesUntilTheMaximumHold_isReported() throws Exception {
        run(Route.EXPRESSION);
        store.onAmend(UNAVAILABLE);
        request.send("sent");

        letPass(StagedApplication.MAXIMUM_HOLD);

        assertWarnings(Message.RESPONSE_NOT_STORED);
    }

    @Test
    void responseThatTheStoreRejects_isReported() throws Exception {
        run(Route.EXPRESSION);
        store.onAmend(Transition.NOT_OWNER);

        request.send("sent");

        assertWarnings(Message.RESPONSE_NOT_STORED);
    }

    @WhileTheResponseIsAwaited
    void response_countsAsUnsentAfterTheMaximumHold_untilItIsSent(Route route) throws Exception {
        run(route);
        letPass(StagedApplication.MAXIMUM_HOLD.minusNanos(1));
        assertThat(request.retry()).isEqualTo(Refusal.IN_PROGRESS);

        letPass(Duration.ofNanos(1));
        assertThat(request.retry()).isEqualTo(Refusal.ANSWER_GONE);

        request.send("sent");
        assertThat(request.retry()).isEqualTo("sent");
    }

    /** The container of an EJB commits after the interceptors, so the call has returned when the commit fails. */
    @ParameterizedTest
    @EnumSource(names = {"HEADER_WITHOUT_TRANSACTION", "EXPRESSION_WITHOUT_TRANSACTION"})
    void errorResponseOfAnUnconfirmedCommit_isNotStored(Route route) throws Exception {
        application.committing = StagedTransaction::commitUnheard;
        application.inOwnTransaction(() -> request.run(route, () -> "unfiltered"));
        application.runBackground();

        request.send("ERROR");
        letPass(REFRESH_INTERVAL);

        assertThat(request.retry()).isEqualTo(Refusal.IN_PROGRESS);
        assertThat(store.amendments).isEmpty();
    }

    @Test
    void errorResponseOfAnInterceptorThatThrowsAfterTheCommit_isNotStored() {
        application.committing = transaction -> {
            transaction.commit();
            throw new IllegalStateException("after the commit");
        };
        assertThatThrownBy(() -> run(Route.EXPRESSION));

        request.send("ERROR");

        assertThat(store.completions).hasSize(1);
        assertThat(store.amendments).isEmpty();
    }

    @ParameterizedTest
    @EnumSource(names = {"HEADER", "EXPRESSION", "EXPRESSION_WITHOUT_TRANSACTION"})
    void responseToAReplayedException_isStoredBesideTheException(Route route) throws Exception {
        assertThatThrownBy(() -> request.run(route, throwing(new NoStock("none left"))))
                .isInstanceOf(NoStock.class);

        request.send("REFUSAL");

        assertThat(request.retry()).isEqualTo("REFUSAL");
        assertThatThrownBy(() -> application.plain(application.call(1), () -> "again"))
                .isInstanceOf(NoStock.class);
    }

    @Test
    void responseWhileTheCallIsStillRunning_isNotReplayed() throws Exception {
        application.committing = transaction -> {
            transaction.commit();
            request.send("UNAVAILABLE");
        };

        run(Route.EXPRESSION);

        assertThat(request.retry()).isEqualTo(Refusal.ANSWER_GONE);
    }

    @ParameterizedTest
    @CsvSource({"TOKEN, 1", "HEADER, 0"})
    void clientErrorAfterACommittedException_releasesOnlyAToken(KeyType type, int releases) {
        application.declaring("type", type);
        assertThatThrownBy(() -> request.run(Route.HEADER, throwing(new TestOperations.Committing())));

        request.send("NOT_DONE");

        assertThat(store.completions).hasSize(1);
        assertThat(store.releases).hasSize(releases);
    }

    @Test
    void responseToAnotherExceptionThatCommits_isNotReplayed() throws Exception {
        assertThatThrownBy(() -> request.run(Route.EXPRESSION, throwing(new TestOperations.Committing())));

        request.send("ERROR");

        assertThat(request.retry()).isEqualTo(Refusal.FAILED);
    }

    @ParameterizedTest
    @EnumSource
    void responseToAFailure_leavesTheKeyReleased(Route route) throws Exception {
        assertThatThrownBy(() -> request.run(route, throwing(new IllegalStateException())));

        request.send("ERROR");

        assertThat(request.retry()).isEqualTo("runs");
        assertWarnings();
    }

    @Test
    void responseInsideTheClaimsTransaction_isReported_andDoesNotWaitForTheRowsLock() throws Exception {
        application.transactions.begin();
        run(Route.EXPRESSION_WITHOUT_TRANSACTION);
        letPass(REFRESH_INTERVAL);

        request.send("sent");

        assertThat(store.amendments).isEmpty();
        assertWarnings(Message.RESPONSE_NOT_STORED);
    }

    /** No new transaction can begin in the callback of a commit. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void requestThatEndsBeforeItsCommit_isRecordedInTheBackground(boolean responds) throws Exception {
        application.inOwnTransaction(() -> {
            run(Route.HEADER_WITHOUT_TRANSACTION);
            return doneAfter(responds ? () -> request.send("sent") : request::endWithoutResponse)
                    .call();
        });
        assertThat(store.amendments).isEmpty();

        application.runBackground();

        assertThat(request.retry()).isEqualTo(responds ? "sent" : Refusal.ANSWER_GONE);
    }

    @ParameterizedTest
    @CsvSource({"SUCCESS, ALREADY_DONE", "REFUSAL, FAILED"})
    void operationThatRejectsDuplicates_reportsOnlyASuccessAsOne(Kind status, Refusal expected) throws Exception {
        application.whenSucceeded(WhenSucceeded.REJECT);

        application.begun(request.withHeader(), RequestMode.ALONE).answered(status, StagedRequest.bytesOf("sent"));

        assertThat(request.retry()).isEqualTo(expected);
    }
}
