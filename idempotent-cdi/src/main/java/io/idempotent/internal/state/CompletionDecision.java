// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.state;

import java.util.Optional;

import io.idempotent.IdempotencyEvent.Outcome;

/**
 * What follows from a state.
 *
 * @param action what to do now
 * @param caller what the caller gets, once the action is {@link Action#WAIT} or {@link Action#FINISH}
 * @param event present if the action is {@link Action#FINISH}
 */
public record CompletionDecision(Action action, CallerResult caller, Optional<Outcome> event) {

    /** What is done with the record. */
    public enum Action {
        /** Nothing, until the next event. */
        WAIT,
        /** Make the entry of a result or a replayed exception, on the thread that has it. */
        SERIALIZE,
        /** Store the entry in a transaction of its own. */
        COMPLETE,
        /** The method's transaction has committed the entry: tell the parts of the store that were not in it. */
        CONFIRM,
        /** The same for a claim. */
        CONFIRM_CLAIM,
        /** A claim went with its transaction: tell the parts of the store that were not in it. */
        DISCARD_CLAIM,
        /** Release the key. The store knows if the transaction did commit. */
        RELEASE,
        /** Release a token whose entry has committed. */
        REVOKE,
        /** Put the key in doubt. The store knows if the transaction did commit. */
        DOUBT,
        /** Put the key in doubt, and ask no reconciler while the method may still run. */
        DOUBT_AFTER_LEASE,
        /** Leave the key locked until its lease expires. */
        LET_EXPIRE,
        /** Fire the event. */
        FINISH,
        /** Replace the entry of a finished attempt with its response. */
        AMEND
    }

    /** What the caller gets. */
    public enum CallerResult {
        /** The result or exception that came back. */
        UNCHANGED,
        /** The method's result: the commit reported a failure, but the store shows that it happened. */
        RECOVERED,
        /** {@code TransactionLostException}: the result would acknowledge work that is rolled back. */
        TRANSACTION_LOST,
        /** That another attempt owns the key. It is suppressed under an exception that came back. */
        LEASE_LOST,
        /** Why no entry could be made. It is suppressed under an exception that came back. */
        UNSTORABLE,
        /** Why the library failed the commit, in place of the container's exception. */
        VETO
    }

    /** What the commit point does in the method's transaction. */
    public enum CommitStep {
        /** Write the result. */
        WRITE_RESULT,
        /** Write the exception, which counts if the container commits. */
        WRITE_FAILURE,
        /** Write that the key is released. */
        WRITE_RELEASE,
        /** Write nothing; the end of the transaction ends the attempt. */
        NOTHING,
        /** Mark the transaction for rollback, and let the result or exception through. */
        ROLL_BACK,
        /** Mark the transaction for rollback, and throw {@code TransactionLostException}. */
        REJECT
    }
}
