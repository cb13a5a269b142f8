// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.protocol;

import io.idempotent.internal.protocol.operation.Operation;
import io.idempotent.internal.protocol.store.NoRecords;
import io.idempotent.spi.Acquisition;
import io.idempotent.spi.Bytes;
import io.idempotent.spi.Completion;
import io.idempotent.spi.Transition;

/**
 * The operations with which an attempt's outcome is written to the store. There is one implementation for a store that
 * takes part in the method's transaction, and one for a store that does not.
 */
public sealed interface CompletionSteps {
    CompletionSteps TRANSACTIONAL = new Transactional();
    CompletionSteps EXTERNAL = new External();

    static CompletionSteps of(Operation operation) {
        return operation.recordsInTransaction() ? TRANSACTIONAL : EXTERNAL;
    }

    /**
     * Runs at the end of the method, inside its transaction. A database store writes the outcome, and any other store
     * checks that the attempt still holds its key. The transaction may commit only if the reply is {@code APPLIED}.
     */
    Transition write(Attempt attempt, Completion completion);

    /**
     * Replaces the outcome that {@link #write} wrote. This is needed if the outcome changes just before the commit, for
     * example when JPA assigns an id.
     */
    Transition rewrite(Attempt attempt, Bytes outcome);

    /**
     * Finishes recording the outcome after the method's transaction has committed.
     *
     * @param written the outcome that was passed to {@link #write}
     * @param latest that same outcome, or the HTTP response that replaces it
     */
    Transition confirm(Attempt attempt, Completion written, Completion latest);

    /**
     * Stores an outcome outside the method's transaction, because the method had no transaction or did not commit the
     * outcome in it.
     */
    Transition complete(Attempt attempt, Completion completion);

    /**
     * Returns whether the store begins transactions of its own to record an outcome. If so, it cannot be called from
     * the completion callback of the method's transaction.
     */
    boolean needsTransactions();

    /** Records outcomes in the application's database, where the record is written in the method's transaction. */
    record Transactional() implements CompletionSteps {
        @Override
        public Transition write(Attempt attempt, Completion completion) {
            return attempt.store().complete(attempt.hold(), attempt.asOfNow(completion));
        }

        @Override
        public Transition rewrite(Attempt attempt, Bytes outcome) {
            return attempt.store().amend(attempt.hold(), outcome);
        }

        @Override
        public Transition confirm(Attempt attempt, Completion written, Completion latest) {
            attempt.committed(latest);
            if (!latest.equals(written)) {
                latest.outcome().ifPresent(attempt.awaitedResponse()::store);
            }
            return Transition.APPLIED;
        }

        /**
         * Stores the outcome in a separate transaction, and tries a second time if the store is unavailable. The second
         * try is worthwhile because the method has already had its effect, and the write is safe to repeat.
         */
        @Override
        public Transition complete(Attempt attempt, Completion completion) {
            Transition first = attempt.store().completeApart(attempt.hold(), attempt.asOfNow(completion));
            return first.isUnavailable()
                    ? attempt.store().completeApart(attempt.hold(), attempt.asOfNow(completion))
                    : first;
        }

        @Override
        public boolean needsTransactions() {
            return true;
        }
    }

    /**
     * Records outcomes in a store that takes no part in the method's transaction: Redis, memory, or an application's
     * store that does not complete in transactions.
     */
    record External() implements CompletionSteps {
        /**
         * Checks that the attempt still holds its key, and acquires the key again if the lease may have expired. The
         * store takes no part in the method's transaction, so this check is its last chance to prevent the commit.
         */
        @Override
        public Transition write(Attempt attempt, Completion completion) {
            if (attempt.store() instanceof NoRecords none) {
                return none.preventSilentRollback(attempt.operationName());
            }
            boolean isOwner = attempt.isOwner()
                    || attempt.store()
                                    .acquire(attempt.call()
                                            .reservation(attempt.hold().owner()))
                            instanceof Acquisition.Acquired;
            return isOwner ? Transition.APPLIED : Transition.NOT_OWNER;
        }

        @Override
        public Transition rewrite(Attempt attempt, Bytes outcome) {
            return Transition.APPLIED;
        }

        @Override
        public Transition confirm(Attempt attempt, Completion written, Completion latest) {
            Transition reply = attempt.store().complete(attempt.hold(), attempt.asOfNow(latest));
            attempt.committed(latest);
            return reply;
        }

        /**
         * Stores the outcome, and does not retry a failure, because the store's client library has already retried for
         * as long as a call may wait.
         */
        @Override
        public Transition complete(Attempt attempt, Completion completion) {
            return attempt.store().completeApart(attempt.hold(), attempt.asOfNow(completion));
        }

        @Override
        public boolean needsTransactions() {
            return false;
        }
    }
}
