// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.attempt;

import io.idempotent.internal.operation.Operation;
import io.idempotent.internal.store.NoRecords;
import io.idempotent.spi.Acquisition;
import io.idempotent.spi.Bytes;
import io.idempotent.spi.Completion;
import io.idempotent.spi.Transition;

/** The steps that differ between a store that takes part in the method's transaction and one that does not. */
public sealed interface CompletionSteps {
    CompletionSteps TRANSACTIONAL = new Transactional();
    CompletionSteps EXTERNAL = new External();

    static CompletionSteps of(Operation operation) {
        return operation.recordsInTransaction() ? TRANSACTIONAL : EXTERNAL;
    }

    /** At the commit point. The transaction may commit only if this is applied. */
    Transition write(Attempt attempt, Completion completion);

    /** Replaces what {@link #write} wrote, just before the commit. */
    Transition rewrite(Attempt attempt, Bytes outcome);

    /**
     * After the commit.
     *
     * @param written what {@link #write} wrote
     * @param latest the same, or the response that takes its place
     */
    Transition confirm(Attempt attempt, Completion written, Completion latest);

    /** Stores what no transaction of the method carries. */
    Transition complete(Attempt attempt, Completion completion);

    /** Whether the other steps need a transaction, which cannot begin while another one ends. */
    boolean needsTransactions();

    /** The application's database. */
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

        /** Tries twice: the effect is there, and the step can be repeated. */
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

    /** Redis, memory, or an application's own store. */
    record External() implements CompletionSteps {
        /** It cannot stop the commit afterwards, so a key whose lease may have expired is acquired again now. */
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

        /** Its client has already retried for as long as a call may wait. */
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
