// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.protocol;

import java.util.Optional;

import io.idempotent.IdempotencyEvent.Outcome;
import io.idempotent.OnErrorStatus;
import io.idempotent.Recovery;
import io.idempotent.internal.bridge.PendingAnswer.Kind;
import io.idempotent.internal.protocol.CompletionDecision.Action;
import io.idempotent.internal.protocol.CompletionDecision.CommitStep;
import io.idempotent.internal.protocol.ResponseState.Response;
import io.idempotent.internal.protocol.ResultState.StoreEntry;
import io.idempotent.internal.protocol.StoreState.Reply;
import io.idempotent.internal.protocol.Transaction.End;
import io.idempotent.internal.protocol.TransactionState.Scope;
import io.idempotent.internal.protocol.operation.FailureType;
import io.idempotent.spi.Bytes;
import io.idempotent.spi.Completion;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static io.idempotent.internal.protocol.StateSpace.SUCCESS;
import static io.idempotent.internal.protocol.StateSpace.TRANSACTION;
import static io.idempotent.internal.protocol.StateSpace.threw;
import static org.assertj.core.api.Assertions.assertThat;

/** Fixes the decision in cases for which the invariants of {@link CompletionPolicyTest} allow more than one. */
class CompletionPolicyCasesTest {
    private static final CompletionPolicy DURABLE = policy(Recovery.RETRY, false);
    private static final CompletionPolicy ROLLING_BACK =
            new CompletionPolicy(Recovery.RETRY, true, false, false, OnErrorStatus.ROLL_BACK);
    private static final AttemptState REQUEST =
            AttemptState.RESERVED.requested(RequestMode.JOINED).joined();

    private static CompletionPolicy policy(Recovery recovery, boolean isToken) {
        return new CompletionPolicy(recovery, true, false, isToken, OnErrorStatus.DEFAULT);
    }

    private static StoreEntry entry(Outcome outcome) {
        return new StoreEntry(Completion.FREE, outcome, false);
    }

    private static Response response(Kind status) {
        return new Response(Optional.of(status), Optional.of(Bytes.empty()));
    }

    private static AttemptState committed(AttemptState begun, Outcome outcome) {
        return begun.runsIn(TRANSACTION, Scope.OWN)
                .methodStarted()
                .methodThrew(false)
                .written(entry(outcome))
                .transactionEnded(TRANSACTION, End.COMMITTED)
                .exited(threw(FailureType.CHECKED, Kind.REFUSAL, false));
    }

    @ParameterizedTest
    @CsvSource({"OWN, ROLL_BACK", "SHARED, REJECT"})
    void resultThatIsNotDone_reachesOnlyACallerWhoseTransactionIsNotLost(Scope scope, CommitStep step) {
        AttemptState state = AttemptState.RESERVED
                .runsIn(TRANSACTION, scope)
                .methodStarted()
                .markedNotDone()
                .methodReturned("result", false);

        assertThat(DURABLE.atCommitPoint(state, SUCCESS, true)).isEqualTo(step);
    }

    @ParameterizedTest
    @CsvSource({"true, ROLL_BACK", "false, REJECT"})
    void errorStatusInACallersTransaction_reachesOnlyAResourceMethod(boolean isOfResource, CommitStep step) {
        AttemptState state = (isOfResource ? AttemptState.RESERVED.calledByResource() : AttemptState.RESERVED)
                .runsIn(TRANSACTION, Scope.SHARED)
                .methodStarted()
                .methodReturned("result", false);

        assertThat(ROLLING_BACK.atCommitPoint(state, new CallState.Returned("result", Kind.ERROR), true))
                .isEqualTo(step);
    }

    @ParameterizedTest
    @CsvSource({
        "SHARED, ERROR, ROLLED_BACK, true, false",
        "SHARED, SUCCESS, ROLLED_BACK, false, true",
        "SHARED, REFUSAL, ROLLED_BACK, false, false",
        "SHARED, SUCCESS, COMMITTED, false, false",
        "SHARED, ERROR, COMMITTED, false, false",
        "OWN, ERROR, ROLLED_BACK, false, false"
    })
    void rollbackOfACallersTransaction_isTheCallsOrTheCallers(
            Scope scope, Kind status, End end, boolean isByCall, boolean isByCaller) {
        AttemptState state = AttemptState.RESERVED
                .runsIn(TRANSACTION, scope)
                .methodStarted()
                .methodReturned("result", false)
                .methodReported(status)
                .exited(new CallState.Returned("result", status))
                .transactionEnded(TRANSACTION, end);

        assertThat(ROLLING_BACK.hasRolledBackCaller(state)).isEqualTo(isByCall);
        assertThat(CompletionPolicy.isUndoneByCaller(state)).isEqualTo(isByCaller);
    }

    @ParameterizedTest
    @CsvSource({
        "true, CHECKED, REFUSAL, RETRY, WRITE_FAILURE",
        "false, CHECKED, REFUSAL, RETRY, WRITE_RELEASE",
        "false, REPLAYED, LISTED, RETRY, WRITE_FAILURE",
        "true, CHECKED, NOT_DONE, RETRY, WRITE_RELEASE",
        "true, CHECKED, UNAVAILABLE, RETRY, WRITE_RELEASE",
        "true, CHECKED, UNAVAILABLE, RECONCILE, WRITE_FAILURE"
    })
    void exceptionThatCommits_isStored_unlessNothingRanOrItAsksForARetry(
            boolean hasStarted, FailureType type, Kind status, Recovery recovery, CommitStep step) {
        AttemptState begun = AttemptState.RESERVED.runsIn(TRANSACTION, Scope.OWN);
        AttemptState state = hasStarted ? begun.methodStarted().methodThrew(false) : begun;

        assertThat(policy(recovery, false).atCommitPoint(state, threw(type, status, false), true))
                .isEqualTo(step);
    }

    @ParameterizedTest
    @CsvSource({"true, ROLL_BACK", "false, WRITE_RELEASE"})
    void resultOfAFallback_neverCommitsWhatTheMethodWrote(boolean hasStarted, CommitStep step) {
        AttemptState begun = AttemptState.RESERVED.runsIn(TRANSACTION, Scope.OWN);
        AttemptState state = hasStarted ? begun.methodStarted().methodThrew(false) : begun;

        assertThat(DURABLE.atCommitPoint(state, SUCCESS, true)).isEqualTo(step);
    }

    @ParameterizedTest
    @CsvSource({
        "true, FAILED_BUT_COMMITTED, NOT_DONE, REVOKE",
        "false, FAILED_BUT_COMMITTED, NOT_DONE, CONFIRM",
        "true, EXECUTED, NOT_DONE, CONFIRM",
        "true, FAILED_BUT_COMMITTED, ERROR, CONFIRM"
    })
    void committedFailure_returnsOnlyAToken_andOnlyForAClientError(
            boolean isToken, Outcome outcome, Kind status, Action action) {
        AttemptState state = committed(REQUEST, outcome).responded(response(status));

        assertThat(policy(Recovery.RETRY, isToken).decide(state).action()).isEqualTo(action);
    }

    @ParameterizedTest
    @CsvSource({
        "REVOKE, APPLIED, FINISH",
        "REVOKE, NOT_OWNER, CONFIRM",
        "RELEASE, APPLIED, FINISH",
        "RELEASE, ALREADY_COMPLETED, CONFIRM"
    })
    void recordThatStaysCompleted_isConfirmed(Action first, Reply reply, Action next) {
        AttemptState state = committed(AttemptState.RESERVED, Outcome.EXECUTED).replied(first, reply);

        assertThat(DURABLE.decide(state).action()).isEqualTo(next);
    }

    @ParameterizedTest
    @CsvSource({
        "SUCCESS, UNSPECIFIED, COMPLETE",
        "NOT_DONE, UNSPECIFIED, RELEASE",
        "ERROR, UNSPECIFIED, COMPLETE",
        "ERROR, RETRY, RELEASE",
        "ERROR, RECONCILE, DOUBT"
    })
    void withoutInterceptors_theStatusDecides(Kind status, Recovery recovery, Action action) {
        AttemptState state = AttemptState.RESERVED.requested(RequestMode.ALONE).responded(response(status));

        assertThat(policy(recovery, false).decide(state).action()).isEqualTo(action);
    }

    @ParameterizedTest
    @CsvSource({
        "COMPLETE, APPLIED, AMEND",
        "CONFIRM, APPLIED, AMEND",
        "COMPLETE, NOT_OWNER, WAIT",
        "RELEASE, APPLIED, WAIT"
    })
    void lateResponse_isAddedOnlyToWhatThisAttemptStored(Action last, Reply reply, Action next) {
        AttemptState state = committed(
                        AttemptState.RESERVED.requested(RequestMode.ASYNC).joined(), Outcome.EXECUTED)
                .replied(last, reply)
                .performing(Action.FINISH)
                .responded(response(Kind.SUCCESS));

        assertThat(DURABLE.decide(state).action()).isEqualTo(next);
    }

    @ParameterizedTest
    @CsvSource({"ROLLED_BACK, FREED", "UNKNOWN, UNKNOWN"})
    void claim_isReportedAsReleased_onlyAfterACertainRollback(End end, Outcome event) {
        AttemptState state = AttemptState.RESERVED
                .claimed()
                .runsIn(TRANSACTION, Scope.SHARED)
                .transactionEnded(TRANSACTION, end)
                .replied(Action.DISCARD_CLAIM, Reply.APPLIED);

        assertThat(DURABLE.decide(state).event()).contains(event);
    }

    @ParameterizedTest
    @CsvSource({
        "REJECTED, true, EXECUTED",
        "REJECTED, false, REJECTED",
        "FAILED_BUT_COMMITTED, true, FAILED_BUT_COMMITTED"
    })
    void storedResponse_replacesAReplayedException_butNotACommittedFailure(
            Outcome written, boolean hasResponse, Outcome event) {
        AttemptState ended = committed(hasResponse ? REQUEST : AttemptState.RESERVED, written);
        AttemptState state = ended.responded(response(Kind.LISTED)).replied(Action.CONFIRM, Reply.APPLIED);

        assertThat(DURABLE.decide(state).event()).contains(event);
    }
}
