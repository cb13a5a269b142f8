// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.protocol;

import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import java.util.function.Supplier;

import io.idempotent.IdempotencyException;
import io.idempotent.Refusal;
import io.idempotent.internal.protocol.CompletionDecision.CallerResult;
import io.idempotent.internal.protocol.operation.Call;
import io.idempotent.internal.protocol.operation.Operation;
import io.idempotent.internal.protocol.operation.TransactionRules;
import org.jspecify.annotations.Nullable;

/**
 * Drives a call at the three points at which it is intercepted: outside its transaction ({@link #call}), inside the
 * transaction ({@link #inTransaction}), and directly around the method ({@link #atMethod}). A driver reports what
 * happens to the call's {@link Attempt}, and gives the caller the result that {@code CompletionPolicy} decides on.
 * Thread-safe.
 */
public abstract class CallDriver {
    protected final Supplier<Optional<Transaction>> transactions;
    protected final AttemptStack stack;
    protected final OutcomeRecorder recorder;
    final Gate gate;

    private final EventPublisher events;
    private final Supplier<Optional<JoinedCalls>> joinedCalls;

    protected CallDriver(DriverContext context, Supplier<Optional<JoinedCalls>> joinedCalls) {
        this.transactions = context.transactions();
        this.gate = context.gate();

        this.stack = context.stack();
        this.recorder = context.recorder();
        this.events = context.events();
        this.joinedCalls = joinedCalls;
    }

    /** The rest of an intercepted call: the idempotent method and the remaining interceptors around it. */
    @FunctionalInterface
    public interface Invocation {

        /**
         * Runs the remaining interceptors and the method.
         *
         * @param attempt the attempt under which the method runs; empty if the call is a part of an enclosing call with
         *     the same key
         * @return the method's result, or the stage of that result
         * @throws Exception whatever the method or an interceptor throws
         */
        @Nullable
        Object proceed(Optional<Attempt> attempt) throws Exception;
    }

    /** Describes whether the caller of an idempotent method may have a transaction of its own. */
    public enum Caller {
        /** The current transaction, if there is one, may belong to the caller. */
        UNKNOWN,
        /** The caller, for example a timer, has no transaction. So the current transaction has begun for this call. */
        WITHOUT_TRANSACTION;

        /**
         * Returns whether a transaction that is already active when the call reaches the library's first interceptor
         * may belong to the caller. Otherwise the container has begun that transaction for this call.
         */
        public boolean mayOwnTransaction(Operation operation) {
            return this == UNKNOWN && operation.rules().start() != TransactionRules.Start.FOR_EACH_CALL;
        }
    }

    /**
     * Runs the invocation, replays the first call's result, or rejects the call. This method is called outside the
     * method's {@code @Transactional} interceptor.
     *
     * @throws Exception the invocation's exception, or the exception that rejects the call
     */
    public final @Nullable Object call(Call call, Caller caller, Invocation invocation) throws Exception {
        return call(call, caller, invocation, skipped -> {});
    }

    /**
     * Runs, replays or rejects the call. If the call is skipped because its key is in progress, {@code skipped}
     * receives the exception that would otherwise have rejected it.
     */
    public final @Nullable Object call(Call call, Caller caller, Invocation invocation, Consumer<Exception> skipped)
            throws Exception {
        return admitAndRun(call, () -> admit(call, caller, invocation, skipped));
    }

    /** The first half of a call, which asks the store whether the call may run, and so may block. */
    @FunctionalInterface
    public interface FirstHalf {
        /**
         * Asks the store, and returns the second half of the call, which runs the invocation or returns the replayed
         * result. The caller must run that second half.
         */
        Callable<@Nullable Object> decide() throws Exception;
    }

    /**
     * Asks the store whether the call may run, and then runs the call or returns its replayed result.
     * {@code AsyncDriver} overrides this method, so that an event loop does not wait for the store.
     */
    public @Nullable Object admitAndRun(Call call, FirstHalf admission) throws Exception {
        return admission.decide().call();
    }

    private Callable<@Nullable Object> admit(
            Call call, Caller caller, Invocation invocation, Consumer<Exception> skipped) throws Exception {
        long begin = events.begin();
        return switch (gate.admit(call, Gate.Entry.CALL, caller, begin)) {
            case Gate.Decision.Run run -> () -> run(run.attempt(), caller, invocation);
            case Gate.Decision.Join _ -> () -> invocation.proceed(Optional.empty());
            case Gate.Decision.Replay replay -> {
                Object replayed = immediately(() -> replayAndReport(call, replay, begin));
                yield () -> replayed;
            }
            case Gate.Decision.Skip skip -> {
                skip.rejection().ifPresent(skipped);
                yield () -> immediately(call.operation().outcomes()::skipped);
            }
        };
    }

    /**
     * Runs the part of the call that lies inside the method's transaction, if there is one.
     *
     * @param rest calls {@link #atMethod}, or returns a result in the method's place
     * @throws Exception the exception that {@code rest} threw, or an exception that prevents the commit
     */
    public abstract @Nullable Object inTransaction(Attempt attempt, Callable<? extends @Nullable Object> rest)
            throws Exception;

    /**
     * Runs the application's method itself, and reports to the attempt how the method ends.
     *
     * @throws Exception the method's exception, or a rejection if it is too late for the method to start
     */
    public abstract @Nullable Object atMethod(Attempt attempt, Callable<? extends @Nullable Object> method)
            throws Exception;

    /**
     * Wraps the work, so that an exception that {@link TransactionRules#rollbackOn} lists marks the transaction for
     * rollback before the library records the call's outcome.
     */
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

    /** Runs the invocation, and reports its result or exception to the attempt, which may then end. */
    protected abstract @Nullable Object runAndRecord(Attempt attempt, Callable<? extends @Nullable Object> invocation)
            throws Exception;

    /**
     * Returns a result for which the method does not run, such as a replay. The driver of an asynchronous method wraps
     * the result in a completed stage.
     */
    public abstract @Nullable Object immediately(Callable<? extends @Nullable Object> result) throws Exception;

    public final @Nullable Object run(Attempt attempt, Caller caller, Invocation invocation) throws Exception {
        return runAndRecord(attempt, entering(attempt, caller, invocation));
    }

    /**
     * Wraps the invocation, so that nested calls and {@code IdempotencyContext} find its attempt on the thread while it
     * runs. The wrapper first tells the attempt which transaction, if any, may belong to the caller.
     */
    public final Callable<@Nullable Object> entering(Attempt attempt, Caller caller, Invocation invocation) {
        return () -> {
            Optional<Transaction> callers =
                    caller.mayOwnTransaction(attempt.call().operation()) ? transactions.get() : Optional.empty();
            attempt.report(state -> state.calledIn(callers));
            callers.ifPresent(
                    joined -> joinedCalls.get().ifPresent(calls -> calls.add(attempt, isApartFromOuterCall(joined))));
            if (callers.isEmpty() || attempt.outcomes().request().isPresent()) {
                checkCommitOfEjb(attempt);
            }
            return stack.during(attempt, () -> invocation.proceed(Optional.of(attempt)));
        };
    }

    private boolean isApartFromOuterCall(Transaction transaction) {
        return stack.innermost()
                .filter(outer -> !outer.state().isIn(transaction))
                .isPresent();
    }

    /** An EJB's own transaction ends after the interceptors, so only an HTTP response can report a lost commit. */
    private void checkCommitOfEjb(Attempt attempt) {
        if (attempt.call().operation().rules().start() != TransactionRules.Start.BETWEEN_INTERCEPTORS) {
            joinedCalls.get().ifPresent(calls -> calls.checkCommit(attempt, recorder));
        }
    }

    private @Nullable Object replayAndReport(Call call, Gate.Decision.Replay replay, long begin) throws Exception {
        Object result;
        try {
            result = call.operation().outcomes().reader(replay.requester()).replay(replay.outcome());
        } catch (IdempotencyException noResult) {
            events.rejected(call, noResult, begin);
            throw noResult;
        } catch (Exception replayedException) {
            events.replayed(call, replay.outcome(), begin);
            throw replayedException;
        }
        events.replayed(call, replay.outcome(), begin);
        return result;
    }

    /** Reports to the attempt that the call has returned, and throws if the result must not reach the caller. */
    protected final void returned(Attempt attempt, Optional<Attempt> outer, @Nullable Object result) {
        CallState exit = attempt.returned(result);
        require(attempt, recorder.report(attempt, state -> state.exited(exit)).caller());
        outer.ifPresent(around -> around.innerCalls().returned(attempt));
    }

    public static void require(Attempt attempt, CallerResult result) {
        if (result == CallerResult.TRANSACTION_LOST && attempt.state().isRolledBackUnasked()) {
            attempt.call().operation().warnOfRolledBackSuccess();
        }
        Optional<RuntimeException> instead = exception(attempt, result);
        if (instead.isPresent()) {
            throw instead.get();
        }
    }

    /**
     * Reports to the attempt that the call has thrown. The call's exception is not replaced: any further failure is
     * added to it as suppressed.
     */
    public static CallerResult threw(Attempt attempt, Throwable failure, Supplier<CompletionDecision> report) {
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
