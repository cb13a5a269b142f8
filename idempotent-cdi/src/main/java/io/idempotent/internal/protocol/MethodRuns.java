// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.protocol;

import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;

import io.idempotent.IdempotencyException;
import io.idempotent.Refusal;
import io.idempotent.internal.protocol.operation.TimeoutClassifier;
import io.idempotent.internal.support.settings.Message;
import org.jspecify.annotations.Nullable;

/** Runs the method itself, inside all interceptors, and reports how each run ends. */
public final class MethodRuns {
    private static final String AROUND =
            " An interceptor that moves methods to other threads must run outside the @Idempotent interceptor: give it"
                    + " @Priority(Interceptor.Priority.PLATFORM_BEFORE).";

    private MethodRuns() {}

    /** Runs a synchronous method, and reports its result or exception to the attempt. */
    public static @Nullable Object run(Attempt attempt, Callable<? extends @Nullable Object> method) throws Exception {
        try {
            Object result = start(attempt, method);
            boolean wasInterrupted = Thread.currentThread().isInterrupted();
            attempt.report(state -> state.methodReturned(result, wasInterrupted));
            return result;
        } finally {
            // If the method called markNotDone(), mark the transaction for rollback now. Otherwise an interceptor that
            // retries the method in the same transaction would reset that flag, and commit this run's writes.
            AttemptState state = attempt.state();
            if (state.method().runs().isNotDone() && state.transaction() instanceof TransactionState.Active active) {
                active.transaction().setRollbackOnly();
            }
        }
    }

    /**
     * Starts a run of the method. An interceptor may have delayed the run, so this method throws instead if the caller
     * has already got its result, or if the lease has expired and another attempt may hold the key.
     */
    public static @Nullable Object start(Attempt attempt, Callable<? extends @Nullable Object> method)
            throws Exception {
        if (attempt.state().mayStartMethod() && !attempt.isOwner()) {
            throw IdempotencyException.of(Refusal.LEASE_LOST, attempt.operationName());
        }
        if (!attempt.report(AttemptState::methodStarted).mayStartMethod()) {
            throw tooLate(attempt);
        }
        try {
            return method.call();
        } catch (Throwable failure) {
            reportFailure(attempt, failure);
            throw failure;
        } finally {
            if (!attempt.state().isInProgress()) {
                attempt.warnings()
                        .each(
                                Message.METHOD_ON_OTHER_THREAD,
                                "The method ended after its caller had received a result, so a retry can run it again."
                                        + AROUND);
            }
        }
    }

    public static IdempotencyException tooLate(Attempt attempt) {
        String late = "The method did not run, since its caller had already got a result." + AROUND;
        attempt.warnings().each(Message.METHOD_ON_OTHER_THREAD, late);
        return IdempotencyException.of(Refusal.LEASE_LOST, attempt.operationName(), late, null);
    }

    /**
     * Wraps the stage that the method returned, so that its outcome is reported to the attempt before any interceptor
     * sees it.
     */
    public static CompletionStage<@Nullable Object> reporting(
            Attempt attempt, CompletionStage<? extends @Nullable Object> stage) {
        return after(stage, (result, failure) -> {
            if (failure == null) {
                attempt.report(state -> state.methodReturned(result, false));
            } else {
                reportFailure(attempt, failure);
            }
        });
    }

    /**
     * Works like {@code whenComplete}, but does not wrap the exception. Cancelling the returned stage does not cancel
     * the given stage.
     */
    public static CompletionStage<@Nullable Object> after(
            CompletionStage<? extends @Nullable Object> stage, BiConsumer<@Nullable Object, @Nullable Throwable> step) {
        CompletableFuture<@Nullable Object> next = new CompletableFuture<>();
        stage.whenComplete((result, failure) -> {
            try {
                step.accept(result, failure);
            } catch (RuntimeException | Error instead) {
                next.completeExceptionally(instead);
                return;
            }
            if (failure == null) {
                next.complete(result);
            } else {
                next.completeExceptionally(failure);
            }
        });
        return next;
    }

    private static void reportFailure(Attempt attempt, Throwable failure) {
        boolean timedOut = attempt.locksKeyAfterTimeout() && TimeoutClassifier.mayStillRun(failure);
        attempt.report(state -> state.methodThrew(timedOut));
    }
}
