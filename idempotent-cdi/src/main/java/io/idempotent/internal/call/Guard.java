// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.call;

import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

import io.idempotent.Durability;
import io.idempotent.IdempotencyEvent.Outcome;
import io.idempotent.IdempotencyException;
import io.idempotent.OperationInProgressException;
import io.idempotent.Recovery;
import io.idempotent.TransactionLostException;
import io.idempotent.WhenInProgress;
import io.idempotent.internal.call.Gate.Decision;
import io.idempotent.spi.Beginning;
import io.idempotent.spi.Bytes;
import org.jspecify.annotations.Nullable;

/**
 * The protocol of a guarded call: begin, run, end. It is driven from two places, outside and inside of the business's
 * transaction. Thread-safe.
 */
public final class Guard {
    private final Supplier<Optional<Transaction>> transactions;
    private final Gate gate;
    private final CommitPoint commitPoint;
    private final OutcomeRecorder recorder;
    private final AttemptCompletion completion;
    private final Executor background;
    private final EventPublisher events;

    /**
     * A guard.
     *
     * @param transactions tells the transaction of the calling thread, if it is in one
     * @param renewals prolongs leases
     * @param waiting lets duplicates wait
     * @param background runs what cannot be done while a transaction ends
     * @param ticker the clock of leases
     * @param events tells what becomes of calls
     */
    public Guard(
            Supplier<Optional<Transaction>> transactions,
            Renewals renewals,
            Waiters waiting,
            Executor background,
            LongSupplier ticker,
            EventPublisher events) {
        this.transactions = transactions;
        this.gate = new Gate(transactions, renewals, waiting, ticker, events);
        this.commitPoint = new CommitPoint(transactions);
        this.recorder = new OutcomeRecorder(renewals, background, events);
        this.completion = new AttemptCompletion(renewals, background, events, recorder);
        this.background = background;
        this.events = events;
    }

    /** A guarded method with all that lies around it. */
    @FunctionalInterface
    public interface Business {

        /**
         * Runs it.
         *
         * @param attempt the attempt under which it runs; empty where the call joins one that runs around it
         * @return its result, or the stage of its result to come
         * @throws Exception whatever it throws
         */
        @Nullable
        Object proceed(Optional<Attempt> attempt) throws Exception;
    }

    /** The innermost attempt that runs on the calling thread. */
    public Optional<Attempt> innermost() {
        return gate.innermost();
    }

    // Outside of the transaction.

    /**
     * Runs the business, or answers from the first call, or refuses by an exception.
     *
     * @param call the call
     * @param business what to run
     * @return the result, of this or of the first call; the stage of it where the operation {@linkplain Operation#isStaged is
     *     staged}
     * @throws Exception what the business threw, or why the call is refused
     */
    public @Nullable Object outside(Call call, Business business) throws Exception {
        boolean isStaged = call.operation().isStaged();
        long begin = events.begin();
        Decision decision;
        try {
            decision = decided(() -> gate.decide(call), call, begin);
        } catch (OperationInProgressException inProgress) {
            Object nothing = skipped(call, inProgress);
            return isStaged ? CompletableFuture.completedFuture(nothing) : nothing;
        }
        if (decision.outcome().isPresent()) {
            Bytes outcome = decision.outcome().get();
            return isStaged ? replayedStage(call, outcome, begin) : replayed(call, outcome, begin);
        }
        return decision.attempt().isPresent()
                ? run(decision.attempt().get(), business)
                : business.proceed(Optional.empty());
    }

    private Decision decided(Supplier<Decision> gate, Call call, long begin) {
        Decision decision;
        try {
            decision = gate.get();
        } catch (IdempotencyException refusal) {
            events.refused(call, refusal, begin);
            throw refusal;
        }
        if (decision.tookOver()) {
            events.tell(call, Outcome.TAKEN_OVER, begin);
        }
        return decision;
    }

    /** A duplicate that was refused returns at once, without a result, where its operation wants that. */
    private static @Nullable Object skipped(Call call, OperationInProgressException inProgress) {
        if (call.definition().whenInProgress() == WhenInProgress.SKIP) {
            return null;
        }
        throw inProgress;
    }

    private @Nullable Object replayed(Call call, Bytes outcome, long begin) throws Exception {
        Object result;
        try {
            result = call.operation().outcomes().replay(outcome);
        } catch (IdempotencyException noAnswer) {
            events.refused(call, noAnswer, begin);
            throw noAnswer;
        } catch (Exception rejection) {
            events.answered(call, outcome, begin);
            throw rejection;
        }
        events.answered(call, outcome, begin);
        return result;
    }

    private CompletionStage<@Nullable Object> replayedStage(Call call, Bytes outcome, long begin) {
        try {
            return CompletableFuture.completedFuture(replayed(call, outcome, begin));
        } catch (Exception failure) {
            return CompletableFuture.failedFuture(failure);
        }
    }

    private @Nullable Object run(Attempt attempt, Business business) throws Exception {
        return attempt.call().operation().isStaged() ? start(attempt, business) : finish(attempt, business);
    }

    private @Nullable Object finish(Attempt attempt, Business business) throws Exception {
        Object result;
        try {
            result = gate.during(attempt, () -> business.proceed(Optional.of(attempt)));
            withdrawUnbegun(attempt);
        } catch (Throwable failure) {
            withdrawUnbegun(attempt);
            if (completion.failed(attempt, failure)) {
                return attempt.returnedValue();
            }
            Optional<RuntimeException> refusal = attempt.refusal();
            if (refusal.isPresent()) {
                throw refusal.get();
            }
            throw failure;
        }
        completion.returned(attempt, result);
        return result;
    }

    /** What lies between may have kept the business from running, or answered in its place. */
    private void withdrawUnbegun(Attempt attempt) {
        if (attempt.isClaimed()
                && attempt.completion().isEmpty()
                && attempt.business().endsUnbegun()) {
            commitPoint.withdraw(attempt);
        }
    }

    // A call that claims its key in its own transaction. There it is a joined call like any other.

    /** Whether {@link #outside} is to be called only when the operation's own transaction has begun. */
    public boolean claimsInOwnTransaction(Operation operation) {
        return operation.definition().durability() == Durability.CLAIMED
                && transactions.get().isEmpty();
    }

    /**
     * Runs the transaction of such a call. Some containers return the result of a transaction that they have rolled back.
     *
     * @param transaction begins the transaction, guards the call in it, and ends it
     * @param last tells the attempt of the last transaction, if that had one
     */
    public static @Nullable Object requiringCommit(
            Callable<? extends @Nullable Object> transaction, Supplier<Optional<Attempt>> last) throws Exception {
        Object result;
        try {
            result = transaction.call();
        } catch (Exception failure) {
            throw last.get().<Exception>flatMap(Attempt::refusal).orElse(failure);
        }
        Optional<Attempt> lost = last.get().filter(attempt -> attempt.hasReturned() && !attempt.hasCommitted());
        if (lost.isPresent()) {
            throw new TransactionLostException(lost.get().operationName());
        }
        return result;
    }

    // Requests, whose attempts end with their answers.

    /**
     * Begins the call that came with a request, or finds what it is answered with.
     *
     * @param call the call
     * @param service how it will be served
     * @return the attempt, or what is kept of the first one
     * @throws IdempotencyException why the call is refused
     */
    public Beginning begin(Call call, RequestAttempt.Service service) {
        long begin = events.begin();
        Decision decision = decided(() -> gate.decideOnRequest(call), call, begin);
        if (decision.outcome().isPresent()) {
            return kept(call, decision.outcome().get(), begin);
        }
        Attempt attempt = decision.attempt()
                .orElseThrow(
                        () -> new IllegalStateException("A request cannot be a part of the call that it came with"));
        if (service == RequestAttempt.Service.ALONE) {
            // No interceptor tells when its business begins.
            attempt.business().assumeBegun();
        }
        RequestAttempt request = new RequestAttempt(attempt, recorder, service);
        attempt.endsWith(request);
        return Beginning.begun(request);
    }

    private Beginning kept(Call call, Bytes outcome, long begin) {
        try {
            Beginning kept = call.operation().outcomes().beginning(outcome);
            events.answered(call, outcome, begin);
            return kept;
        } catch (IdempotencyException noAnswer) {
            events.refused(call, noAnswer, begin);
            throw noAnswer;
        }
    }

    /** Tells that a request runs without a guard. */
    public void unguarded(String operation, Optional<String> tenant) {
        events.unguarded(operation, tenant);
    }

    /** Runs the business that has joined the attempt of its request. */
    public @Nullable Object joined(RequestAttempt request, Business business) throws Exception {
        return run(request.attempt(), business);
    }

    /**
     * As {@link #joined} for a business that returns nothing and answers later, by other means.
     *
     * @param request the attempt that the business has joined
     * @param business what to start
     * @param answer completed with what it answers
     * @return the same, completed when it is recorded
     * @throws Exception why the business did not start
     */
    public CompletionStage<? extends @Nullable Object> joinedSuspended(
            RequestAttempt request, Business business, CompletionStage<@Nullable Object> answer) throws Exception {
        return start(request.attempt(), attempt -> {
            business.proceed(attempt);
            return request.attempt().business().noted(answer);
        });
    }

    // Inside of the transaction, if there is one.

    /** Whether a durable operation relies on a transaction, since it names no recovery, and the calling thread is in none. */
    public boolean missesTransaction(Operation operation) {
        return operation.definition().recovery() == Recovery.UNSPECIFIED
                && operation.store().completesInTransaction()
                && transactions.get().isEmpty();
    }

    /** Runs the business and takes the commit point. */
    public @Nullable Object inside(Attempt attempt, Callable<? extends @Nullable Object> business) throws Exception {
        return commitPoint(attempt, () -> attempt.run(business));
    }

    /**
     * The same where something can lie between the transaction and the business.
     *
     * @param attempt the attempt that {@link #outside} began
     * @param rest {@linkplain Attempt#run runs} the business, or answers in its place
     * @return the result
     * @throws Exception what the rest threw, or why its transaction must not commit
     */
    public @Nullable Object commitPoint(Attempt attempt, Callable<? extends @Nullable Object> rest) throws Exception {
        return commitPoint.around(attempt, rest);
    }

    // A business that goes on after its method returned. Its attempt ends when its stage does, and never with a
    // transaction: the thread that completes a stage is in none, or in that of another call.

    private CompletionStage<? extends @Nullable Object> start(Attempt attempt, Business business) throws Exception {
        Object stage;
        try {
            stage = gate.during(attempt, () -> business.proceed(Optional.of(attempt)));
        } catch (Throwable failure) {
            // What lies between may have failed after it gave the method to another thread.
            if (attempt.business().mayBeAtWork()) {
                completion.unknown(attempt);
            } else {
                completion.failed(attempt, failure);
            }
            throw failure;
        }
        if (stage instanceof CompletionStage<?> started) {
            return recorded(attempt, started);
        }
        completion.unknown(attempt);
        throw new NullPointerException("A guarded method returned null for a stage");
    }

    /**
     * The stage that the caller gets: it completes when the end is recorded. To cancel it gives up the answer, not the
     * business, which would go on all the same.
     */
    private CompletableFuture<@Nullable Object> recorded(
            Attempt attempt, CompletionStage<? extends @Nullable Object> business) {
        CompletableFuture<@Nullable Object> answer = new CompletableFuture<>();
        Thread caller = Thread.currentThread();
        AtomicBoolean hasReturned = new AtomicBoolean();
        business.whenComplete((result, failure) -> {
            Runnable end = () -> end(attempt, result, failure, answer);
            if (!hasReturned.get() && Thread.currentThread() == caller) {
                // The method returned a completed stage, and its caller gets one.
                end.run();
            } else {
                handOff(end);
            }
        });
        hasReturned.set(true);
        return answer;
    }

    /** A stage can be completed on an event loop, which must not wait for a store. */
    private void handOff(Runnable end) {
        try {
            background.execute(end);
        } catch (RejectedExecutionException stopping) {
            end.run();
        }
    }

    private void end(
            Attempt attempt,
            @Nullable Object result,
            @Nullable Throwable failure,
            CompletableFuture<@Nullable Object> answer) {
        try {
            if (failure == null) {
                completion.returned(attempt, result);
                answer.complete(result);
            } else {
                Throwable own = unwrapped(failure);
                completion.failed(attempt, own);
                answer.completeExceptionally(own);
            }
        } catch (RuntimeException | Error unrecorded) {
            answer.completeExceptionally(unrecorded);
        }
    }

    /** Without what stages and futures put around the failure of the business. */
    private static Throwable unwrapped(Throwable failure) {
        Throwable cause = failure.getCause();
        boolean isWrapping = failure instanceof CompletionException || failure instanceof ExecutionException;
        return isWrapping && cause != null ? unwrapped(cause) : failure;
    }
}
