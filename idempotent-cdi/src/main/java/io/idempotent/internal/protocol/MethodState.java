// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.protocol;

import io.idempotent.internal.bridge.PendingAnswer;
import org.jspecify.annotations.Nullable;

/**
 * Describes what is known about the application's method itself, as opposed to the call through its interceptors. An
 * interceptor such as {@code @Retry} can run the method several times, or not at all.
 */
public sealed interface MethodState {

    /** The method has not started, but may still start. */
    record NotStarted() implements MethodState {}

    /** The call got its outcome without the method, for example from a fallback, so the method must not start. */
    record Skipped() implements MethodState {}

    /**
     * The JAX-RS resource class has no interceptors. The library therefore cannot see whether the method has started,
     * and must assume that it has.
     */
    record Unobserved() implements MethodState {}

    /** The last run of the method has not ended. */
    record Running(Runs runs) implements MethodState {}

    /** The last run of the method threw an exception. */
    record Threw(Runs runs) implements MethodState {}

    /**
     * The last run of the method returned.
     *
     * @param wasInterrupted whether the method returned on an interrupted thread, in which case a fallback may replace
     *     its result
     */
    record Returned(Runs runs, @Nullable Object result, boolean wasInterrupted) implements MethodState {}

    /**
     * Summarizes all runs of the method within one attempt.
     *
     * @param count the number of runs that have started
     * @param active the number of runs that have neither returned nor thrown
     * @param anyReturned whether any run has returned
     * @param anyTimedOut whether any run stopped waiting for a remote system, which may still be working
     * @param status the kind of HTTP status that the last run produced
     * @param isNotDone whether the last run called {@code markNotDone()}
     */
    record Runs(
            int count,
            int active,
            boolean anyReturned,
            boolean anyTimedOut,
            PendingAnswer.Kind status,
            boolean isNotDone) {
        static final Runs NONE = new Runs(0, 0, false, false, PendingAnswer.Kind.SUCCESS, false);

        private Runs oneEnded(boolean returned, boolean timedOut) {
            return new Runs(
                    count,
                    Math.max(0, active - 1),
                    anyReturned || returned,
                    anyTimedOut || timedOut,
                    status,
                    isNotDone);
        }
    }

    default Runs runs() {
        return Runs.NONE;
    }

    default boolean hasStarted() {
        return !(this instanceof NotStarted || this instanceof Skipped);
    }

    /** Returns whether the method, or a remote system that it called, may still be running. */
    default boolean mayStillRun() {
        return runs().active() > 0 || runs().anyTimedOut();
    }

    // Each of the following methods applies one event and returns the next state.

    default MethodState started() {
        Runs runs = runs();
        return new Running(new Runs(
                runs.count() + 1,
                runs.active() + 1,
                runs.anyReturned(),
                runs.anyTimedOut(),
                PendingAnswer.Kind.SUCCESS,
                false));
    }

    default MethodState skipped() {
        return this instanceof NotStarted ? new Skipped() : this;
    }

    default MethodState returned(@Nullable Object result, boolean wasInterrupted) {
        return new Returned(runs().oneEnded(true, false), result, wasInterrupted);
    }

    /**
     * Returns the state after a run of the method has thrown. An interceptor can start runs that overlap. If another
     * run has already returned, its result is retained.
     */
    default MethodState threw(boolean timedOut) {
        Runs runs = runs().oneEnded(false, timedOut);
        if (this instanceof Returned) {
            return with(runs);
        }
        return runs.active() > 0 ? new Running(runs) : new Threw(runs);
    }

    default MethodState reported(PendingAnswer.Kind status) {
        Runs runs = runs();
        return with(new Runs(
                runs.count(), runs.active(), runs.anyReturned(), runs.anyTimedOut(), status, runs.isNotDone()));
    }

    default MethodState markedNotDone() {
        Runs runs = runs();
        return with(new Runs(runs.count(), runs.active(), runs.anyReturned(), runs.anyTimedOut(), runs.status(), true));
    }

    private MethodState with(Runs runs) {
        return switch (this) {
            case Returned returned -> new Returned(runs, returned.result(), returned.wasInterrupted());
            case Threw _ -> new Threw(runs);
            case Running _ -> new Running(runs);
            case NotStarted _, Skipped _, Unobserved _ -> this;
        };
    }
}
