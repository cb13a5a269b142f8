// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.protocol;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

import io.idempotent.IdempotencyEvent.Outcome;
import io.idempotent.Recovery;
import io.idempotent.internal.bridge.PendingAnswer.Kind;
import io.idempotent.internal.protocol.AttemptState.Ownership;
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

/**
 * Every state that an attempt can reach with up to two runs of its method: each end of the method, the transaction, the call and the
 * request, the last three in every order, and each reply of the store.
 */
final class StateSpace {
    static final Transaction TRANSACTION = new StagedTransaction(new StagedTransactions());
    static final CallState.Returned SUCCESS = new CallState.Returned("result", Kind.SUCCESS);
    static final RuntimeException FAILURE = new IllegalStateException();
    static final CallState.Threw UNCHECKED = threw(FailureType.UNCHECKED, Kind.REFUSAL, false);

    private static final Optional<Bytes> CONTENT = Optional.of(Bytes.of(new byte[] {1}));
    private static final Completion KEPT = new Completion(CONTENT, Duration.ofDays(1), Optional.empty());

    private static final List<CallState> EXITS = List.of(
            SUCCESS,
            UNCHECKED,
            threw(FailureType.UNCHECKED, Kind.REFUSAL, true),
            threw(FailureType.CHECKED, Kind.REFUSAL, false),
            threw(FailureType.MEANT_TO_COMMIT, Kind.REFUSAL, false),
            new CallState.Threw(FAILURE, FailureType.CHECKED, Kind.REFUSAL, false, true),
            new CallState.Threw(FAILURE, FailureType.REPLAYED, Kind.LISTED, false, true),
            threw(FailureType.REPLAYED, Kind.LISTED, false),
            threw(FailureType.REPLAYED_TIMEOUT, Kind.LISTED, true));
    private static final List<CallState> HTTP_EXITS = List.of(
            new CallState.Returned("result", Kind.NOT_DONE),
            new CallState.Returned("result", Kind.UNAVAILABLE),
            new CallState.Returned("result", Kind.ERROR),
            threw(FailureType.UNCHECKED, Kind.SUCCESS, false),
            threw(FailureType.UNCHECKED, Kind.NOT_DONE, false));
    private static final List<Response> RESPONSES = List.of(
            Response.NONE,
            new Response(Optional.of(Kind.SUCCESS), CONTENT),
            new Response(Optional.of(Kind.LISTED), CONTENT),
            new Response(Optional.of(Kind.NOT_DONE), Optional.empty()));

    private final CompletionPolicy policy;
    private final Consumer<Step> check;
    private final Set<Node> seen = new HashSet<>();
    private final Deque<Node> open = new ArrayDeque<>();

    /**
     * A state and what is decided in it.
     *
     * @param isCommitted whether the method's transaction has really committed, whatever was reported of it
     */
    record Step(AttemptState state, CompletionDecision decision, boolean isCommitted) {}

    /** Combines a state with facts that it may not know yet: how the call exits, and how the transaction ends. */
    private record Node(AttemptState state, CallState exit, Fate fate) {
        Node with(AttemptState next) {
            return new Node(next, next.isInProgress() ? exit : next.call(), fate);
        }
    }

    /** The real outcome of the transaction can differ from the reported one. */
    private enum Fate {
        COMMITS,
        ROLLS_BACK
    }

    private StateSpace(CompletionPolicy policy, Consumer<Step> check) {
        this.policy = policy;
        this.check = check;
    }

    /** Visits the states of calls whose key is an argument. */
    static void ofMethods(CompletionPolicy policy, Consumer<Step> check) {
        StateSpace space = new StateSpace(policy, check);
        space.invoke(AttemptState.RESERVED, EXITS);
        if (policy.recordsInTransaction() && policy.recovery() != Recovery.RECONCILE) {
            space.invoke(AttemptState.RESERVED.claimed(), EXITS);
        }
        space.explore();
    }

    /** Visits the states of calls whose key comes with a request. */
    static void ofRequests(CompletionPolicy policy, Consumer<Step> check) {
        StateSpace space = new StateSpace(policy, check);
        for (RequestMode mode : RequestMode.values()) {
            AttemptState begun = AttemptState.RESERVED.requested(mode);
            RESPONSES.forEach(response -> space.reach(new Node(begun.responded(response), SUCCESS, Fate.ROLLS_BACK)));
            if (mode != RequestMode.ALONE) {
                space.invoke(begun.joined(), EXITS);
                space.invoke(begun.joined(), HTTP_EXITS);
            }
        }
        space.explore();
    }

    static CallState.Threw threw(FailureType type, Kind status, boolean timedOut) {
        return new CallState.Threw(FAILURE, type, status, timedOut, false);
    }

    private void invoke(AttemptState begun, List<CallState> exits) {
        if (begun.key() == Ownership.RESERVED) {
            for (AttemptState ran : runs(begun)) {
                exits(ran, exits).forEach(exit -> reach(new Node(ran, exit, Fate.ROLLS_BACK)));
                reach(new Node(ran, new CallState.Detached(), Fate.ROLLS_BACK));
            }
        }
        if (begun.response() instanceof ResponseState.Deferred) {
            return;
        }
        for (Scope scope : Scope.values()) {
            for (AttemptState ran : runs(begun.runsIn(TRANSACTION, scope))) {
                for (CallState exit : exits(ran, exits)) {
                    commitPoint(ran, exit, true);
                    commitPoint(ran, exit, false);
                }
            }
        }
    }

    /** Returns the possible exits of the call: the method's own result or exception, or one from an interceptor. */
    private static List<CallState> exits(AttemptState ran, List<CallState> all) {
        return all.stream()
                .filter(exit -> exit.equals(SUCCESS)
                        || exit.equals(UNCHECKED)
                        || exit instanceof CallState.Returned == ran.method() instanceof MethodState.Returned)
                .toList();
    }

    /**
     * Returns the states in which the method has not started, is running, or has ended in each possible way. A run that
     * timed out may precede the last run. Without a transaction, the earlier run may also still be running, or have
     * failed in another way.
     */
    private static Set<AttemptState> runs(AttemptState entered) {
        Set<AttemptState> all = new HashSet<>(Set.of(entered, entered.methodStarted()));
        AttemptState first = entered.methodStarted();
        List<AttemptState> earlier = entered.transaction() instanceof TransactionState.None
                ? List.of(entered, first.methodThrew(true), first.methodThrew(false), first)
                : List.of(entered, first.methodThrew(true));
        for (AttemptState before : earlier) {
            all.add(before.methodStarted().methodReturned("result", false));
            all.add(before.methodStarted().methodThrew(false));
        }
        all.add(first.markedNotDone().methodReturned("result", false));
        all.add(first.markedNotDone().methodThrew(false));
        return all;
    }

    private void commitPoint(AttemptState ran, CallState exit, boolean canCommit) {
        AttemptState state = ran.methodSkipped();
        boolean isOwnResult = exit instanceof CallState.Returned && state.method() instanceof MethodState.Returned;
        if (isOwnResult) {
            state = state.methodReported(((CallState.Returned) exit).status());
        } else if (canCommit && exit instanceof CallState.Threw threw && threw.status() == Kind.NOT_DONE) {
            state = state.methodReported(Kind.NOT_DONE);
        }
        CommitStep step = policy.atCommitPoint(state, exit, canCommit);
        boolean mayCommit = canCommit && step != CommitStep.ROLL_BACK && step != CommitStep.REJECT;
        AttemptState written = switch (step) {
            case WRITE_RESULT, WRITE_FAILURE -> state.written(entry(exit));
            case WRITE_RELEASE -> state.written(new StoreEntry(Completion.FREE, Outcome.EXECUTED, false));
            default -> state;
        };
        AttemptState passed = isOwnResult && mayCommit ? written.accepted("result") : written;
        CallState leaves = step == CommitStep.REJECT ? UNCHECKED : exit;
        reach(new Node(passed, leaves, Fate.ROLLS_BACK));
        if (mayCommit) {
            reach(new Node(passed, leaves, Fate.COMMITS));
        }
        if (mayCommit && step == CommitStep.WRITE_RESULT) {
            reach(new Node(passed.vetoed(FAILURE), leaves, Fate.ROLLS_BACK));
        }
    }

    private static StoreEntry entry(CallState exit) {
        if (exit instanceof CallState.Threw threw) {
            return new StoreEntry(
                    KEPT, threw.type().isReplayed() ? Outcome.REJECTED : Outcome.FAILED_BUT_COMMITTED, false);
        }
        return new StoreEntry(KEPT, Outcome.EXECUTED, false);
    }

    private void reach(Node node) {
        if (seen.add(node)) {
            open.add(node);
        }
    }

    private void explore() {
        for (Node node = open.poll(); node != null; node = open.poll()) {
            CompletionDecision decision = policy.decide(node.state());
            check.accept(new Step(node.state(), decision, node.fate() == Fate.COMMITS));
            perform(node.with(node.state().performing(decision.action())), decision.action());
        }
    }

    private void perform(Node node, Action action) {
        AttemptState state = node.state();
        switch (action) {
            case WAIT -> nextEvents(node);
            case FINISH, AMEND -> reach(node);
            case SERIALIZE -> {
                reach(node.with(state.serialized(new ResultState.Serialized(entry(state.call())))));
                reach(node.with(state.serialized(new ResultState.Unstorable(FAILURE))));
            }
            default -> {
                if (policy.decide(state).action() != Action.WAIT) {
                    throw new AssertionError("A second thread acts in " + state);
                }
                replies(node, action).forEach(reply -> reach(node.with(state.replied(action, reply))));
            }
        }
    }

    /** A store that took part in the transaction knows that it has committed. */
    private List<Reply> replies(Node node, Action action) {
        boolean hasEntry = policy.recordsInTransaction()
                && node.fate() == Fate.COMMITS
                && node.state().result().latest().isPresent();
        return switch (action) {
            case RELEASE, DOUBT, DOUBT_AFTER_LEASE ->
                hasEntry
                        ? List.of(Reply.ALREADY_COMPLETED, Reply.UNAVAILABLE)
                        : List.of(Reply.APPLIED, Reply.NOT_OWNER, Reply.UNAVAILABLE);
            case COMPLETE, REVOKE -> List.of(Reply.APPLIED, Reply.NOT_OWNER, Reply.UNAVAILABLE);
            default -> List.of(Reply.APPLIED);
        };
    }

    private void nextEvents(Node node) {
        AttemptState state = node.state();
        if (state.transaction() instanceof TransactionState.Active) {
            // After a broken connection a transaction manager can report a rollback for a commit.
            for (End end : List.of(End.COMMITTED, End.ROLLED_BACK, End.UNKNOWN)) {
                if (end != End.COMMITTED || node.fate() == Fate.COMMITS) {
                    reach(node.with(state.transactionEnded(TRANSACTION, end)));
                }
            }
        }
        if (state.isInProgress()) {
            reach(node.with(state.exited(node.exit())));
            if (state.transaction().seemsLost()) {
                reach(node.with(state.exited(UNCHECKED)));
            }
        }
        RESPONSES.forEach(response -> reach(node.with(state.responded(response))));
    }
}
