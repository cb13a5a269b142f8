// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.protocol;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

import io.idempotent.IdempotencyEvent.Outcome;
import io.idempotent.WhenSucceeded;
import io.idempotent.internal.bridge.PendingAnswer;
import io.idempotent.internal.protocol.CompletionDecision.Action;
import io.idempotent.internal.protocol.ResultState.StoreEntry;
import io.idempotent.internal.protocol.Transaction.End;
import io.idempotent.internal.protocol.TransactionState.Scope;
import io.idempotent.internal.protocol.operation.Call;
import io.idempotent.internal.protocol.store.CustomStore;
import io.idempotent.internal.protocol.store.TransactionGuard;
import io.idempotent.internal.support.settings.Message;
import io.idempotent.internal.value.outcome.OutcomeWithResponse;
import io.idempotent.spi.Bytes;
import io.idempotent.spi.Completion;
import io.idempotent.spi.Doubt;
import io.idempotent.spi.Hold;
import io.idempotent.spi.IdempotencyStore;
import io.idempotent.spi.Transition;

/**
 * Ends every attempt: it stores the outcome, releases the key, or does whatever else {@code CompletionPolicy} decides.
 * Each reply of the store updates the attempt's state, from which the policy decides the next action.
 */
public final class OutcomeRecorder {
    private static final String UNRECORDED =
            "the outcome of a call was not recorded; its key stays locked until the lease expires."
                    + " If the call had effects outside a transaction, check whether a retry repeated them. If this"
                    + " recurs during shutdowns, raise idempotent.shutdown-timeout.";

    private final Renewals renewals;
    private final PendingEnds ends;
    private final EventPublisher events;
    private final UnreleasedKeys unreleased;
    private final RunningCalls running;
    private final ResponseRenewals responses;

    public OutcomeRecorder(
            Renewals renewals,
            Executor background,
            EventPublisher events,
            UnreleasedKeys unreleased,
            RunningCalls running) {
        this.renewals = renewals;
        this.ends = new PendingEnds(background);
        this.events = events;
        this.unreleased = unreleased;
        this.running = running;
        this.responses = new ResponseRenewals(background, renewals.ticker());
        renewals.afterEachRound(responses::renewWhatIsDue);
    }

    /**
     * Updates the attempt's state with an event that may end the attempt, such as the return of the call. Then carries
     * out the actions that {@code CompletionPolicy} decides on.
     *
     * @return the last decision
     */
    public CompletionDecision report(Attempt attempt, UnaryOperator<AttemptState> event) {
        return carryOut(attempt, attempt.decide(event));
    }

    /**
     * Reports to the attempt that its HTTP request has ended, with or without a response. Then carries out the actions
     * that {@code CompletionPolicy} decides on.
     */
    public CompletionDecision responded(Attempt attempt, ResponseState.Response response) {
        UnaryOperator<AttemptState> event = state -> state.responded(response);
        // The request scope has ended without a response, but an asynchronous method can still produce one later. So
        // report the event, but let duplicates keep waiting for the response.
        if (response.status().isEmpty() && attempt.state().response() instanceof ResponseState.Deferred) {
            return report(attempt, event);
        }
        return attempt.awaitedResponse().end(() -> report(attempt, event));
    }

    /** Returns whether this node is still trying to store the HTTP response for this call's key. */
    public boolean awaitsResponse(Call call) {
        return responses.awaits(call.digest());
    }

    /** Notes that the method runs in this transaction, and registers a callback that reports the transaction's end. */
    void follow(Attempt attempt, Transaction transaction, Scope scope) {
        attempt.report(state -> state.runsIn(transaction, scope));
        // Register for the end of the transaction first, so that the attempt still ends if one of the following
        // statements throws.
        transaction.onEnd(end -> recordTransactionEnd(attempt, transaction, end));
        transaction.put(attempt.call().digest(), attempt);
        if (attempt.state().key() == AttemptState.Ownership.CLAIMED
                && attempt.call().definition().whenSucceeded() != WhenSucceeded.RUN_AGAIN) {
            GuardedTransaction.of(transaction, attempt.call())
                    .ifPresent(guarded -> guarded.claimed(attempt, ends, unreleased));
        }
    }

    /**
     * Notes that an asynchronous method starts in this transaction, and registers a callback for the transaction's end.
     */
    public void followStart(Attempt attempt, Transaction transaction) {
        attempt.report(state -> state.startsIn(transaction, state.scopeOf(transaction)));
        transaction.onEnd(end -> {
            recordTransactionEnd(attempt, transaction, end);
            EndingWarnings.log(attempt);
        });
        transaction.put(attempt.call().digest(), attempt);
    }

    /** Releases the reserved key of an attempt whose call is rejected after all, before its method has run. */
    public void withdraw(Attempt attempt) {
        renewals.remove(attempt);
        unreleased.replied(
                attempt, Action.RELEASE, afterRelease(attempt, attempt.store().release(attempt.hold())));
    }

    private static Transition afterRelease(Attempt attempt, Transition reply) {
        return attempt.afterRelease().map(write -> write.apply(reply)).orElse(reply);
    }

    /**
     * Waits briefly if a background thread is still recording the end of an earlier attempt with this call's key.
     * Otherwise an immediate retry would be rejected as in progress.
     */
    public void awaitEnd(Call call) {
        ends.await(call.digest());
    }

    /**
     * Reports to the attempt that its transaction has ended. The transaction manager calls this method, on any thread.
     * If the attempt ends here, the idempotent call has already returned, so a failure can only be logged.
     */
    private void recordTransactionEnd(Attempt attempt, Transaction transaction, End end) {
        if (end == End.COMMITTED
                && attempt.commitCheck()
                        .filter(check -> check.holdsBack(attempt))
                        .isPresent()) {
            attempt.report(state -> state.transactionEnded(transaction, end));
            releaseEarly(attempt);
            return;
        }
        CompletionDecision decision = attempt.decide(state -> state.transactionEnded(transaction, end));
        if (decision.action() == Action.WAIT) {
            releaseEarly(attempt);
        }
        Runnable rest = () -> {
            try {
                if (carryOut(attempt, decision).caller() == CompletionDecision.CallerResult.LEASE_LOST
                        && decision.action() == Action.COMPLETE) {
                    warnUnlessStored(attempt, Transition.NOT_OWNER);
                }
            } catch (RuntimeException | Error unrecorded) {
                attempt.warnings().each(Message.OUTCOME_NOT_RECORDED, UNRECORDED, unrecorded);
            }
        };
        boolean needsDatabase = switch (decision.action()) {
            case WAIT, CONFIRM_CLAIM, DISCARD_CLAIM -> false;
            case CONFIRM -> confirmationWrites(attempt);
            default -> true;
        };
        if (!needsDatabase || !attempt.steps().needsTransactions()) {
            rest.run();
            return;
        }
        renewals.remove(attempt);
        try {
            ends.execute(List.of(attempt.call().digest()), rest);
        } catch (RejectedExecutionException stopping) {
            attempt.warnings().each(Message.OUTCOME_NOT_RECORDED, UNRECORDED, stopping);
        }
    }

    /**
     * Releases a lock whose transaction has ended before its call. A transaction that another thread ends has timed out,
     * and an interceptor inside it may still run the method again.
     */
    private void releaseEarly(Attempt attempt) {
        Action action = attempt.chooseEarlyRelease().orElse(null);
        if (action == null || !running.isOfThisThread(attempt)) {
            return;
        }
        boolean needsDatabase = action == Action.RELEASE && attempt.steps().needsTransactions();
        boolean mayRouteByThread =
                attempt.store() instanceof CustomStore || TransactionGuard.routesByThread(attempt.store());
        if (needsDatabase && mayRouteByThread) {
            // A background thread could reach another tenant's database.
            return;
        }
        EarlyRelease release = new EarlyRelease(action, () -> {
            Transition reply = send(attempt, action);
            running.passKeyOn(attempt);
            return reply;
        });
        attempt.releaseLockBy(release);
        renewals.remove(attempt);
        if (!needsDatabase) {
            release.run();
            return;
        }
        try {
            ends.execute(List.of(attempt.call().digest()), release::run);
        } catch (RejectedExecutionException stopping) {
            // The call's own thread sends the release when the call has ended.
        }
    }

    /** Returns whether confirming the attempt has something to add to its committed record. */
    private boolean confirmationWrites(Attempt attempt) {
        boolean hasResponse = attempt.state().response().response().content().isPresent();
        if (hasResponse
                || (releases(attempt, Action.CONFIRM) && attempt.afterRelease().isPresent())) {
            return true;
        }
        return attempt.completion()
                .filter(written -> !withoutResponse(attempt, written).equals(written))
                .isPresent();
    }

    private CompletionDecision carryOut(Attempt attempt, CompletionDecision first) {
        CompletionDecision decision = first;
        while (true) {
            Action action = decision.action();
            switch (action) {
                case WAIT -> {
                    responses.follow(attempt);
                    return decision;
                }
                case FINISH -> {
                    responses.follow(attempt);
                    finish(attempt, decision.event().orElseThrow());
                    attempt.awaitedResponse().attemptFinished();
                    return decision;
                }
                case AMEND -> {
                    amend(attempt);
                    return decision;
                }
                case SERIALIZE -> decision = serialize(attempt);
                default -> {
                    renewals.remove(attempt);
                    Transition sent = attempt.lockRelease()
                            .filter(release -> release.covers(action))
                            .flatMap(EarlyRelease::awaitReply)
                            .orElseGet(() -> runUninterrupted(() -> send(attempt, action)));
                    unreleased.replied(attempt, action, releases(attempt, action) ? afterRelease(attempt, sent) : sent);
                    StoreState.Reply reply = StoreState.Reply.of(sent);
                    decision = attempt.decide(state -> state.replied(action, reply));
                }
            }
        }
    }

    private CompletionDecision serialize(Attempt attempt) {
        ResultState serialized;
        try {
            serialized = OutcomeSerializer.serialized(attempt, attempt.state().call());
        } catch (Error fatal) {
            renewals.remove(attempt);
            throw fatal;
        }
        return attempt.decide(state -> state.serialized(serialized));
    }

    /**
     * Returns whether the action leaves the key released. That includes {@code CONFIRM} if the method's transaction
     * committed a record that marks the key as released, for example after an error status.
     */
    private static boolean releases(Attempt attempt, Action action) {
        return action == Action.RELEASE
                || action == Action.REVOKE
                || (action == Action.CONFIRM
                        && attempt.completion().filter(Completion.FREE::equals).isPresent());
    }

    /**
     * Runs a step on the store while the thread's interrupt flag is cleared, and restores the flag
     * afterwards. A server that stops interrupts its workers, and a connection pool would give such a thread no
     * connection.
     */
    static Transition runUninterrupted(Supplier<Transition> step) {
        boolean wasInterrupted = Thread.interrupted();
        try {
            return step.get();
        } finally {
            if (wasInterrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private static Transition send(Attempt attempt, Action action) {
        IdempotencyStore store = attempt.store();
        Hold hold = attempt.hold();
        return switch (action) {
            case COMPLETE -> complete(attempt);
            case CONFIRM -> {
                attempt.call().operation().asyncCommit().methodCommitted();
                Completion written = attempt.completion().orElseThrow();
                // If the commit reported a failure but succeeded, the HTTP response shows the container's error. Do not
                // store that response for duplicates.
                Completion latest =
                        attempt.state().transaction().seemsLost() ? written : withResponse(attempt, written);
                yield warnUnlessStored(attempt, attempt.steps().confirm(attempt, written, latest));
            }
            case CONFIRM_CLAIM -> {
                attempt.committed(attempt.completion().orElseGet(attempt.call()::successWithoutStoredResult));
                yield Transition.APPLIED;
            }
            case DISCARD_CLAIM -> {
                store.rolledBack(hold);
                yield Transition.APPLIED;
            }
            case RELEASE -> warnIfUnavailable(attempt, store.release(hold), "released; it is released");
            case REVOKE -> store.revoke(hold);
            case DOUBT -> markInDoubt(attempt, Doubt.FAILED, Duration.ZERO);
            case DOUBT_AFTER_LEASE ->
                markInDoubt(
                        attempt, Doubt.ABANDONED, attempt.call().definition().lease());
            case LET_EXPIRE -> letExpire(attempt);
            case WAIT, SERIALIZE, FINISH, AMEND -> throw new IllegalArgumentException(action + " has no reply");
        };
    }

    private static Transition complete(Attempt attempt) {
        AttemptState state = attempt.state();
        Completion completion = withResponse(
                attempt,
                state.result() instanceof ResultState.Serialized serialized
                        ? serialized.entry().completion()
                        : attempt.call().successWithoutStoredResult());
        Transition reply = attempt.steps().complete(attempt, completion);
        // Notify the cache in front of the database only after the database has stored the success. A cache retains the
        // first outcome that it gets. So if the HTTP response of an asynchronous method has yet to be added to the
        // outcome, do not notify the cache now.
        boolean awaitsResponse = state.response() instanceof ResponseState.Deferred
                && attempt.outcomes().awaitsResponse(completion);
        if (reply == Transition.APPLIED && !awaitsResponse) {
            attempt.committed(completion);
        }
        return reply == Transition.NOT_OWNER ? reply : warnUnlessStored(attempt, reply);
    }

    private static void amend(Attempt attempt) {
        Completion stored = attempt.completion().orElseGet(attempt.call()::successWithoutStoredResult);
        Completion latest = withResponse(attempt, stored);
        if (attempt.outcomes().awaitsResponse(stored)) {
            attempt.committed(latest);
        }
        if (!latest.equals(stored)) {
            attempt.awaitedResponse().store(latest.outcome().orElseThrow());
        }
    }

    /**
     * Returns the outcome to store, updated with the request's HTTP response, so that duplicates get the response as it
     * was sent.
     */
    private static Completion withResponse(Attempt attempt, Completion completion) {
        if (attempt.call().definition().whenSucceeded() == WhenSucceeded.REJECT) {
            // With whenSucceeded = REJECT, duplicates are rejected, so no HTTP response is stored. But if the response
            // was an error, the record must say so. Otherwise duplicates would be told that the call has succeeded.
            boolean isUnrecordedError = attempt.completion().isEmpty() && hasErrorResponse(attempt);
            return isUnrecordedError ? attempt.call().rejected() : completion;
        }
        if (completion.outcome().isEmpty()) {
            return completion;
        }
        Optional<Bytes> content = attempt.state().response().response().content();
        return content.isPresent()
                ? withContent(attempt, completion, content.get())
                : withoutResponse(attempt, completion);
    }

    private static boolean hasErrorResponse(Attempt attempt) {
        Optional<PendingAnswer.Kind> status =
                attempt.state().response().response().status();
        return status.isPresent() && status.get() != PendingAnswer.Kind.SUCCESS;
    }

    /**
     * Returns the outcome to store, with the HTTP response that was sent. An exception that {@code replayOn} lists is
     * stored beside the response, so that it can be mapped to a new response for a duplicate from another caller.
     */
    private static Completion withContent(Attempt attempt, Completion completion, Bytes content) {
        boolean isExact =
                completion.outcome().filter(OutcomeWithResponse::isExact).isPresent();
        if (isExact) {
            return amendCompletion(
                    attempt, completion, plain -> attempt.outcomes().sent(plain, content));
        }
        return attempt.call().answered(content);
    }

    /**
     * If the request has ended and no HTTP response will be stored, returns an outcome that says so. Duplicates then
     * stop waiting for that response. Otherwise returns the argument unchanged.
     */
    private static Completion withoutResponse(Attempt attempt, Completion completion) {
        Bytes outcome =
                completion.outcome().filter(OutcomeWithResponse::isStoredIn).orElse(null);
        if (outcome == null) {
            return completion;
        }
        boolean isWaitOver = attempt.state().response() instanceof ResponseState.Sent
                || (OutcomeWithResponse.isExact(outcome)
                        && attempt.awaitedResponse().hasEnded());
        return isWaitOver ? amendCompletion(attempt, completion, OutcomeWithResponse::unsent) : completion;
    }

    private static Completion amendCompletion(Attempt attempt, Completion completion, UnaryOperator<Bytes> change) {
        Bytes outcome = attempt.call().amended(completion.outcome().orElseThrow(), change);
        return Completion.keep(outcome, completion.retention(), completion.failure());
    }

    private static Transition markInDoubt(Attempt attempt, Doubt reason, Duration askAfter) {
        return warnIfUnavailable(
                attempt, attempt.store().doubt(attempt.hold(), reason, askAfter), "put in doubt; it is in doubt");
    }

    private static Transition letExpire(Attempt attempt) {
        if (attempt.state().transaction().endedAs(End.UNKNOWN)) {
            attempt.warnings()
                    .each(
                            Message.TRANSACTION_OUTCOME_UNKNOWN,
                            "it is not known how the transaction of a call ended; its key is released when the lease expires."
                                    + " If the record is not in the database that the method writes to, check whether a"
                                    + " retry repeated the writes.");
        }
        return Transition.APPLIED;
    }

    private void finish(Attempt attempt, Outcome outcome) {
        AttemptState state = attempt.state();
        Optional<StoreEntry> failure =
                outcome == Outcome.FAILED_BUT_COMMITTED ? state.result().latest() : Optional.empty();
        Optional<String> committedType =
                failure.flatMap(entry -> entry.completion().failure());
        if (failure.filter(StoreEntry::isUndeclared).isPresent()
                && state.transaction().endedAs(End.COMMITTED)) {
            warnOfCommittedException(attempt, committedType.orElseThrow());
        }
        Optional<String> thrownType = state.call() instanceof CallState.Threw threw && outcome != Outcome.EXECUTED
                ? Optional.of(threw.failure().getClass().getName())
                : Optional.empty();
        EndingWarnings.log(attempt);
        attempt.finished(outcome);
        events.ended(attempt, outcome, committedType.or(() -> thrownType));
        running.remove(attempt);
    }

    private static void warnOfCommittedException(Attempt attempt, String type) {
        String text = "the method threw " + type + ", and its transaction committed what the method had written. To"
                + " roll back, use @Transactional(rollbackOn = Exception.class) outside an EJB, or the builder's"
                + " rollbackOn. If the commit is intended, list the exception in replayOn or dontRollbackOn";
        attempt.warnings().each(Message.FAILURE_WOULD_COMMIT, text);
    }

    private static Transition warnIfUnavailable(Attempt attempt, Transition reply, String consequence) {
        reply.cause()
                .ifPresent(cause -> attempt.warnings()
                        .each(
                                Message.RELEASE_FAILED,
                                "the key of a failed call could not be " + consequence
                                        + " when the store is back, or the lease expires."));
        return reply;
    }

    /**
     * Logs a warning if the store did not record a success, and returns the reply. The warning names only the class of
     * the cause, because a store's message may identify the record.
     */
    private static Transition warnUnlessStored(Attempt attempt, Transition reply) {
        if (reply != Transition.APPLIED) {
            String cause =
                    reply.cause().map(why -> ", " + why.getClass().getName()).orElse("");
            String consequence = attempt.policy().isInDoubt(attempt.state())
                    ? "it is in doubt when the lease expires."
                    : "a duplicate that arrives after the lease expires can run again.";
            String text = "a call succeeded, but the store did not record it (" + reply + cause + "); " + consequence
                    + " Restore the store, and check whether a retry repeated the effect.";
            attempt.warnings().each(Message.SUCCESS_NOT_RECORDED, text);
        }
        return reply;
    }
}
