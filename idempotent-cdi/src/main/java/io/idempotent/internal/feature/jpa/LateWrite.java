// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.feature.jpa;

import java.util.function.Supplier;

import io.idempotent.internal.protocol.Attempt;
import io.idempotent.internal.protocol.CommitPoint;
import io.idempotent.internal.protocol.ResultState.StoreEntry;
import io.idempotent.internal.protocol.Transaction;
import io.idempotent.internal.protocol.TransactionState.Scope;
import io.idempotent.internal.protocol.operation.TransactionRules.Start;
import io.idempotent.internal.server.ejb.EjbContainer;

/**
 * Moves the write of a record from the {@link CommitPoint} into the commit, where it follows JPA's flush.
 *
 * @param placeholder the outcome with which the attempt counts as completed until then
 */
record LateWrite(Attempt attempt, StoreEntry placeholder) {
    /**
     * A caller that shares the transaction goes on before the commit, and may repeat the call. And a call whose lease
     * has expired must be rejected now, because an EJB container hides an exception that is thrown during its commit.
     */
    static boolean isPossible(Attempt attempt) {
        return hasOwnTransaction(attempt)
                && attempt.isOwner()
                && !mayLoseTenant(attempt)
                && FlushedResult.mayWriteDuringCommit(attempt);
    }

    /** An EJB commits after all interceptors, so the tenant by which a datasource routes may be gone by then. */
    private static boolean mayLoseTenant(Attempt attempt) {
        return attempt.call().origin().tenant().isPresent()
                && attempt.call().operation().rules().start() != Start.BETWEEN_INTERCEPTORS;
    }

    /** The scope of an EJB's transaction is only known if the rollback rules have needed it. */
    private static boolean hasOwnTransaction(Attempt attempt) {
        boolean isRequiredEjb = attempt.call().operation().rules().start() == Start.UNLESS_CALLER_HAS_ONE;
        return attempt.state().transaction().scope() == Scope.OWN || (isRequiredEjb && EjbContainer.beganTransaction());
    }

    static LateWrite begin(Attempt attempt, StoreEntry placeholder) {
        attempt.report(state -> state.written(placeholder));
        return new LateWrite(attempt, placeholder);
    }

    /** Registers the step that writes the final outcome. */
    @SuppressWarnings("ReferenceEquality") // The placeholders of two runs are equal.
    void beforeCommit(Transaction transaction, Supplier<StoreEntry> flushed) {
        transaction.beforeCommit(() -> {
            // An interceptor may have run the method again, whose outcome then replaces this one.
            if (attempt.state().result().latest().orElse(null) == placeholder) {
                FlushedResult.orVeto(attempt, () -> write(transaction, flushed.get()));
            }
        });
    }

    /** No code of the application follows this write, so it needs no {@code GuardedTransaction}. */
    private void write(Transaction transaction, StoreEntry entry) {
        attempt.report(state -> state.written(entry));
        CommitPoint.requireApplied(attempt, attempt.steps().write(attempt, entry.completion()));
        attempt.commitCheck().ifPresent(check -> check.resultWritten(attempt, transaction));
    }
}
