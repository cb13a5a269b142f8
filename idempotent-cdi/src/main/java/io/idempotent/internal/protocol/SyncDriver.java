// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.protocol;

import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;

import io.idempotent.Durability;
import io.idempotent.Recovery;
import io.idempotent.internal.protocol.CompletionDecision.CallerResult;
import io.idempotent.internal.protocol.Transaction.End;
import io.idempotent.internal.protocol.operation.Operation;
import org.jspecify.annotations.Nullable;

/**
 * Drives the call of a synchronous method, whose work has ended when the method returns. The attempt ends when both the
 * call and its transaction have ended.
 */
public final class SyncDriver extends CallDriver {
    private final CommitPoint commitPoint;
    private final AtomicReference<CallListener> listener;

    public SyncDriver(DriverContext context, Supplier<Optional<JoinedCalls>> joinedCalls, ResultWriter results) {
        super(context, joinedCalls);
        this.commitPoint = new CommitPoint(transactions, recorder, results);
        this.listener = context.listener();
    }

    /** Lets the test kit set or remove its listener. Returns false if the current listener is not the expected one. */
    public boolean replaceListener(CallListener expected, CallListener next) {
        return listener.compareAndSet(expected, next);
    }

    @Override
    public @Nullable Object inTransaction(Attempt attempt, Callable<? extends @Nullable Object> rest) throws Exception {
        return commitPoint.around(attempt, rest);
    }

    @Override
    public @Nullable Object atMethod(Attempt attempt, Callable<? extends @Nullable Object> method) throws Exception {
        return MethodRuns.run(
                attempt, Objects.requireNonNull(listener.get()).wrapMethod(attempt.call(), transactions, method));
    }

    /**
     * Runs {@link #inTransaction} and {@link #atMethod} together, for a call that has no interceptor between its
     * transaction and its method.
     */
    public @Nullable Object inside(Attempt attempt, Callable<? extends @Nullable Object> method) throws Exception {
        return inTransaction(attempt, () -> atMethod(attempt, method));
    }

    @Override
    public @Nullable Object immediately(Callable<? extends @Nullable Object> result) throws Exception {
        return result.call();
    }

    @Override
    protected @Nullable Object runAndRecord(Attempt attempt, Callable<? extends @Nullable Object> invocation)
            throws Exception {
        Object result;
        try {
            commitPoint.guardPresumedSuccess(attempt);
            CommitCheck check = newCommitCheck();
            attempt.checkedBy(check);
            result = check.after(invocation);
            commitPoint.withdrawIfSkipped(attempt);
        } catch (Throwable failure) {
            CallerResult decided;
            try {
                commitPoint.withdrawAfterFailure(attempt, failure);
            } finally {
                decided = threw(attempt, failure, () -> exit(attempt, failure));
            }
            if (decided == CallerResult.RECOVERED) {
                return ((ResultState.Accepted) attempt.state().result()).result();
            }
            require(attempt, decided);
            throw failure;
        }
        returned(attempt, stack.innermost(), result);
        return result;
    }

    /** Returns a check for the commit of a transaction that the calling thread has yet to begin. */
    public CommitCheck newCommitCheck() {
        return new CommitCheck(recorder, transactions.get());
    }

    private CompletionDecision exit(Attempt attempt, Throwable failure) {
        CallState exit = attempt.threw(failure);
        return recorder.report(attempt, state -> state.exited(exit));
    }

    /**
     * Returns whether the operation needs a transaction, but the calling thread has none. It needs one if it is
     * declared transactional, stores its records in the database, and has no {@code recovery} attribute that says what
     * to do after a failure.
     */
    public boolean missesTransaction(Operation operation) {
        return operation.definition().recovery() == Recovery.UNSPECIFIED
                && operation.transaction().isTransactional()
                && operation.recordsInTransaction()
                && transactions.get().isEmpty();
    }

    /** Returns whether the calling thread is in a transaction. */
    public boolean isInTransaction() {
        return transactions.get().isPresent();
    }

    // The following methods serve a call that claims its key in the method's own transaction.

    /**
     * Returns whether the operation claims its key in a transaction that has yet to begin. {@link #call} must then be
     * called inside that transaction.
     */
    public boolean claimsInOwnTransaction(Operation operation) {
        return operation.definition().durability() == Durability.CLAIMED
                && transactions.get().isEmpty();
    }

    /**
     * Runs the whole transaction of a call that claims its key inside the method's own transaction. The call ends
     * before the commit, when nobody knows yet whether the commit will succeed. So this method checks again after the
     * transaction has ended, and throws if the caller must not get the result.
     *
     * @param check the check that each attempt of the transaction gets by {@link Attempt#checkedBy}
     * @param transaction begins the transaction, makes the call in it, and ends it
     * @param last returns the attempt that ran in the transaction, if any; the last attempt if an interceptor retried
     *     the transaction
     */
    public @Nullable Object aroundOwnClaim(
            CommitCheck check, Callable<? extends @Nullable Object> transaction, Supplier<Optional<Attempt>> last)
            throws Exception {
        Object result;
        try {
            result = check.after(transaction);
        } catch (Exception failure) {
            ResultState state =
                    last.get().map(attempt -> attempt.state().result()).orElse(new ResultState.None());
            throw state instanceof ResultState.Vetoed vetoed ? vetoed.reason() : failure;
        } finally {
            last.get().map(Attempt::call).ifPresent(recorder::awaitEnd);
        }
        last.get()
                .ifPresent(attempt -> require(
                        attempt,
                        recorder.report(attempt, SyncDriver::withEndedTransaction)
                                .caller()));
        return result;
    }

    /**
     * Records that the transaction has ended with an unknown outcome, if the state still shows it as active. This
     * method is called after the transaction is over. So an active state means that the transaction manager never
     * reported the end, which it would have done after a commit.
     */
    private static AttemptState withEndedTransaction(AttemptState state) {
        return state.transaction() instanceof TransactionState.Active active
                ? state.transactionEnded(active.transaction(), End.UNKNOWN)
                : state;
    }
}
