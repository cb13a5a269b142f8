// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.protocol;

import java.util.Optional;

import io.idempotent.IdempotencyEvent.Outcome;

/**
 * The decision that {@link CompletionPolicy} derives from the state of an attempt.
 *
 * @param action the action to carry out now
 * @param caller the result or exception that the caller gets; valid once the action is {@link Action#WAIT} or
 *     {@link Action#FINISH}
 * @param event the outcome to publish as an event; present if the action is {@link Action#FINISH}
 */
public record CompletionDecision(Action action, CallerResult caller, Optional<Outcome> event) {

    /** The next step to take with the attempt's record in the store. */
    public enum Action {
        /** Do nothing until the next event of the attempt is reported. */
        WAIT,
        /** Serialize the result or the replayed exception, on the thread that received it. */
        SERIALIZE,
        /** Store the serialized outcome in a separate transaction. */
        COMPLETE,
        /** Notify the stores outside the method's transaction, such as a cache, that the outcome has been committed. */
        CONFIRM,
        /** Notify the stores outside the transaction, such as a cache, that the claim on the key has been committed. */
        CONFIRM_CLAIM,
        /** Notify the stores outside the transaction, such as a cache, that the claim on the key was not committed. */
        DISCARD_CLAIM,
        /** Release the key. If the transaction committed after all, the store reports that in its reply. */
        RELEASE,
        /**
         * Release the key, which is a one-time token, although the call's failure has been committed. The client can
         * then send a corrected request with the same token.
         */
        REVOKE,
        /**
         * Mark the key as in doubt, which means that nobody knows whether the call took effect. If the method's
         * transaction committed after all, the store reports that in its reply.
         */
        DOUBT,
        /**
         * Mark the key as in doubt (nobody knows whether the call took effect). The application's reconciler is asked
         * for the outcome only after the length of one lease, because the method may still be running.
         */
        DOUBT_AFTER_LEASE,
        /** Leave the key locked until its lease expires. */
        LET_EXPIRE,
        /** Finish the attempt and fire its {@code IdempotencyEvent}. */
        FINISH,
        /** Replace the stored outcome of a finished attempt with the HTTP response that was sent afterwards. */
        AMEND
    }

    /** The result or exception that the caller of the idempotent method gets. */
    public enum CallerResult {
        /** The caller gets the result or exception that came out of the interceptor chain. */
        UNCHANGED,
        /**
         * The caller gets the method's result. The commit reported a failure, but the store shows that it succeeded.
         */
        RECOVERED,
        /**
         * The caller gets a {@code TransactionLostException}, because the result would confirm work that was rolled
         * back.
         */
        TRANSACTION_LOST,
        /**
         * The caller gets a {@code LEASE_LOST} rejection, because another attempt owns the key. If the call threw an
         * exception of its own, the rejection is added to that exception as suppressed.
         */
        LEASE_LOST,
        /**
         * The caller gets the serialization error of the outcome. If the call threw an exception of its own, the error
         * is added to that exception as suppressed.
         */
        UNSTORABLE,
        /**
         * The library itself made the commit fail. The caller gets the library's exception, which names the reason,
         * instead of the container's rollback exception.
         */
        VETO
    }

    /** What becomes of an HTTP response that is sent after the attempt has stored its outcome. */
    public enum ResponseStep {
        /** Add the response to the key's record. */
        STORE,

        /** Leave the record as it is, because the response shows something else, such as a failed commit. */
        IGNORE,

        /** Report the response as not stored, because the method's transaction is still open and locks the record. */
        REPORT_LOST
    }

    /**
     * What the library does when the method has ended and its transaction is still open. That moment is called the
     * commit point.
     */
    enum CommitStep {
        /** Write the method's result to the key's record. */
        WRITE_RESULT,
        /** Write the exception to the key's record. The write takes effect only if the container commits. */
        WRITE_FAILURE,
        /** Write to the key's record that the key is released, so that a retry runs the method. */
        WRITE_RELEASE,
        /** Let the result through, and store it outside the transaction, which the method has already committed. */
        STORE_APART,
        /** Write nothing to the key's record. What happens to the key is decided when the transaction has ended. */
        NOTHING,
        /** Mark the transaction for rollback, and let the result or exception through. */
        ROLL_BACK,
        /** Mark the transaction for rollback, and throw {@code TransactionLostException}. */
        REJECT
    }
}
