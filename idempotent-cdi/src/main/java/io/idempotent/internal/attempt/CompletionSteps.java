// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.attempt;

import io.idempotent.internal.operation.Operation;
import io.idempotent.internal.store.NoRecords;
import io.idempotent.spi.Acquisition;
import io.idempotent.spi.Bytes;
import io.idempotent.spi.Completion;
import io.idempotent.spi.Transition;

/**
 * The steps that record an attempt's outcome. They differ between a store that takes part in the method's transaction
 * and a store that does not.
 */
public sealed interface CompletionSteps {
    CompletionSteps TRANSACTIONAL = new Transactional();
    CompletionSteps EXTERNAL = new External();

    static CompletionSteps of(Operation operation) {
        return operation.recordsInTransaction() ? TRANSACTIONAL : EXTERNAL;
    }

    /**
     * Writes the outcome, or checks that the key is still held, at the end of the method's transaction. The transaction
     * may commit only if the reply is {@code APPLIED}.
     */
    Transition write(Attempt attempt, Completion completion);

    /** Replaces what {@link #write} wrote, just before the commit. */
    Transition rewrite(Attempt attempt, Bytes outcome);

    /**
     * Finishes recording the outcome after the method's transaction has committed.
     *
     * @param written the completion that was passed to {@link #write}
     * @param latest that completion, or the HTTP response that replaces it
     */
    Transition confirm(Attempt attempt, Completion written, Completion latest);

    /** Stores an outcome that was not committed with a transaction of the method. */
    Transition complete(Attempt attempt, Completion completion);

    /**
     * Returns whether the steps begin transactions of their own. Such steps cannot run in the callback of a transaction
     * that is ending.
     */
    boolean needsTransactions();

    /** The steps for the application's database, which writes the record in the method's transaction. */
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
         * Tries a second time if the store is unavailable, because the method has had its effect and the write is safe
         * to repeat.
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

    /** The steps for a store outside the method's transaction: Redis, memory, or the application's own store. */
    record External() implements CompletionSteps {
        /**
         * Checks that the attempt still holds its key, and acquires the key again if the lease may have expired. This
         * is the last chance for such a store to prevent the commit.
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

        /** Tries only once, because the store's client has already retried for as long as a call may wait. */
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
