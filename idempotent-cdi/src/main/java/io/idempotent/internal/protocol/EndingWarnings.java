// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.protocol;

import java.util.Optional;

import io.idempotent.AlreadySucceededException;
import io.idempotent.OnErrorStatus;
import io.idempotent.WhenSucceeded;
import io.idempotent.internal.bridge.PendingAnswer;
import io.idempotent.internal.protocol.AttemptState.Ownership;
import io.idempotent.internal.protocol.Transaction.End;
import io.idempotent.internal.protocol.TransactionState.Scope;
import io.idempotent.internal.protocol.operation.FailureType;
import io.idempotent.internal.support.settings.Message;
import io.idempotent.spi.Completion;

/** Warns, once per operation, if an attempt ends in such a way that a retry can repeat an effect or miss one. */
final class EndingWarnings {
    private EndingWarnings() {}

    /** Logs the warnings that apply. Call it when the attempt has finished, and again if its transaction ends later. */
    static void log(Attempt attempt) {
        AttemptState state = attempt.state();
        if (!(state.store() instanceof StoreState.Finished finished)
                || !state.method().hasStarted()
                || !attempt.call().hasKey()
                || attempt.call().definition().whenSucceeded() == WhenSucceeded.RUN_AGAIN) {
            return;
        }
        switch (finished.last().action()) {
            case COMPLETE, CONFIRM, CONFIRM_CLAIM -> {
                if (attempt.completion().equals(Optional.of(Completion.FREE))) {
                    warnOfReleasedKey(attempt, state);
                } else {
                    warnOfStoredOutcome(attempt, state);
                }
            }
            case RELEASE, REVOKE, DISCARD_CLAIM, LET_EXPIRE -> warnOfReleasedKey(attempt, state);
            default -> {
                // The key is in doubt: the application's reconciler will find out whether the call took effect, so no
                // warning is needed.
            }
        }
    }

    private static void warnOfStoredOutcome(Attempt attempt, AttemptState state) {
        if (CompletionPolicy.status(state) == PendingAnswer.Kind.ERROR
                && attempt.policy().onErrorStatus() != OnErrorStatus.COMMIT) {
            attempt.warnings()
                    .once(
                            Message.ERROR_STATUS_RECORDED,
                            "the method returned an error status, and the call is recorded as finished, so a retry with its key does not run."
                                    + " Set recovery = RETRY, or call markNotDone(), but only if a retry may"
                                    + " repeat what the method has done");
        }
        if (!attempt.innerCalls().areDone()) {
            attempt.warnings()
                    .once(
                            Message.INNER_CALL_NOT_DONE,
                            "the call is recorded as done, but an idempotent call within it was not, for example after markNotDone()."
                                    + " A retry never reaches that call. Call markNotDone() in the outer method,"
                                    + " too, if a retry may repeat what that method does outside its transaction. Give"
                                    + " each such step a key of its own");
        }
    }

    private static void warnOfReleasedKey(Attempt attempt, AttemptState state) {
        if (state.call() instanceof CallState.Threw threw && threw.failure() instanceof AlreadySucceededException) {
            attempt.warnings()
                    .once(
                            Message.INNER_CALL_ALREADY_SUCCEEDED,
                            "the method failed with the AlreadySucceededException of another call, which its caller may take for a"
                                    + " success. Catch it in the method");
        }
        if (losesReplayedException(state)) {
            attempt.warnings()
                    .once(
                            Message.EXCEPTION_NOT_STORED,
                            "an exception in replayOn was rolled back with the call's claim, so a retry runs"
                                    + " again. To store it, let its transaction commit: annotate it with"
                                    + " @ApplicationException. The method's writes then commit, too, so throw it"
                                    + " before the first write. Or give the method REQUIRES_NEW, if its writes may"
                                    + " commit without its caller's");
        }
        boolean hasCommitted =
                state.transaction().endedAs(End.COMMITTED) || state.start().endedAs(End.COMMITTED);
        if (hasCommitted && !isIntended(attempt, state.call())) {
            attempt.warnings()
                    .once(
                            Message.COMMITTED_BUT_RELEASED,
                            "a call did not succeed and its key is released, but its transaction committed, so a retry writes again."
                                    + " Roll back with rollbackOn = Exception.class or setRollbackOnly(). If the method is asynchronous, move its"
                                    + " writes to a synchronous idempotent method");
        }
    }

    /**
     * Returns whether an exception that {@code replayOn} lists was lost: the library rolled back the transaction that
     * had claimed the key, so the exception was not stored.
     */
    private static boolean losesReplayedException(AttemptState state) {
        return state.key() == Ownership.CLAIMED
                && state.transaction().scope() == Scope.OWN
                && !state.method().runs().isNotDone()
                && state.call() instanceof CallState.Threw threw
                && threw.type() == FailureType.REPLAYED
                && threw.rollsBack();
    }

    private static boolean isIntended(Attempt attempt, CallState exit) {
        return exit instanceof CallState.Threw threw
                ? threw.type() == FailureType.MEANT_TO_COMMIT
                : attempt.policy().onErrorStatus() == OnErrorStatus.COMMIT;
    }
}
