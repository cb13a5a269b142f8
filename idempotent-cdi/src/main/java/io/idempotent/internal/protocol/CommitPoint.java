// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.protocol;

import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Supplier;

import io.idempotent.IdempotencyException;
import io.idempotent.Refusal;
import io.idempotent.StoreUnavailableException;
import io.idempotent.TransactionLostException;
import io.idempotent.internal.bridge.PendingAnswer;
import io.idempotent.internal.protocol.AttemptState.Ownership;
import io.idempotent.internal.protocol.CompletionDecision.CommitStep;
import io.idempotent.internal.protocol.ResultState.StoreEntry;
import io.idempotent.internal.protocol.Transaction.End;
import io.idempotent.internal.protocol.TransactionState.Scope;
import io.idempotent.internal.protocol.store.MisconfiguredStoreException;
import io.idempotent.internal.support.settings.Message;
import io.idempotent.spi.Bytes;
import io.idempotent.spi.Completion;
import io.idempotent.spi.Transition;
import org.jspecify.annotations.Nullable;

/**
 * Records the call as done in the last statement of the method's transaction, so that the method's writes and the
 * record become visible together or not at all. This moment is called the commit point, and
 * {@code CompletionPolicy.atCommitPoint} chooses what happens there.
 *
 * <p>If the record cannot be written, the transaction is marked for rollback <em>and</em> an exception is thrown. With
 * the mark alone, the caller would get a normal result although the writes are lost.
 */
public final class CommitPoint {
    private static final String EARLY_COMMIT =
            "the method, or an interceptor inside the library's, committed the transaction before the result was recorded."
                    + " Either the operation lacks recovery = RETRY, or the method has left a second transaction open."
                    + " The committed writes stay, and a duplicate does not run, but it gets no result. Move that commit"
                    + " into an interceptor with the priority PLATFORM_BEFORE + 100. Or, if a retry after a crash may"
                    + " write again, use RETRY, and end each transaction before the method returns"
                    + " (docs/reference/transactions.md#a-transaction-that-you-commit-yourself).";

    private final Supplier<Optional<Transaction>> transactions;
    private final OutcomeRecorder recorder;
    private final ResultWriter results;

    CommitPoint(Supplier<Optional<Transaction>> transactions, OutcomeRecorder recorder, ResultWriter results) {
        this.transactions = transactions;
        this.recorder = recorder;
        this.results = results;
    }

    /**
     * Runs the rest of the call, and then records its outcome in the transaction, whether it has returned or thrown.
     */
    @Nullable
    Object around(Attempt attempt, Callable<? extends @Nullable Object> rest) throws Exception {
        AttemptState state = attempt.state();
        if (state.transaction().endedAs(End.COMMITTED)) {
            // An interceptor is retrying the whole transaction after an exception. But the transaction of the earlier
            // run committed in spite of that exception, so the method must not run again.
            throw IdempotencyException.of(Refusal.FAILED, attempt.operationName());
        }
        if (attempt.hasReleasedLock()) {
            String text = "its lock ended with its transaction, so the method did not run again. Retry from outside the"
                    + " call, or declare the retrying interceptor with a binding on the method.";
            throw IdempotencyException.of(Refusal.LEASE_LOST, attempt.operationName(), text, null);
        }
        if (!state.isInProgress()) {
            throw MethodRuns.tooLate(attempt);
        }
        Optional<Transaction> transaction = transactions.get();
        if (state.key() == Ownership.CLAIMED) {
            return runClaimed(attempt, transaction, rest);
        }
        if (transaction.isEmpty()) {
            attempt.report(AttemptState::runsWithoutTransaction);
            return runAndComplete(attempt, () -> followOpenTransaction(attempt), rest);
        }
        if (!transaction.get().isActive()) {
            throw lost(attempt.operationName());
        }
        recorder.follow(attempt, transaction.get(), state.scopeOf(transaction.get()));
        try {
            return runAndComplete(attempt, () -> transaction, () -> {
                orRollBack(transaction.get(), () -> RollbackMarker.insert(attempt, transaction.get()));
                return rest.call();
            });
        } finally {
            if (transactions.get().isEmpty()) {
                stopRenewingIfSuspended(attempt);
            }
        }
    }

    /**
     * Returns the transaction that the method has begun and left open, if any. The attempt then waits until other code
     * ends that transaction, because it contains the method's writes.
     */
    private Optional<Transaction> followOpenTransaction(Attempt attempt) {
        Optional<Transaction> open = transactions.get();
        open.filter(Transaction::isActive).ifPresent(found -> recorder.follow(attempt, found, Scope.SHARED));
        return open;
    }

    /**
     * Gives up the lease if the transaction was suspended and not resumed. Such a transaction may never end, and must
     * not keep the key locked.
     */
    private static void stopRenewingIfSuspended(Attempt attempt) {
        if (attempt.state().transaction() instanceof TransactionState.Active) {
            attempt.loseLease();
            attempt.warnings()
                    .each(
                            Message.TRANSACTION_NOT_RESUMED,
                            "its transaction was suspended and not resumed, as on some servers when the commit of a"
                                    + " REQUIRES_NEW method fails. The lease is not renewed any more; see"
                                    + " docs/operations/platforms.md#special-cases-on-payara. Check the call's later"
                                    + " writes, which a retry can repeat.");
        }
    }

    /**
     * Runs the rest of a call that has claimed its key. It first checks that the claiming transaction is still the
     * current one, since another interceptor may have suspended or ended it.
     */
    private @Nullable Object runClaimed(
            Attempt attempt, Optional<Transaction> transaction, Callable<? extends @Nullable Object> rest)
            throws Exception {
        Transaction claiming = transaction
                .filter(Transaction::isActive)
                .filter(found -> found.get(attempt.call().digest()).equals(Optional.of(attempt)))
                .orElseThrow(() -> lost(attempt.operationName()));
        attempt.report(state -> state.transaction() instanceof TransactionState.Active
                ? state.runsIn(claiming, state.scopeOf(claiming))
                : state);
        return runAndComplete(attempt, () -> transaction, rest);
    }

    /**
     * Prevents a wrong outcome from being stored if the transaction commits before the method has ended.
     *
     * <p>A call that claims its key writes an outcome before the method runs: a success for a {@code void} method, or a
     * placeholder that means "still running". Neither may become the final outcome of an unfinished method. So just
     * before such an early commit, the outcome is replaced by one that means "no result is available".
     */
    void guardPresumedSuccess(Attempt attempt) {
        AttemptState state = attempt.state();
        if (state.key() == Ownership.CLAIMED
                && (attempt.outcomes().returnsNothing() || attempt.call().claimsProvisionally())
                && state.transaction() instanceof TransactionState.Active active
                && active.transaction().isActive()) {
            active.transaction().beforeCommit(() -> dropResultUnlessCompleted(attempt));
        }
    }

    private static void dropResultUnlessCompleted(Attempt attempt) {
        if (attempt.completion().isPresent()) {
            return;
        }
        Optional<Bytes> withoutResult =
                attempt.call().successWithoutStoredResult().outcome();
        if (withoutResult.isPresent()) {
            requireApplied(attempt, attempt.steps().rewrite(attempt, withoutResult.get()));
        }
    }

    /**
     * Releases the claim of a call whose method never started. The transaction may still commit, and must not leave the
     * call recorded as done.
     */
    void withdrawIfSkipped(Attempt attempt) {
        if (attempt.state().key() != Ownership.CLAIMED || attempt.completion().isPresent()) {
            return;
        }
        if (!attempt.report(AttemptState::methodSkipped).method().hasStarted()) {
            transactions
                    .get()
                    .filter(Transaction::isActive)
                    .ifPresent(found -> orRollBack(found, () -> write(attempt, OutcomeSerializer.release(attempt))));
        }
    }

    /** Like {@link #withdrawIfSkipped}, for a call that has thrown. */
    void withdrawAfterFailure(Attempt attempt, Throwable failure) {
        try {
            withdrawIfSkipped(attempt);
        } catch (RuntimeException | Error unrecorded) {
            throwIfShared(attempt, failure, unrecorded);
        }
    }

    public static TransactionLostException lost(String operation) {
        return TransactionLostException.rolledBack(
                operation,
                "the transaction that it is called in has timed out, or is marked for rollback, so that its effect would be"
                        + " lost. The method did not run.",
                null);
    }

    /**
     * Returns the exception that replaces the method's result if the method returned but its transaction rolls back.
     */
    public static TransactionLostException lostAfterReturn(Attempt attempt) {
        return attempt.state().method().runs().isNotDone()
                ? CallersRollback.ofNotDone(attempt.operationName(), null)
                : new TransactionLostException(attempt.operationName());
    }

    private @Nullable Object runAndComplete(
            Attempt attempt, Supplier<Optional<Transaction>> transaction, Callable<? extends @Nullable Object> rest)
            throws Exception {
        Object result;
        try {
            result = rest.call();
        } catch (Throwable failure) {
            transaction.get().ifPresent(found -> completeAfterFailure(attempt, found, failure));
            throw failure;
        }
        transaction.get().ifPresent(found -> completeAfterReturn(attempt, found, result));
        return result;
    }

    private void completeAfterReturn(Attempt attempt, Transaction transaction, @Nullable Object result) {
        CallState.Returned exit = attempt.returned(result);
        boolean canCommit = transaction.isActive();
        boolean isOwnResult = attempt.report(AttemptState::methodSkipped).method() instanceof MethodState.Returned;
        if (isOwnResult) {
            attempt.report(state -> state.methodReported(exit.status()));
        }
        CommitStep step = attempt.policy().atCommitPoint(attempt.state(), exit, canCommit);
        if (isOwnResult && canCommit && attempt.policy().rollsBackForStatus(attempt.state(), exit)) {
            attempt.call().operation().logRollbackForStatus();
        }
        boolean isCommitted = attempt.state().transaction().endedAs(End.COMMITTED);
        // A method that has begun another transaction since its commit can still lose the writes of that one.
        boolean isUnfinished =
                step == CommitStep.STORE_APART && transactions.get().isPresent();
        if (isCommitted && (step == CommitStep.REJECT || isUnfinished)) {
            throw rejectEarlyCommit(attempt);
        }
        if (step == CommitStep.REJECT
                && !canCommit
                && !attempt.state().method().runs().isNotDone()) {
            attempt.call().operation().warnOfRolledBackSuccess();
        }
        take(step, attempt, transaction, exit);
        if (!isOwnResult && step == CommitStep.ROLL_BACK && isShared(attempt)) {
            throw CallersRollback.ofFallback(attempt.operationName());
        }
        if (isOwnResult && canCommit && step != CommitStep.ROLL_BACK) {
            attempt.report(state -> state.accepted(result));
        }
    }

    private static TransactionLostException rejectEarlyCommit(Attempt attempt) {
        attempt.warnings().once(Message.RETURNED_BUT_ROLLED_BACK, EARLY_COMMIT + " This is logged once");
        return new TransactionLostException(attempt.operationName(), EARLY_COMMIT, null);
    }

    /**
     * Serializes the result of a method that has committed its transaction itself. A reserved key gets that result when
     * its attempt ends. A claim has committed without a result, so its record is amended now.
     */
    private static void storeApart(Attempt attempt, CallState exit) {
        ResultState serialized = OutcomeSerializer.serialized(attempt, exit);
        if (attempt.report(state -> state.serialized(serialized)).key() == Ownership.CLAIMED) {
            attempt.completion()
                    .flatMap(Completion::outcome)
                    .map(outcome -> attempt.store().amendApart(attempt.hold(), outcome))
                    .filter(reply -> reply != Transition.APPLIED)
                    .ifPresent(failed -> attempt.warnings()
                            .each(
                                    Message.RESULT_NOT_STORED,
                                    "Duplicates of this call will get no result. The store did not take it."));
        }
    }

    /**
     * Handles the commit point after the method has thrown. A failure here marks the transaction for rollback, as
     * {@code markNotDone()} does. In a caller's transaction, a {@link CallersRollback} then reports that.
     */
    private void completeAfterFailure(Attempt attempt, Transaction transaction, Throwable failure) {
        try {
            recordFailure(attempt, transaction, attempt.threw(failure));
        } catch (RuntimeException | Error unrecorded) {
            transaction.setRollbackOnly();
            throwIfShared(attempt, failure, unrecorded);
        }
        if (attempt.state().method().runs().isNotDone()
                && isShared(attempt)
                && !CallersRollback.isShownBy(failure, attempt.call().operation())) {
            throw CallersRollback.ofNotDone(attempt.operationName(), failure);
        }
    }

    private void recordFailure(Attempt attempt, Transaction transaction, CallState.Threw exit) {
        boolean canCommit = transaction.isActive();
        if (canCommit && exit.status() == PendingAnswer.Kind.NOT_DONE) {
            attempt.report(state -> state.methodReported(exit.status()));
        }
        CommitStep step = attempt.policy().atCommitPoint(attempt.state(), exit, canCommit);
        if (step == CommitStep.WRITE_FAILURE) {
            step = JoinedFailure.prepare(attempt, transaction, exit);
        }
        take(step, attempt, transaction, exit);
    }

    private static void throwIfShared(Attempt attempt, Throwable failure, Throwable unrecorded) {
        if (isShared(attempt)) {
            throw CallersRollback.ofUnrecordedFailure(attempt.operationName(), failure, unrecorded);
        }
        failure.addSuppressed(unrecorded);
    }

    private static boolean isShared(Attempt attempt) {
        return attempt.state().transaction().scope() == Scope.SHARED;
    }

    private void take(CommitStep step, Attempt attempt, Transaction transaction, CallState exit) {
        orRollBack(transaction, () -> {
            if (step != CommitStep.ROLL_BACK && step != CommitStep.REJECT && transaction.isActive()) {
                RollbackMarker.remove(attempt, transaction);
            }
            switch (step) {
                case WRITE_RESULT -> writeResult(attempt, transaction, ((CallState.Returned) exit).result());
                case WRITE_FAILURE -> write(attempt, OutcomeSerializer.failure(attempt, (CallState.Threw) exit));
                case WRITE_RELEASE -> write(attempt, OutcomeSerializer.release(attempt));
                case STORE_APART -> storeApart(attempt, exit);
                case ROLL_BACK -> transaction.setRollbackOnly();
                case REJECT -> throw lostAfterReturn(attempt);
                case NOTHING -> {
                    // Nothing is written. The attempt ends when the transaction ends.
                }
            }
            if (step == CommitStep.WRITE_RESULT || step == CommitStep.WRITE_FAILURE) {
                LateCommit.restartRetentionIfLate(attempt, transaction);
            }
        });
    }

    private void writeResult(Attempt attempt, Transaction transaction, @Nullable Object result) {
        if (attempt.state().transaction() instanceof TransactionState.Active active && active.hasFailedRun()) {
            attempt.warnings()
                    .reject(
                            Message.RETRY_IN_TRANSACTION,
                            "the method failed and was run again in the same transaction, as by @Retry. What the failed run has"
                                    + " written would commit, too. Let each run have a transaction of its own: set, at build"
                                    + " time if the runtime has one, mp.fault.tolerance.interceptor.priority=180");
        }
        CommitCondition.require(transaction);
        attempt.outcomes().http().ifPresent(format -> format.requireReplayable(result));
        results.write(attempt, transaction, result);
    }

    /** The last {@link ResultWriter}. */
    public static void writeResultNow(Attempt attempt, Transaction transaction, @Nullable Object result) {
        write(attempt, OutcomeSerializer.result(attempt, result));
        attempt.commitCheck().ifPresent(check -> check.resultWritten(attempt, transaction));
    }

    static void orRollBack(Transaction transaction, Runnable step) {
        try {
            step.run();
        } catch (RuntimeException | Error unrecorded) {
            if (transaction.isActive()) {
                transaction.setRollbackOnly();
            }
            throw unrecorded;
        }
    }

    private static void write(Attempt attempt, StoreEntry entry) {
        attempt.report(state -> state.written(entry));
        Optional<GuardedTransaction> guarded = attempt.state().transaction() instanceof TransactionState.Active active
                        && active.scope() == Scope.SHARED
                ? GuardedTransaction.of(active.transaction(), attempt.call())
                : Optional.empty();
        if (guarded.filter(found -> found.isDeferred(attempt)).isEmpty()) {
            requireApplied(attempt, attempt.steps().write(attempt, entry.completion()));
            guarded.ifPresent(found -> found.completed(attempt));
        }
    }

    public static void requireApplied(Attempt attempt, Transition reply) {
        reply.cause()
                .flatMap(cause -> MisconfiguredStoreException.rejection(attempt.operationName(), cause))
                .ifPresent(rejection -> {
                    throw rejection;
                });
        if (reply.isUnavailable() && attempt.state().key() == Ownership.CLAIMED) {
            throw TransactionLostException.rolledBack(
                    attempt.operationName(),
                    "its result could not be recorded in the caller's transaction, which is rolled back.",
                    reply.cause().orElseThrow());
        }
        if (reply.isUnavailable()) {
            throw new StoreUnavailableException(
                    attempt.operationName(),
                    attempt.call().definition().retryAfter(),
                    reply.cause().orElseThrow());
        }
        if (reply != Transition.APPLIED) {
            throw IdempotencyException.of(Refusal.LEASE_LOST, attempt.operationName());
        }
    }
}
