// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.protocol;

import java.util.Optional;

import io.idempotent.IdempotencyEvent.Outcome;
import io.idempotent.OnErrorStatus;
import io.idempotent.Recovery;
import io.idempotent.internal.bridge.PendingAnswer;
import io.idempotent.internal.protocol.AttemptState.Ownership;
import io.idempotent.internal.protocol.CompletionDecision.Action;
import io.idempotent.internal.protocol.CompletionDecision.CallerResult;
import io.idempotent.internal.protocol.CompletionDecision.CommitStep;
import io.idempotent.internal.protocol.CompletionDecision.ResponseStep;
import io.idempotent.internal.protocol.ResultState.StoreEntry;
import io.idempotent.internal.protocol.StoreState.Replied;
import io.idempotent.internal.protocol.StoreState.Reply;
import io.idempotent.internal.protocol.Transaction.End;
import io.idempotent.internal.protocol.TransactionState.Scope;
import io.idempotent.internal.protocol.operation.FailureType;

/**
 * Decides how an attempt ends, from its state alone. A checked exception can commit and a normal return can roll back,
 * so the decision needs both the end of the transaction and the end of the call:
 *
 * <pre>
 *   transaction            call                        action       the caller gets
 *   none                   returned                    COMPLETE     its result
 *   none                   returned, not done          RELEASE      its result
 *   none                   threw what replayOn lists   COMPLETE     its exception
 *   none                   timed out                   LET_EXPIRE   its exception
 *   none                   threw anything else         RELEASE      its exception
 *   committed              any                         CONFIRM      its result or exception
 *   rolled back, unknown   returned                    RELEASE      TransactionLostException; its result if it had committed
 *   rolled back, unknown   returned, not done          RELEASE      its result if the transaction was its own
 *   rolled back, unknown   threw what replayOn lists   COMPLETE     its exception
 *   rolled back, unknown   timed out                   RELEASE      its exception
 *   rolled back, unknown   threw anything else         RELEASE      its exception; its result if it had committed
 * </pre>
 *
 * <p>With {@code recovery = RECONCILE}, if the method has started and may have had an effect, the key is marked as in
 * doubt instead of RELEASE or LET_EXPIRE. It stays locked until the application's reconciler finds out whether the call
 * took effect. A claim commits or rolls back with its transaction. If the key came with an HTTP request, an action that
 * stores the outcome waits until the response is reported. An asynchronous method counts as a method without a
 * transaction, but its result is stored only when the transaction in which it started has committed.
 *
 * @param recordsInTransaction whether the store writes in the method's transaction, and so knows whether that committed
 * @param replaysStatuses whether {@code Idempotent.replayStatuses} can make the response to a failed call a stored result
 * @param isToken whether the key is a one-time token
 * @param onErrorStatus whether a returned error status rolls back
 */
public record CompletionPolicy(
        Recovery recovery,
        boolean recordsInTransaction,
        boolean replaysStatuses,
        boolean isToken,
        OnErrorStatus onErrorStatus) {

    CompletionDecision decide(AttemptState state) {
        Action action = chooseAction(state);
        Optional<Outcome> event =
                action == Action.FINISH ? Optional.of(chooseEvent(state, (Replied) state.store())) : Optional.empty();
        return new CompletionDecision(action, chooseCallerResult(state), event);
    }

    /**
     * Decides what becomes of the HTTP response of an attempt that does not wait for that response.
     *
     * @param isExpected whether the stored outcome has a place for the response
     */
    public static ResponseStep atResponse(AttemptState state, boolean isExpected) {
        TransactionState transaction = state.transaction();
        if (transaction instanceof TransactionState.Active) {
            return ResponseStep.REPORT_LOST;
        }
        if (state.call() instanceof CallState.Threw) {
            // An exception that replayOn lists is stored even after a rollback, in a transaction of its own.
            boolean isReplayed =
                    state.result().latest().map(StoreEntry::outcome).equals(Optional.of(Outcome.REJECTED));
            return isExpected && isReplayed ? ResponseStep.STORE : ResponseStep.IGNORE;
        }
        boolean hasEffect = transaction instanceof TransactionState.None || transaction.endedAs(End.COMMITTED);
        return hasEffect && state.call() instanceof CallState.Returned ? ResponseStep.STORE : ResponseStep.IGNORE;
    }

    // The following methods make the decisions that are needed while the method's transaction is still open.

    /**
     * Decides what to do at the commit point, which is the end of the method while its transaction is still open.
     *
     * @param exit the result or exception with which the call has reached the commit point
     * @param canCommit whether the transaction is still able to commit
     */
    CommitStep atCommitPoint(AttemptState state, CallState exit, boolean canCommit) {
        MethodState method = state.method();
        boolean isOwnResult = exit instanceof CallState.Returned && method instanceof MethodState.Returned;
        if (mustRollBack(state, exit, state.transaction().scope()) && (canCommit || isNotDone(state))) {
            return isOwnResult && losesCallersWork(state, state.transaction().scope())
                    ? CommitStep.REJECT
                    : CommitStep.ROLL_BACK;
        }
        if (!canCommit) {
            boolean claimsSuccess = isOwnResult && ((CallState.Returned) exit).status() == PendingAnswer.Kind.SUCCESS;
            return claimsSuccess ? chooseForSuccessWithoutTransaction(state) : CommitStep.NOTHING;
        }
        if (exit instanceof CallState.Threw threw) {
            // If a circuit breaker or a validation kept the method from starting, there is no effect, and the key is
            // released.
            boolean isResult = method.hasStarted() || threw.type().isReplayed();
            boolean asksForRetry =
                    (threw.status() == PendingAnswer.Kind.NOT_DONE || threw.status() == PendingAnswer.Kind.UNAVAILABLE)
                            && meaning(threw.status(), state) == Meaning.NOT_DONE;
            return isResult && !asksForRetry ? CommitStep.WRITE_FAILURE : CommitStep.WRITE_RELEASE;
        }
        if (!isOwnResult) {
            // A fallback returned a result in the method's place. If the method had started, roll back, so that
            // whatever it wrote before it failed is not committed.
            return method.hasStarted() ? CommitStep.ROLL_BACK : CommitStep.WRITE_RELEASE;
        }
        return switch (meaning(((CallState.Returned) exit).status(), state)) {
            case DONE -> CommitStep.WRITE_RESULT;
            case NOT_DONE -> CommitStep.WRITE_RELEASE;
            case UNKNOWN -> CommitStep.NOTHING;
        };
    }

    /**
     * If the transaction can only roll back, the container would still return the method's result, so an exception
     * replaces that result. If the method has committed the transaction itself, its result is true. But a crash could
     * have separated its writes from the record, which only {@code RETRY} accepts.
     */
    private CommitStep chooseForSuccessWithoutTransaction(AttemptState state) {
        boolean isAccepted = recovery == Recovery.RETRY && state.transaction().endedAs(End.COMMITTED);
        return isAccepted ? CommitStep.STORE_APART : CommitStep.REJECT;
    }

    /**
     * Returns whether the library must roll back a transaction that the container would commit, for example after
     * {@code markNotDone()}. After an exception, the library rolls back only a transaction that began for this call,
     * and never one that may belong to the caller.
     */
    private boolean mustRollBack(AttemptState state, CallState exit, Scope scope) {
        return isNotDone(state)
                || rollsBackForStatus(state, exit)
                || (scope == Scope.OWN && exit instanceof CallState.Threw threw && threw.rollsBack());
    }

    /**
     * Returns whether the library must roll back the transaction in which an asynchronous method started. This is also
     * the case if the method's {@code CompletionStage} fails with an unchecked exception, because most containers do
     * not notice that failure and would commit.
     */
    public boolean mustRollBackStart(AttemptState state, CallState exit, Scope scope) {
        return mustRollBack(state, exit, scope)
                || (scope == Scope.OWN
                        && exit instanceof CallState.Threw threw
                        && threw.type() == FailureType.UNCHECKED
                        && !isRedirect(state, threw));
    }

    /** Returns whether the status that the call has returned, and not {@code markNotDone()}, requires a rollback. */
    public boolean rollsBackForStatus(AttemptState state, CallState exit) {
        return !isNotDone(state)
                && exit instanceof CallState.Returned returned
                && state.method().hasStarted()
                && rollsBack(returned.status());
    }

    private boolean rollsBack(PendingAnswer.Kind status) {
        return onErrorStatus == OnErrorStatus.ROLL_BACK && !reconciles() && asksForRetry(status);
    }

    static boolean asksForRetry(PendingAnswer.Kind status) {
        return status == PendingAnswer.Kind.NOT_DONE
                || status == PendingAnswer.Kind.UNAVAILABLE
                || status == PendingAnswer.Kind.ERROR;
    }

    /**
     * Returns whether rolling back a transaction that is shared with the caller would undo the caller's work unnoticed,
     * because the caller gets a result and no exception. This does not apply to an error status that is sent to an HTTP
     * client, because the client sees the failure in that status.
     */
    public static boolean losesCallersWork(AttemptState state, Scope scope) {
        return scope == Scope.SHARED && (isNotDone(state) || state.response() instanceof ResponseState.NoRequest);
    }

    /**
     * Returns whether the call has returned an error status for which the library rolls back the caller's transaction.
     */
    boolean hasRolledBackCaller(AttemptState state) {
        boolean isLost = state.transaction() instanceof TransactionState.Active
                || state.methodsTransaction().seemsLost();
        return hasReturnedInSharedTransaction(state) && rollsBack(status(state)) && isLost;
    }

    /** Returns whether the call has returned a success, and the caller's transaction has then rolled back. */
    static boolean isUndoneByCaller(AttemptState state) {
        return hasReturnedInSharedTransaction(state)
                && status(state) == PendingAnswer.Kind.SUCCESS
                && state.methodsTransaction().endedAs(End.ROLLED_BACK);
    }

    private static boolean hasReturnedInSharedTransaction(AttemptState state) {
        return state.call() instanceof CallState.Returned
                && state.method() instanceof MethodState.Returned
                && state.methodsTransaction().scope() == Scope.SHARED;
    }

    // The following methods choose the next action.

    private Action chooseAction(AttemptState state) {
        return switch (state.store()) {
            case StoreState.Open _ -> chooseFirstAction(state);
            case StoreState.Busy _ -> Action.WAIT;
            case Replied replied -> chooseNextAction(state, replied);
            case StoreState.Finished(Replied last) -> {
                boolean needsResponse = state.response() instanceof ResponseState.Late
                        && isStoring(last.action())
                        && last.reply() == Reply.APPLIED;
                yield needsResponse ? Action.AMEND : Action.WAIT;
            }
        };
    }

    private Action chooseFirstAction(AttemptState state) {
        TransactionState transaction = state.transaction();
        if (state.response() instanceof ResponseState.Bypassed bypassed) {
            return chooseWithoutInterceptor(state, bypassed);
        }
        // Wait until both the call and its transaction have ended. A transaction timeout alone does not end the
        // attempt, because the method may still be running.
        if (state.call() instanceof CallState.InProgress || transaction instanceof TransactionState.Active) {
            return Action.WAIT;
        }
        if (state.key() == Ownership.CLAIMED) {
            return transaction.endedAs(End.COMMITTED) ? Action.CONFIRM_CLAIM : Action.DISCARD_CLAIM;
        }
        return transaction.endedAs(End.COMMITTED)
                ? deferUntilResponse(state, chooseAfterCommit(state))
                : chooseWithoutCommit(state);
    }

    private Action chooseAfterCommit(AttemptState state) {
        Optional<StoreEntry> entry = state.result().latest();
        if (entry.isEmpty() || state.result() instanceof ResultState.Serialized) {
            // The transaction committed, but no outcome was written to the record. That has one of two causes. Either
            // the returned HTTP status does not show whether the call took effect, so nothing could be recorded. Or the
            // method committed the transaction itself, before the library could write the result; the call is then
            // done.
            boolean isUndecided = meaning(status(state), state) == Meaning.UNKNOWN;
            return isUndecided ? release(state) : Action.COMPLETE;
        }
        // Release a one-time token if the method threw, its transaction committed anyway, and the exception was mapped
        // to a 4xx response. The user can then correct the form and send it again with the same token.
        boolean returnsToken = isToken
                && !reconciles()
                && entry.get().outcome() == Outcome.FAILED_BUT_COMMITTED
                && state.response().response().is(PendingAnswer.Kind.NOT_DONE);
        return returnsToken ? Action.REVOKE : Action.CONFIRM;
    }

    /** Chooses the action if there was no transaction, or the transaction is not known to have committed. */
    private Action chooseWithoutCommit(AttemptState state) {
        boolean isAbandoned = state.transaction() instanceof TransactionState.None && isAbandoned(state);
        if (state.result() instanceof ResultState.Unstorable) {
            return isAbandoned ? abandon(state) : release(state);
        }
        if (hasResultToStore(state)) {
            if (!(state.result() instanceof ResultState.Serialized)) {
                return Action.SERIALIZE;
            }
            boolean canBeUndone = state.start() instanceof TransactionState.Active && !isReplayed(state.call());
            return canBeUndone ? Action.WAIT : deferUntilResponse(state, Action.COMPLETE);
        }
        if (isAbandoned) {
            return deferUntilResponse(state, abandon(state));
        }
        if (state.transaction().endedAs(End.UNKNOWN)) {
            return recordsInTransaction || isInDoubt(state) ? release(state) : Action.LET_EXPIRE;
        }
        if (replaysStatuses && !state.result().reachedCommit() && !isNotDone(state)) {
            return deferUntilResponse(
                    state,
                    state.response().response().is(PendingAnswer.Kind.LISTED) ? Action.COMPLETE : release(state));
        }
        return release(state);
    }

    private boolean hasResultToStore(AttemptState state) {
        boolean hasEffect = state.transaction() instanceof TransactionState.None
                && !state.start().seemsLost();
        if (isNotDone(state) || state.result().reachedCommit()) {
            return false;
        }
        if (state.call() instanceof CallState.Threw threw) {
            // An exception that carries an HTTP redirect counts as a success. After a rollback it is not stored,
            // because a replayed redirect would confirm work that has been undone.
            return isReplayed(threw) || (hasEffect && isRedirect(state, threw));
        }
        return hasEffect
                && state.call() instanceof CallState.Returned returned
                && state.method() instanceof MethodState.Returned
                && meaning(returned.status(), state) == Meaning.DONE;
    }

    private static boolean isReplayed(CallState exit) {
        return exit instanceof CallState.Threw threw && threw.type() == FailureType.REPLAYED;
    }

    private static boolean isRedirect(AttemptState state, CallState.Threw threw) {
        return state.response().isOfOwnRequest() && threw.status() == PendingAnswer.Kind.SUCCESS;
    }

    /**
     * Returns whether the call has ended without a reliable outcome. Either its work may still be running, for example
     * after a timeout, or the method may have had its effect but its result is lost.
     */
    private static boolean isAbandoned(AttemptState state) {
        MethodState method = state.method();
        return method.mayStillRun()
                || state.start().endedAs(End.UNKNOWN)
                || (method.runs().anyReturned() && !(method instanceof MethodState.Returned))
                || state.call() instanceof CallState.Detached
                || (state.call() instanceof CallState.Threw threw && threw.timedOut());
    }

    /**
     * Chooses the action for an HTTP request that ended without passing the library's interceptor, because the resource
     * method did not run or has no interceptors. Only the response's status then shows what happened.
     */
    private Action chooseWithoutInterceptor(AttemptState state, ResponseState.Bypassed bypassed) {
        Optional<PendingAnswer.Kind> status = bypassed.response().status();
        if (bypassed.mode() != RequestMode.ALONE) {
            // The method should have been intercepted, but was not. It may have run anyway, because an object that CDI
            // did not create has no interceptors. So a success status is taken to mean that the method had its effect.
            boolean isResult = bypassed.response().is(PendingAnswer.Kind.SUCCESS)
                    || bypassed.response().is(PendingAnswer.Kind.LISTED);
            return isResult ? Action.COMPLETE : Action.RELEASE;
        }
        if (status.isEmpty()) {
            return abandon(state);
        }
        return meaning(status.get(), state) == Meaning.DONE ? Action.COMPLETE : release(state);
    }

    private static Action deferUntilResponse(AttemptState state, Action action) {
        return state.response() instanceof ResponseState.Awaited ? Action.WAIT : action;
    }

    private Action release(AttemptState state) {
        return isInDoubt(state) ? Action.DOUBT : Action.RELEASE;
    }

    private Action abandon(AttemptState state) {
        if (!state.method().hasStarted()) {
            return Action.RELEASE;
        }
        return isInDoubt(state) ? Action.DOUBT_AFTER_LEASE : Action.LET_EXPIRE;
    }

    private static Action chooseNextAction(AttemptState state, Replied replied) {
        return switch (replied.action()) {
            case RELEASE, DOUBT, DOUBT_AFTER_LEASE -> {
                if (replied.reply() != Reply.ALREADY_COMPLETED) {
                    yield Action.FINISH;
                }
                yield state.result().latest().isPresent() ? Action.CONFIRM : Action.COMPLETE;
            }
            case REVOKE -> replied.reply() == Reply.APPLIED ? Action.FINISH : Action.CONFIRM;
            default -> Action.FINISH;
        };
    }

    // The following methods choose what the caller gets.

    private static CallerResult chooseCallerResult(AttemptState state) {
        Optional<Replied> last = lastReply(state.store());
        if (last.equals(Optional.of(new Replied(Action.COMPLETE, Reply.NOT_OWNER)))) {
            return CallerResult.LEASE_LOST;
        }
        if (state.result() instanceof ResultState.Unstorable) {
            return CallerResult.UNSTORABLE;
        }
        boolean seemsLost = state.transaction().seemsLost();
        boolean isRecovered = seemsLost
                && state.result() instanceof ResultState.Accepted
                && last.filter(replied -> isStoring(replied.action())).isPresent();
        if (state.call() instanceof CallState.Threw) {
            if (isRecovered) {
                return CallerResult.RECOVERED;
            }
            return state.result() instanceof ResultState.Vetoed ? CallerResult.VETO : CallerResult.UNCHANGED;
        }
        if (state.call() instanceof CallState.Returned returned && state.method() instanceof MethodState.Returned) {
            boolean isLost = isNotDone(state)
                    ? state.transaction().scope() == Scope.SHARED
                    : (seemsLost || state.start().seemsLost())
                            && !isRecovered
                            && returned.status() == PendingAnswer.Kind.SUCCESS;
            return isLost ? CallerResult.TRANSACTION_LOST : CallerResult.UNCHANGED;
        }
        return CallerResult.UNCHANGED;
    }

    private static Optional<Replied> lastReply(StoreState store) {
        return switch (store) {
            case StoreState.Finished finished -> Optional.of(finished.last());
            case Replied replied -> Optional.of(replied);
            case StoreState.Open _, StoreState.Busy _ -> Optional.empty();
        };
    }

    private static boolean isStoring(Action action) {
        return action == Action.COMPLETE || action == Action.CONFIRM;
    }

    // The following methods choose the outcome that the attempt's IdempotencyEvent reports.

    private static Outcome chooseEvent(AttemptState state, Replied last) {
        return switch (last.action()) {
            case CONFIRM, CONFIRM_CLAIM ->
                state.method().hasStarted()
                        ? outcomeOfEntry(state, state.result().latest())
                        : Outcome.FREED;
            case COMPLETE -> {
                boolean isSerialized = state.result() instanceof ResultState.Serialized;
                Optional<StoreEntry> entry = isSerialized ? state.result().latest() : Optional.empty();
                yield ifApplied(last.reply(), outcomeOfEntry(state, entry));
            }
            case RELEASE, REVOKE -> ifApplied(last.reply(), Outcome.FREED);
            case DOUBT, DOUBT_AFTER_LEASE -> ifApplied(last.reply(), Outcome.IN_DOUBT);
            case DISCARD_CLAIM -> state.transaction().endedAs(End.ROLLED_BACK) ? Outcome.FREED : Outcome.UNKNOWN;
            default -> Outcome.UNKNOWN;
        };
    }

    /**
     * Returns the outcome that the {@code IdempotencyEvent} reports for a call whose record was stored. If the method
     * threw an exception that {@code replayOn} lists, and the resulting HTTP response was stored instead of the
     * exception, the outcome is {@code EXECUTED}. If the transaction committed in spite of any other exception, the
     * outcome remains a failure.
     */
    private static Outcome outcomeOfEntry(AttemptState state, Optional<StoreEntry> entry) {
        Outcome outcome = entry.map(StoreEntry::outcome).orElse(Outcome.EXECUTED);
        boolean isReplaced = state.response().response().content().isPresent()
                && (outcome == Outcome.REJECTED || state.result() instanceof ResultState.Serialized);
        return isReplaced ? Outcome.EXECUTED : outcome;
    }

    private static Outcome ifApplied(Reply reply, Outcome applied) {
        return switch (reply) {
            case APPLIED -> applied;
            case NOT_OWNER -> Outcome.LEASE_LOST;
            case ALREADY_COMPLETED, UNAVAILABLE -> Outcome.UNKNOWN;
        };
    }

    // The following members derive from the state whether the method has had its effect.

    /** Describes what the HTTP status of a call shows: that the call took effect, that it did not, or neither. */
    private enum Meaning {
        DONE,
        NOT_DONE,
        UNKNOWN
    }

    /**
     * Returns whether a call that ended with this kind of HTTP status counts as done. A call can take effect in spite
     * of a server error. For such a status, the result therefore depends on the operation's {@code recovery} attribute,
     * and on whether the method had a transaction.
     */
    private Meaning meaning(PendingAnswer.Kind status, AttemptState state) {
        return switch (status) {
            case SUCCESS, REFUSAL, LISTED -> Meaning.DONE;
            // An interceptor may have run the method several times. The status describes only the last run, and earlier
            // runs may have had side effects.
            case NOT_DONE -> reconciles() && state.method().runs().count() > 1 ? Meaning.UNKNOWN : Meaning.NOT_DONE;
            case UNAVAILABLE -> reconciles() ? Meaning.UNKNOWN : Meaning.NOT_DONE;
            case ERROR -> {
                if (reconciles()) {
                    yield Meaning.UNKNOWN;
                }
                boolean isRetried = recovery == Recovery.RETRY && state.transaction() instanceof TransactionState.None;
                yield isRetried ? Meaning.NOT_DONE : Meaning.DONE;
            }
        };
    }

    /** Returns whether a call that has returned counts as done, so that a retry would not run the method again. */
    boolean isDone(AttemptState state) {
        boolean isRolledBack = state.transaction().seemsLost()
                || state.start().seemsLost()
                || (state.transaction() instanceof TransactionState.Active && rollsBack(status(state)));
        return state.method() instanceof MethodState.Returned
                && !isNotDone(state)
                && meaning(status(state), state) == Meaning.DONE
                && (status(state) == PendingAnswer.Kind.SUCCESS || !isRolledBack);
    }

    static PendingAnswer.Kind status(AttemptState state) {
        return state.response() instanceof ResponseState.Bypassed bypassed
                ? bypassed.response().status().orElse(PendingAnswer.Kind.SUCCESS)
                : state.method().runs().status();
    }

    /**
     * Returns whether the method may have had effects that no rollback undoes, so that the application's
     * {@code Reconciler} must find out whether the call took effect.
     */
    public boolean isInDoubt(AttemptState state) {
        return reconciles()
                && state.method().hasStarted()
                && (isNotDone(state) || meaning(status(state), state) != Meaning.NOT_DONE);
    }

    private static boolean isNotDone(AttemptState state) {
        return state.method().runs().isNotDone();
    }

    private boolean reconciles() {
        return recovery == Recovery.RECONCILE;
    }
}
