// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.call;

import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import java.util.function.Supplier;

import io.idempotent.IdempotencyException;
import io.idempotent.OperationInProgressException;
import io.idempotent.Refusal;
import io.idempotent.WhenInProgress;
import io.idempotent.internal.attempt.Attempt;
import io.idempotent.internal.attempt.CommitPoint;
import io.idempotent.internal.attempt.EventPublisher;
import io.idempotent.internal.attempt.JoinedCalls;
import io.idempotent.internal.attempt.OutcomeRecorder;
import io.idempotent.internal.operation.Call;
import io.idempotent.internal.operation.Operation;
import io.idempotent.internal.operation.TransactionRules;
import io.idempotent.internal.state.CallState;
import io.idempotent.internal.state.CompletionDecision;
import io.idempotent.internal.state.CompletionDecision.CallerResult;
import io.idempotent.internal.state.CompletionPolicy;
import io.idempotent.internal.state.ResultState;
import io.idempotent.internal.state.Transaction;
import io.idempotent.spi.Bytes;
import org.jspecify.annotations.Nullable;

/**
 * Drives a call from the three places that see it: outside its transaction, inside it, and at the method. A driver reports events and
 * delivers what {@link CompletionPolicy} decides. Thread-safe.
 */
public abstract sealed class CallDriver permits SyncDriver, AsyncDriver {
    final Supplier<Optional<Transaction>> transactions;
    final Gate gate;
    final OutcomeRecorder recorder;
    private final EventPublisher events;
    private final Supplier<Optional<JoinedCalls>> resources;

    CallDriver(
            Supplier<Optional<Transaction>> transactions,
            Gate gate,
            OutcomeRecorder recorder,
            EventPublisher events,
            Supplier<Optional<JoinedCalls>> resources) {
        this.transactions = transactions;
        this.gate = gate;
        this.recorder = recorder;
        this.events = events;
        this.resources = resources;
    }

    /** An idempotent method with the interceptors around it. */
    @FunctionalInterface
    public interface Invocation {

        /**
         * Runs it.
         *
         * @param attempt the attempt under which it runs; empty if the call is part of one that runs around it
         * @return its result, or the stage of its result
         * @throws Exception whatever it throws
         */
        @Nullable
        Object proceed(Optional<Attempt> attempt) throws Exception;
    }

    /** What is known of the caller. */
    public enum Caller {
        /** It may own the present transaction. */
        UNKNOWN,
        /** It has no transaction, like a timer: the present one has begun for this call. */
        WITHOUT_TRANSACTION;

        /** Returns whether a transaction that the outer interceptor finds may be the caller's. */
        boolean mayOwnTransaction(Operation operation) {
            return this == UNKNOWN && operation.rules().start() != TransactionRules.Start.FOR_EACH_CALL;
        }
    }

    /**
     * Outside the transaction: runs the invocation, replays the first call's result, or rejects the call.
     *
     * @throws Exception what the invocation threw, or why the call is rejected
     */
    public final @Nullable Object call(Call call, Caller caller, Invocation invocation) throws Exception {
        return call(call, caller, invocation, skipped -> {});
    }

    /** The same for a caller that wants to know if its call is skipped, and why. */
    public final @Nullable Object call(Call call, Caller caller, Invocation invocation, Consumer<Exception> skipped)
            throws Exception {
        return after(call, () -> admit(call, caller, invocation, skipped));
    }

    /** The first half of a call, which waits for the store. */
    @FunctionalInterface
    interface Admission {
        /** Returns the second half, which must be called: it runs the invocation, or returns what is replayed. */
        Callable<@Nullable Object> decide() throws Exception;
    }

    /** Runs both halves of a call. */
    @Nullable
    Object after(Call call, Admission admission) throws Exception {
        return admission.decide().call();
    }

    private Callable<@Nullable Object> admit(
            Call call, Caller caller, Invocation invocation, Consumer<Exception> skipped) throws Exception {
        long begin = events.begin();
        Gate.Decision decision;
        try {
            decision = gate.admit(call, caller, begin);
        } catch (OperationInProgressException inProgress) {
            if (call.definition().whenInProgress() == WhenInProgress.SKIP) {
                skipped.accept(inProgress);
                return () -> immediately(call.operation().outcomes()::skipped);
            }
            throw inProgress;
        }
        if (decision instanceof Gate.Decision.Run run) {
            return () -> run(run.attempt(), caller, invocation);
        }
        if (decision instanceof Gate.Decision.Replay replay) {
            Object replayed = immediately(() -> replayed(call, replay.outcome(), begin));
            return () -> replayed;
        }
        return () -> invocation.proceed(Optional.empty());
    }

    /**
     * Inside the transaction, if there is one.
     *
     * @param rest calls {@link #atMethod}, or responds in the method's place
     * @throws Exception what the rest threw, or why its transaction must not commit
     */
    public abstract @Nullable Object inTransaction(Attempt attempt, Callable<? extends @Nullable Object> rest)
            throws Exception;

    /**
     * Around the method itself.
     *
     * @throws Exception what the method threw, or that it may no longer start
     */
    public abstract @Nullable Object atMethod(Attempt attempt, Callable<? extends @Nullable Object> method)
            throws Exception;

    /** The same work, which marks its transaction before the commit point sees what {@link TransactionRules#rollbackOn} lists. */
    public final Callable<@Nullable Object> withRollback(
            Operation operation, Callable<? extends @Nullable Object> work) {
        return () -> {
            try {
                return work.call();
            } catch (Throwable failure) {
                if (operation.rules().rollsBack(failure)) {
                    transactions.get().ifPresent(Transaction::setRollbackOnly);
                }
                throw failure;
            }
        };
    }

    /** Runs the invocation, and ends the attempt with it. */
    abstract @Nullable Object complete(Attempt attempt, Callable<? extends @Nullable Object> invocation)
            throws Exception;

    /** A result that needs no run, in the form that the method returns. */
    abstract @Nullable Object immediately(Callable<? extends @Nullable Object> result) throws Exception;

    final @Nullable Object run(Attempt attempt, Caller caller, Invocation invocation) throws Exception {
        return complete(attempt, entering(attempt, caller, invocation));
    }

    /** The invocation as the innermost one of its thread. Notes which transaction may be the caller's. */
    final Callable<@Nullable Object> entering(Attempt attempt, Caller caller, Invocation invocation) {
        return () -> {
            Optional<Transaction> callers =
                    caller.mayOwnTransaction(attempt.call().operation()) ? transactions.get() : Optional.empty();
            attempt.report(state -> state.calledIn(callers));
            callers.filter(this::mayBeOfResource)
                    .flatMap(any -> resources.get())
                    .ifPresent(calls -> calls.add(attempt));
            return gate.during(attempt, () -> invocation.proceed(Optional.of(attempt)));
        };
    }

    /** An idempotent call around this one would be stored in spite of a rollback, unless it is in the same transaction. */
    private boolean mayBeOfResource(Transaction callers) {
        return gate.innermost().map(outer -> outer.state().isIn(callers)).orElse(true);
    }

    private @Nullable Object replayed(Call call, Bytes outcome, long begin) throws Exception {
        Object result;
        try {
            result = call.operation().outcomes().replay(outcome);
        } catch (IdempotencyException noResult) {
            events.rejected(call, noResult, begin);
            throw noResult;
        } catch (Exception replayedException) {
            events.replayed(call, outcome, begin);
            throw replayedException;
        }
        events.replayed(call, outcome, begin);
        return result;
    }

    /** Reports that the call returned, and throws if its result must not reach the caller. */
    final void returned(Attempt attempt, Optional<Attempt> outer, @Nullable Object result) {
        CallState exit = attempt.returned(result);
        require(attempt, recorder.report(attempt, state -> state.exited(exit)).caller());
        outer.ifPresent(around -> around.innerCalls().returned(attempt));
    }

    static void require(Attempt attempt, CallerResult result) {
        Optional<RuntimeException> instead = exception(attempt, result);
        if (instead.isPresent()) {
            throw instead.get();
        }
    }

    /** Reports that the call threw. Its exception leaves untouched, with whatever else goes wrong suppressed under it. */
    static CallerResult threw(Attempt attempt, Throwable failure, Supplier<CompletionDecision> report) {
        try {
            CallerResult result = report.get().caller();
            if (result != CallerResult.VETO) {
                require(attempt, result);
            }
            return result;
        } catch (RuntimeException | Error unrecorded) {
            failure.addSuppressed(unrecorded);
            return CallerResult.UNCHANGED;
        }
    }

    private static Optional<RuntimeException> exception(Attempt attempt, CallerResult result) {
        return switch (result) {
            case UNCHANGED, RECOVERED -> Optional.empty();
            case TRANSACTION_LOST -> Optional.of(CommitPoint.lostAfterReturn(attempt));
            case LEASE_LOST -> Optional.of(IdempotencyException.of(Refusal.LEASE_LOST, attempt.operationName()));
            case UNSTORABLE ->
                Optional.of(((ResultState.Unstorable) attempt.state().result()).reason());
            case VETO -> Optional.of(((ResultState.Vetoed) attempt.state().result()).reason());
        };
    }
}
