// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.protocol;

import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;

import io.idempotent.TransactionLostException;
import io.idempotent.internal.protocol.store.TransactionGuard;
import io.idempotent.internal.support.settings.Message;
import io.idempotent.spi.Owner;
import io.idempotent.spi.Transition;
import org.jspecify.annotations.Nullable;

/**
 * Asks the database whether the transaction of a call or a batch has really committed, if the transaction manager can
 * report a failed commit as a success ({@link TransactionGuard#mayLoseCommits}). Otherwise it sends no statement.
 *
 * <p>The proof is the call's record. But the record of a lock, a job or a short retention can be replaced or purged
 * right after the commit. Such a transaction also inserts a temporary row, which serves as the proof instead.
 *
 * <p>The check cannot run in the transaction's completion callback, where an exception reaches nobody, and the
 * transaction may still hold its connection. One thread at a time uses an instance.
 */
public final class CommitCheck {
    /** A record with at least this retention is still there when the check reads it. */
    private static final Duration LONG_RETENTION = Duration.ofHours(1);

    private static final String UNCONFIRMED =
            "the transaction manager reported a commit that the database does not confirm, for example because the"
                    + " connection broke or the pool is exhausted. A retry with the same key is safe, unless the operation"
                    + " has RUN_AGAIN; see docs/reference/transactions.md#lost-commits.";

    private final OutcomeRecorder recorder;
    private final Optional<Transaction> callers;
    private final Set<Attempt> attempts = Collections.synchronizedSet(new LinkedHashSet<>());
    private final AtomicReference<@Nullable Proof> proof = new AtomicReference<>();
    private final AtomicBoolean isPending = new AtomicBoolean();

    private record Proof(Attempt attempt, Transaction transaction, Supplier<Transition> query) {}

    /** Creates a check that ignores the transaction {@code callers}, because that one ends after the check. */
    CommitCheck(OutcomeRecorder recorder, Optional<Transaction> callers) {
        this.recorder = recorder;
        this.callers = callers;
    }

    /** Prepares the proof after an attempt has written its result. The items of a batch share one proof. */
    public void resultWritten(Attempt attempt, Transaction transaction) {
        TransactionGuard.of(attempt.call().configuredStore())
                .filter(guard -> guard.mayLoseCommits() && !callers.equals(Optional.of(transaction)))
                .ifPresent(guard -> {
                    Proof earlier = proof.get();
                    if (earlier == null || !earlier.transaction().equals(transaction)) {
                        proof.set(new Proof(attempt, transaction, prepareQuery(attempt, guard)));
                    }
                    attempts.add(attempt);
                });
    }

    private static Supplier<Transition> prepareQuery(Attempt attempt, TransactionGuard guard) {
        boolean leavesRecord =
                attempt.call().hasKey() && !attempt.call().definition().hasPeriod() && hasLongLivedOutcome(attempt);
        // The guard expects no XA branches at READ UNCOMMITTED, where reading the record would prove nothing.
        if (leavesRecord && guard.expectsXaBranches()) {
            return () -> guard.confirmRecord(attempt.hold());
        }
        Owner marker = Owner.fresh();
        CommitPoint.requireApplied(attempt, guard.mark(marker));
        return () -> guard.confirmMarker(marker);
    }

    private static boolean hasLongLivedOutcome(Attempt attempt) {
        return attempt.completion()
                .filter(it -> it.outcome().isPresent() && it.retention().compareTo(LONG_RETENTION) >= 0)
                .isPresent();
    }

    /** Returns whether a commit must not end the attempt yet, because {@link #after} will check it and then end it. */
    boolean holdsBack(Attempt attempt) {
        // A reserving call usually outlasts its transaction. A lock whose transaction began before the call does not.
        AttemptState state = attempt.state();
        boolean endsWithCommit = state.key() == AttemptState.Ownership.CLAIMED || !state.isInProgress();
        return isPending.get() && endsWithCommit && attempts.contains(attempt);
    }

    /** Runs work that begins and ends the transaction, and then the check. An exception of the work takes precedence. */
    @SuppressWarnings("try") // The resource is only there to be closed.
    @Nullable
    Object after(Callable<? extends @Nullable Object> work) throws Exception {
        isPending.set(true);
        try (AutoCloseable check = this::run) {
            return work.call();
        }
    }

    /** Throws as a failed commit does, if a commit was reported and the database does not confirm it. */
    void run() {
        isPending.set(false);
        Proof last = proof.getAndSet(null);
        if (last == null) {
            return;
        }
        Transition reply = last.attempt().state().transaction().endedAs(Transaction.End.COMMITTED)
                ? OutcomeRecorder.runUninterrupted(last.query())
                : Transition.APPLIED;
        boolean isConfirmed = reply == Transition.APPLIED;
        attempts.forEach(attempt -> recorder.report(attempt, state -> isConfirmed ? state : state.commitUnconfirmed()));
        if (!isConfirmed) {
            last.attempt().warnings().each(Message.COMMIT_NOT_CONFIRMED, UNCONFIRMED);
            throw new TransactionLostException(
                    last.attempt().operationName(), UNCONFIRMED, reply.cause().orElse(null));
        }
    }
}
