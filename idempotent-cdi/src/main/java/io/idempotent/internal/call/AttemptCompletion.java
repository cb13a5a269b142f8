// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.call;

import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Supplier;

import io.idempotent.IdempotencyEvent.Outcome;
import io.idempotent.Recovery;
import io.idempotent.ResultNotStorableException;
import io.idempotent.TransactionLostException;
import io.idempotent.internal.call.Transaction.End;
import io.idempotent.internal.result.OutcomeFormat;
import io.idempotent.spi.Completion;
import io.idempotent.spi.PendingAnswer;
import org.jspecify.annotations.Nullable;

/**
 * Ends attempts. What becomes of the record follows from two ends, that of the transaction in which the commit point ran and
 * that of the method. A checked exception can commit, and a normal return can roll back, so neither end alone says anything.
 * {@link #step} is this table:
 *
 * <pre>
 *   transaction            method                      step       the caller gets
 *   none                   returned                    COMPLETE   its result
 *   none                   threw what replayOn lists   COMPLETE   its exception
 *   none                   was given up                LEAVE      its exception
 *   none                   threw anything else         RELEASE    its exception
 *   committed              any                         ANNOUNCE   its result or exception
 *   rolled back, unknown   returned                    RELEASE    TransactionLostException; its result if it had committed
 *   rolled back, unknown   threw what replayOn lists   COMPLETE   its exception
 *   rolled back, unknown   threw anything else         RELEASE    its exception; its result if it had committed
 * </pre>
 *
 * <p>Where a request waits for the attempt, its answer is the third end: see {@link RequestAttempt}. The {@link OutcomeRecorder}
 * takes the step. A claim needs no table: its record commits or rolls back with its transaction.
 */
final class AttemptCompletion {
    private static final System.Logger LOG = System.getLogger("io.idempotent");

    private final Renewals renewals;
    private final Executor background;
    private final EventPublisher events;
    private final OutcomeRecorder recorder;

    AttemptCompletion(Renewals renewals, Executor background, EventPublisher events, OutcomeRecorder recorder) {
        this.renewals = renewals;
        this.background = background;
        this.events = events;
        this.recorder = recorder;
    }

    /** What is done with the record. */
    enum Step {
        /** The transaction has recorded the outcome: only the faster parts of the store are told. */
        ANNOUNCE,
        /** Records the outcome now, in a transaction of its own. */
        COMPLETE,
        /**
         * Frees the key, or puts it in doubt under RECONCILE where the business had begun. The store knows better where the
         * transaction did commit.
         */
        RELEASE,
        /** The end of the lease, or a reconciler, decides; a business that never began frees the key. */
        LEAVE
    }

    /** How a method ended. */
    enum MethodEnd {
        RETURNED,
        /** It threw what the operation lists as a result. */
        REJECTED,
        /** Its caller stopped waiting for it: it may be at work yet. */
        ABANDONED,
        FAILED
    }

    /**
     * The table.
     *
     * @param transaction how it ended, if there was one
     * @param method how it ended
     */
    static Step step(End transaction, MethodEnd method) {
        return switch (transaction) {
            case COMMITTED -> Step.ANNOUNCE;
            case NONE ->
                switch (method) {
                    case RETURNED, REJECTED -> Step.COMPLETE;
                    case ABANDONED -> Step.LEAVE;
                    case FAILED -> Step.RELEASE;
                };
            case ROLLED_BACK, UNKNOWN -> method == MethodEnd.REJECTED ? Step.COMPLETE : Step.RELEASE;
        };
    }

    /**
     * What an answer by itself says of the record. An error of the server can hide an effect, unless a transaction or the program
     * tells more.
     */
    static Step step(PendingAnswer.Kind answer, Recovery recovery, boolean isInTransaction) {
        boolean reconciles = recovery == Recovery.RECONCILE;
        boolean isRetried = recovery == Recovery.RETRY && !isInTransaction;
        return switch (answer) {
            case SUCCESS, REFUSAL, LISTED -> Step.COMPLETE;
            case NOT_DONE -> Step.RELEASE;
            case UNAVAILABLE -> reconciles ? Step.LEAVE : Step.RELEASE;
            case ERROR -> reconciles ? Step.LEAVE : isRetried ? Step.RELEASE : Step.COMPLETE;
        };
    }

    // The ends, as they become known.

    /** The method returned. */
    void returned(Attempt attempt, @Nullable Object result) {
        if (!attempt.isInTransaction()) {
            end(attempt, End.NONE, methodEnd(attempt, result), () -> successOrGone(attempt, result));
            return;
        }
        Supplier<Completion> gone = attempt.call()::gone;
        Optional<End> end = attempt.transactionEnd(later -> endLater(attempt, later, MethodEnd.RETURNED, gone));
        boolean isLost = end.isPresent() && !end(attempt, end.get(), MethodEnd.RETURNED, gone);
        if (isLost && attempt.business().hasResult() && attempt.outcomes().kind(result) == PendingAnswer.Kind.SUCCESS) {
            // Many containers roll back in silence what was only marked for it: the result would speak of a lost
            // effect.
            throw new TransactionLostException(attempt.operationName());
        }
    }

    /** Outside of transactions. What something else answered, as a fallback after a time-out, does not end the method. */
    private static MethodEnd methodEnd(Attempt attempt, @Nullable Object result) {
        if (!attempt.business().hasResult()) {
            return attempt.business().isLeftAtWork() ? MethodEnd.ABANDONED : MethodEnd.FAILED;
        }
        boolean isDone = attempt.answered(attempt.outcomes().kind(result)) == Step.COMPLETE;
        return isDone ? MethodEnd.RETURNED : MethodEnd.FAILED;
    }

    /**
     * The method, or the commit after it, failed.
     *
     * @return whether the caller gets the business's result all the same: its commit failed for the caller, yet was done
     */
    boolean failed(Attempt attempt, Throwable failure) {
        MethodEnd method = methodEnd(attempt, failure);
        Supplier<Completion> outcome = () -> attempt.call().failure(failure);
        Optional<End> end = attempt.transactionEnd(later -> endLater(attempt, later, method, outcome));
        if (end.isEmpty()) {
            return false;
        }
        try {
            boolean isDone = end(attempt, end.get(), method, outcome);
            boolean seemedLost = end.get() == End.ROLLED_BACK || end.get() == End.UNKNOWN;
            return isDone && seemedLost && attempt.hasReturned();
        } catch (RuntimeException | Error unrecorded) {
            // The application's exception leaves untouched.
            failure.addSuppressed(unrecorded);
            return false;
        }
    }

    private static MethodEnd methodEnd(Attempt attempt, Throwable failure) {
        // What a business threw that had returned already, its commit threw. A time-out behind a rejection decided
        // nothing.
        if (!attempt.hasReturned()
                && attempt.outcomes().isRejection(failure)
                && !BusinessRuns.mayHideWork(failure.getCause())) {
            return MethodEnd.REJECTED;
        }
        if (!attempt.hasReturned() && isAnswerOfASuccess(attempt, failure)) {
            return MethodEnd.REJECTED;
        }
        return attempt.business().mayBeAtWorkAfter(failure) ? MethodEnd.ABANDONED : MethodEnd.FAILED;
    }

    /** As a redirect is thrown. Where a transaction rolls back, it speaks of an effect that is not there. */
    private static boolean isAnswerOfASuccess(Attempt attempt, Throwable failure) {
        return !attempt.isInTransaction()
                && attempt.request().isPresent()
                && attempt.outcomes().kindOfFailure(failure) == PendingAnswer.Kind.SUCCESS;
    }

    /** It is not known whether the method had, or will have, its effect. */
    void unknown(Attempt attempt) {
        conclude(attempt, Step.LEAVE);
    }

    /**
     * The transaction of a method that had already left ended now, on whatever thread; the caller has had the business's own
     * answer.
     */
    private void endLater(Attempt attempt, End transaction, MethodEnd method, Supplier<Completion> outcome) {
        Runnable end = () -> {
            try {
                end(attempt, transaction, method, outcome);
            } catch (RuntimeException | Error unrecorded) {
                LOG.log(System.Logger.Level.WARNING, "The end of a call was not recorded.", unrecorded);
            }
        };
        boolean needsDatabase = !attempt.isClaimed()
                && (transaction != End.COMMITTED || attempt.completion().isEmpty() || attempt.givesTokenBack());
        if (needsDatabase && attempt.store().completesInTransaction()) {
            // Not possible while a transaction ends.
            renewals.remove(attempt);
            try {
                background.execute(end);
            } catch (RejectedExecutionException stopping) {
                LOG.log(
                        System.Logger.Level.WARNING,
                        "The end of a call of operation '" + attempt.operationName()
                                + "' was not recorded; its lease ends it.",
                        stopping);
            }
        } else {
            end.run();
        }
    }

    /** Takes the step of the table; tells whether the call is done. */
    private boolean end(Attempt attempt, End transaction, MethodEnd method, Supplier<Completion> outcome) {
        if (attempt.isClaimed()) {
            return recorder.finishClaim(attempt, transaction);
        }
        Step step = step(transaction, method);
        if (step == Step.RELEASE) {
            return released(attempt, transaction);
        }
        if (step == Step.COMPLETE) {
            attempt.record(recordable(attempt, outcome));
        }
        return conclude(attempt, step);
    }

    private Completion recordable(Attempt attempt, Supplier<Completion> outcome) {
        try {
            return outcome.get();
        } catch (RuntimeException unstorable) {
            close(attempt);
            recorder.release(attempt);
            throw unstorable;
        }
    }

    /** At once, since it may turn out that the call is done; or with an answer that can make the failure a result. */
    private boolean released(Attempt attempt, End transaction) {
        boolean isKnown = transaction != End.UNKNOWN;
        if (isKnown && !attempt.hasReturned() && attempt.outcomes().mayListAnswers()) {
            return conclude(attempt, Step.RELEASE);
        }
        close(attempt);
        if (isKnown || attempt.store().completesInTransaction() || attempt.endsInDoubt()) {
            return recorder.release(attempt);
        }
        // A store that takes no part in a transaction cannot tell how that ended.
        LOG.log(
                System.Logger.Level.WARNING,
                "It is not known how the transaction of a call of operation '" + attempt.operationName()
                        + "' ended; its key is free when the lease ends.");
        events.ended(attempt, Outcome.UNKNOWN);
        return false;
    }

    /** Takes the step now, or with the answer of the request. */
    private boolean conclude(Attempt attempt, Step step) {
        Optional<RequestAttempt> request = attempt.request();
        if (request.isPresent()) {
            request.get().left(step);
        } else {
            recorder.finish(attempt, step, Optional.empty());
        }
        return step == Step.ANNOUNCE || step == Step.COMPLETE;
    }

    /** Nothing waits for the answer any more. */
    private void close(Attempt attempt) {
        recorder.close(attempt);
        attempt.request().ifPresent(RequestAttempt::settled);
    }

    /** The effect is there already: a result that cannot be kept must not make it look undone. */
    private static Completion successOrGone(Attempt attempt, @Nullable Object result) {
        try {
            return attempt.success(result);
        } catch (ResultNotStorableException unstorable) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "Duplicates of this call will get no result. " + OutcomeFormat.told(unstorable));
            return attempt.call().gone();
        }
    }
}
