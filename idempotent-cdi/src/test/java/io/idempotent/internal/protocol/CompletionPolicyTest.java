// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.protocol;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

import io.idempotent.IdempotencyEvent.Outcome;
import io.idempotent.OnErrorStatus;
import io.idempotent.Recovery;
import io.idempotent.internal.bridge.PendingAnswer.Kind;
import io.idempotent.internal.protocol.CompletionDecision.Action;
import io.idempotent.internal.protocol.CompletionDecision.CallerResult;
import io.idempotent.internal.protocol.CompletionDecision.CommitStep;
import io.idempotent.internal.protocol.CompletionDecision.ResponseStep;
import io.idempotent.internal.protocol.StateSpace.Step;
import io.idempotent.internal.protocol.Transaction.End;
import io.idempotent.internal.protocol.TransactionState.Scope;
import io.idempotent.internal.protocol.operation.FailureType;
import io.idempotent.spi.Completion;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static io.idempotent.internal.protocol.StateSpace.SUCCESS;
import static io.idempotent.internal.protocol.StateSpace.TRANSACTION;
import static io.idempotent.internal.protocol.StateSpace.UNCHECKED;
import static io.idempotent.internal.protocol.StateSpace.threw;
import static org.assertj.core.api.Assertions.assertThat;

/** The promises of the library hold in every state that an attempt can reach. */
class CompletionPolicyTest {
    private static final CompletionPolicy DURABLE =
            new CompletionPolicy(Recovery.RETRY, true, false, false, OnErrorStatus.DEFAULT);
    private static final Set<Action> RELEASING = EnumSet.of(Action.RELEASE, Action.REVOKE, Action.DISCARD_CLAIM);
    private static final Set<Action> STORING = EnumSet.of(Action.COMPLETE, Action.CONFIRM, Action.CONFIRM_CLAIM);

    @Test
    void everyReachableState_keepsThePromises() {
        Set<Action> actions = EnumSet.noneOf(Action.class);
        Set<CallerResult> results = EnumSet.noneOf(CallerResult.class);
        Set<ResponseStep> responses = EnumSet.noneOf(ResponseStep.class);
        for (Recovery recovery : Recovery.values()) {
            for (boolean recordsInTransaction : new boolean[] {true, false}) {
                Consumer<Step> check = step -> {
                    actions.add(step.decision().action());
                    results.add(step.decision().caller());
                    responses.add(CompletionPolicy.atResponse(step.state(), true));
                    noSuccessWithoutCommit(step);
                    noResponseWithoutCommit(step);
                    noReleaseWhileTheMethodMayRun(step);
                    noReleaseAfterACommit(step, recordsInTransaction);
                    notDoneIsNeverStoredOrAcknowledged(step);
                    everyAttemptEndsWithOneEvent(step);
                    if (recovery == Recovery.RECONCILE) {
                        onlyProofReleasesAReconciledKey(step);
                    }
                };
                StateSpace.ofMethods(
                        new CompletionPolicy(recovery, recordsInTransaction, false, false, OnErrorStatus.DEFAULT),
                        check);
                // Tokens and replayStatuses vary together with the kind of store. No rule depends on both, so the other
                // combinations are left out.
                StateSpace.ofRequests(
                        new CompletionPolicy(
                                recovery,
                                recordsInTransaction,
                                recordsInTransaction,
                                recordsInTransaction,
                                recordsInTransaction ? OnErrorStatus.DEFAULT : OnErrorStatus.ROLL_BACK),
                        check);
            }
        }

        assertThat(actions).containsExactly(Action.values());
        assertThat(results).containsExactly(CallerResult.values());
        assertThat(responses).containsExactly(ResponseStep.values());
    }

    private static void noSuccessWithoutCommit(Step step) {
        AttemptState state = step.state();
        Action action = step.decision().action();
        boolean isRolledBack = state.transaction() instanceof TransactionState.Ended && !step.isCommitted();
        boolean isDelivered = action == Action.WAIT || action == Action.FINISH;
        boolean hasSuccess =
                state.call().equals(SUCCESS) && state.method() instanceof MethodState.Returned && !isNotDone(state);
        if (isRolledBack && isDelivered && hasSuccess) {
            require(step.decision().caller() != CallerResult.UNCHANGED, "a lost result reaches the caller", step);
        }
        if (step.decision().caller() == CallerResult.RECOVERED
                || action == Action.CONFIRM
                || action == Action.CONFIRM_CLAIM) {
            require(step.isCommitted(), "a commit is assumed", step);
        }
        if (isRolledBack && action == Action.COMPLETE) {
            boolean isReplayed = (state.call() instanceof CallState.Threw threw && threw.type() == FailureType.REPLAYED)
                    || state.response().response().is(Kind.LISTED);
            require(isReplayed, "a call that rolled back is stored", step);
        }
    }

    /** Only the response to an exception that {@code replayOn} lists needs no commit of the method's transaction. */
    private static void noResponseWithoutCommit(Step step) {
        AttemptState state = step.state();
        boolean hasEffect = state.transaction() instanceof TransactionState.None || step.isCommitted();
        boolean isResult = hasEffect && state.call() instanceof CallState.Returned;
        boolean isReplayedException = state.call() instanceof CallState.Threw
                && state.result().latest().stream().anyMatch(entry -> entry.outcome() == Outcome.REJECTED);
        for (boolean isExpected : new boolean[] {true, false}) {
            if (CompletionPolicy.atResponse(state, isExpected) == ResponseStep.STORE) {
                require(!(state.transaction() instanceof TransactionState.Active), "the record is locked", step);
                require(isResult || (isExpected && isReplayedException), "a response is stored without a commit", step);
            } else {
                require(!isResult || !state.transaction().endedAs(End.COMMITTED), "a response is dropped", step);
            }
        }
    }

    private static void noReleaseWhileTheMethodMayRun(Step step) {
        AttemptState state = step.state();
        Action action = step.decision().action();
        if (action != Action.WAIT) {
            require(!state.performing(action).mayStartMethod(), "the method can still start", step);
            require(
                    !(state.transaction() instanceof TransactionState.Active),
                    "the transaction can still commit",
                    step);
        }
        if (state.transaction() instanceof TransactionState.None
                && (RELEASING.contains(action) || action == Action.DOUBT)) {
            boolean mayRun = state.method().runs().active() > 0
                    || state.method().runs().anyTimedOut()
                    || (state.method().hasStarted() && state.call() instanceof CallState.Detached)
                    || (state.method().hasStarted()
                            && state.call() instanceof CallState.Threw threw
                            && threw.timedOut());
            require(!mayRun, "the method may still run", step);
        }
    }

    /**
     * If a transaction's outcome is unknown, only a store that took part in it may be asked to release the key, because
     * that store knows whether it committed. An unstorable result is exempt.
     */
    private static void noReleaseAfterACommit(Step step, boolean recordsInTransaction) {
        TransactionState transaction = step.state().transaction();
        if (step.decision().action() == Action.RELEASE) {
            require(!transaction.endedAs(End.COMMITTED), "a committed call is released", step);
            require(
                    recordsInTransaction
                            || !transaction.endedAs(End.UNKNOWN)
                            || step.state().result() instanceof ResultState.Unstorable,
                    "a call that may have committed is released",
                    step);
        }
    }

    private static void notDoneIsNeverStoredOrAcknowledged(Step step) {
        AttemptState state = step.state();
        if (isNotDone(state)) {
            require(!step.isCommitted() && !STORING.contains(step.decision().action()), "it is stored", step);
            if (state.call() instanceof CallState.Returned && state.method() instanceof MethodState.Returned) {
                boolean passes = step.decision().caller() == CallerResult.UNCHANGED;
                require(passes == (state.transaction().scope() == Scope.OWN), "the wrong caller gets the result", step);
            }
        }
    }

    private static void everyAttemptEndsWithOneEvent(Step step) {
        AttemptState state = step.state();
        Action action = step.decision().action();
        require(step.decision().event().isPresent() == (action == Action.FINISH), "an event is out of place", step);
        if (state.store() instanceof StoreState.Finished) {
            require(action == Action.WAIT || action == Action.AMEND, "it ends twice", step);
        } else if (action == Action.WAIT) {
            require(
                    state.call() instanceof CallState.InProgress
                            || state.transaction() instanceof TransactionState.Active
                            || state.response() instanceof ResponseState.Awaited,
                    "it waits for nothing",
                    step);
        }
        if (state.store() instanceof StoreState.Replied last && action == Action.FINISH) {
            boolean isDone = Set.of(Outcome.EXECUTED, Outcome.REJECTED, Outcome.FAILED_BUT_COMMITTED)
                    .contains(step.decision().event().orElseThrow());
            boolean isStored = STORING.contains(last.action()) && last.reply() == StoreState.Reply.APPLIED;
            require(isStored || !isDone, "the event reports what is not stored", step);
        }
    }

    private static void onlyProofReleasesAReconciledKey(Step step) {
        AttemptState state = step.state();
        Action action = step.decision().action();
        if (state.method().hasStarted() && (RELEASING.contains(action) || action == Action.LET_EXPIRE)) {
            boolean isProven = state.method().runs().count() <= 1
                    && !isNotDone(state)
                    && (state.method().runs().status() == Kind.NOT_DONE
                            || (state.response() instanceof ResponseState.Bypassed
                                    && state.response().response().is(Kind.NOT_DONE)));
            require(isProven, "no reconciler is asked", step);
        }
    }

    private static boolean isNotDone(AttemptState state) {
        return state.method().runs().isNotDone();
    }

    private static void require(boolean holds, String otherwise, Step step) {
        if (!holds) {
            throw new AssertionError(otherwise + ": " + step);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "CHECKED, true, OWN, ROLL_BACK",
        "CHECKED, true, SHARED, WRITE_FAILURE",
        "CHECKED, false, OWN, WRITE_FAILURE",
        "MEANT_TO_COMMIT, false, OWN, WRITE_FAILURE",
        "REPLAYED, true, OWN, ROLL_BACK",
        "REPLAYED, false, OWN, WRITE_FAILURE"
    })
    void exception_rollsBackOnlyItsOwnTransaction(FailureType type, boolean rollsBack, Scope scope, CommitStep step) {
        AttemptState state =
                AttemptState.RESERVED.runsIn(TRANSACTION, scope).methodStarted().methodThrew(false);

        assertThat(DURABLE.atCommitPoint(
                        state, new CallState.Threw(new Exception(), type, Kind.REFUSAL, false, rollsBack), true))
                .isEqualTo(step);
    }

    // The rest of this class checks the table in the Javadoc of CompletionPolicy.

    private static final Path SOURCE = Path.of(
            System.getProperty("basedir", "."), "src/main/java/io/idempotent/internal/protocol/CompletionPolicy.java");
    private static final Pattern ROW = Pattern.compile("(?m)^ \\* {3}(\\S.*?) {2,}(\\S.*?) {2,}([A-Z_]+) {2,}\\S");
    private static final Map<String, List<Optional<End>>> TRANSACTIONS = Map.of(
            "none", List.of(Optional.empty()),
            "committed", List.of(Optional.of(End.COMMITTED)),
            "rolled back, unknown", List.of(Optional.of(End.ROLLED_BACK), Optional.of(End.UNKNOWN)));
    private static final Map<String, List<CallState>> CALLS = Map.of(
            "returned", List.of(SUCCESS),
            "returned, not done", List.of(SUCCESS),
            "threw what replayOn lists", List.of(threw(FailureType.REPLAYED, Kind.LISTED, false)),
            "timed out", List.of(threw(FailureType.UNCHECKED, Kind.REFUSAL, true)),
            "threw anything else", List.of(UNCHECKED),
            "any", List.of(SUCCESS, UNCHECKED));

    @Test
    void tableInTheJavadoc_isWhatIsDecided() throws IOException {
        List<MatchResult> rows = ROW.matcher(Files.readString(SOURCE)).results().toList();

        assertThat(rows).hasSize(2 * (CALLS.size() - 1) + 1);
        for (MatchResult row : rows) {
            for (Optional<End> end : TRANSACTIONS.get(row.group(1))) {
                for (CallState exit : CALLS.get(row.group(2))) {
                    assertThat(action(end, exit, row.group(2).endsWith("not done")))
                            .as(row.group())
                            .isEqualTo(Action.valueOf(row.group(3)));
                }
            }
        }
    }

    private static Action action(Optional<End> end, CallState exit, boolean isNotDone) {
        ResultState.StoreEntry entry = new ResultState.StoreEntry(Completion.FREE, Outcome.EXECUTED, false);
        AttemptState state = end.isPresent()
                ? AttemptState.RESERVED.runsIn(TRANSACTION, Scope.OWN).written(entry)
                : AttemptState.RESERVED;
        state = isNotDone ? state.methodStarted().markedNotDone() : state.methodStarted();
        state = exit instanceof CallState.Returned ? state.methodReturned("result", false) : state.methodThrew(false);
        state = (end.isPresent() ? state.transactionEnded(TRANSACTION, end.get()) : state).exited(exit);
        Action first = DURABLE.decide(state).action();
        return first == Action.SERIALIZE
                ? DURABLE.decide(state.serialized(new ResultState.Serialized(entry)))
                        .action()
                : first;
    }
}
