// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.protocol;

import io.idempotent.Recovery;
import io.idempotent.TransactionLostException;
import io.idempotent.internal.protocol.CompletionDecision.CommitStep;
import io.idempotent.internal.protocol.ResultState.StoreEntry;
import io.idempotent.internal.protocol.TransactionState.Scope;
import io.idempotent.internal.protocol.operation.Operation;
import io.idempotent.internal.support.settings.Message;

/**
 * Keeps an undeclared exception from committing a method's writes and using up its key, if the transaction is the
 * caller's. The commit fails, because a mark for rollback would silently drop the work of a caller that catches the
 * exception.
 */
public final class JoinedFailure {
    private JoinedFailure() {}

    /** Stands between a rejected commit and the method's exception, and tells that rejection from a store's. */
    private static final class UndeclaredException extends Exception {
        private static final long serialVersionUID = 1L;

        UndeclaredException(Throwable failure) {
            super("The method threw " + failure.getClass().getName(), failure, false, false);
        }
    }

    /** Returns whether an exception is the rejection of a commit by this class, which a retry would meet again. */
    public static boolean isRejectedCommit(Throwable failure) {
        return failure.getCause() instanceof UndeclaredException;
    }

    /** Marks a transaction for rollback if its commit would fail. Call it only if an exception reports the rollback. */
    public static void rollBackInstead(Transaction transaction) {
        if (transaction.get(JoinedFailure.class).isPresent()) {
            transaction.setRollbackOnly();
        }
    }

    /** Returns the step for a call whose failure would be recorded, and lets the commit fail if it must. */
    static CommitStep prepare(Attempt attempt, Transaction transaction, CallState.Threw exit) {
        Operation operation = attempt.call().operation();
        boolean wouldUseUpKey = exit.type().isUndeclared()
                && attempt.state().transaction().scope() == Scope.SHARED
                && attempt.call().hasKey()
                && !operation.definition().isLock();
        if (!wouldUseUpKey) {
            return CommitStep.WRITE_FAILURE;
        }
        if (!operation.transaction().isTransactional() && operation.definition().recovery() == Recovery.RETRY) {
            return CommitStep.WRITE_RELEASE;
        }
        if (!attempt.warnings().isSuppressed(Message.FAILURE_WOULD_COMMIT)) {
            transaction.put(JoinedFailure.class, true);
            transaction.beforeCommit(() -> rejectCommit(attempt, exit.failure()));
        }
        return CommitStep.WRITE_FAILURE;
    }

    private static void rejectCommit(Attempt attempt, Throwable failure) {
        // An interceptor may have run the method again, whose outcome has then replaced the failure.
        if (attempt.state().result().latest().filter(StoreEntry::isUndeclared).isEmpty()) {
            return;
        }
        String text = "the method threw " + failure.getClass().getName() + " in its caller's transaction, so that"
                + " transaction cannot commit. Let the exception roll it back, with rollbackOn = Exception.class or"
                + " @ApplicationException(rollback = true). If the caller must go on, give the method REQUIRES_NEW."
                + " If the failure is final and its writes may commit, list the exception in replayOn or"
                + " dontRollbackOn. If you suppress this check, the writes commit, and a retry does not run";
        attempt.warnings().once(Message.FAILURE_WOULD_COMMIT, text);
        throw TransactionLostException.rolledBack(
                attempt.operationName(),
                text + " (" + Message.FAILURE_WOULD_COMMIT.id() + ").",
                new UndeclaredException(failure));
    }
}
