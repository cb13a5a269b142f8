// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.state;

import io.idempotent.spi.PendingAnswer.Kind;
import org.jspecify.annotations.Nullable;

/** What is known of the method itself. An interceptor such as {@code @Retry} can run it several times, or not at all. */
public sealed interface MethodState {

    /** It has not started, but still may. */
    record NotStarted() implements MethodState {}

    /** Something responded in its place, and it may no longer start. */
    record Skipped() implements MethodState {}

    /** No interceptor reports on it, so it may have started. */
    record Unobserved() implements MethodState {}

    /** The last run has not ended. */
    record Running(Runs runs) implements MethodState {}

    /** The last run threw. */
    record Threw(Runs runs) implements MethodState {}

    /**
     * The last run returned.
     *
     * @param wasInterrupted whether it returned on an interrupted thread, so that a fallback may replace its result
     */
    record Returned(Runs runs, @Nullable Object result, boolean wasInterrupted) implements MethodState {}

    /**
     * What all runs add up to.
     *
     * @param count how many have started
     * @param active how many have neither returned nor thrown
     * @param anyReturned whether one has returned
     * @param anyTimedOut whether one stopped waiting for a remote system, which may still be working
     * @param status what the HTTP status of the last run reports
     * @param isNotDone whether the last run called {@code markNotDone()}
     */
    record Runs(int count, int active, boolean anyReturned, boolean anyTimedOut, Kind status, boolean isNotDone) {
        static final Runs NONE = new Runs(0, 0, false, false, Kind.SUCCESS, false);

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

    /** Whether the method, or something that it called, may still be running. */
    default boolean mayStillRun() {
        return runs().active() > 0 || runs().anyTimedOut();
    }

    // Events.

    default MethodState started() {
        Runs runs = runs();
        return new Running(new Runs(
                runs.count() + 1, runs.active() + 1, runs.anyReturned(), runs.anyTimedOut(), Kind.SUCCESS, false));
    }

    default MethodState skipped() {
        return this instanceof NotStarted ? new Skipped() : this;
    }

    default MethodState returned(@Nullable Object result, boolean wasInterrupted) {
        return new Returned(runs().oneEnded(true, false), result, wasInterrupted);
    }

    /** Runs can overlap: the result of another one stays. */
    default MethodState threw(boolean timedOut) {
        Runs runs = runs().oneEnded(false, timedOut);
        if (this instanceof Returned) {
            return with(runs);
        }
        return runs.active() > 0 ? new Running(runs) : new Threw(runs);
    }

    default MethodState reported(Kind status) {
        Runs runs = runs();
        return with(new Runs(
                runs.count(), runs.active(), runs.anyReturned(), runs.anyTimedOut(), status, runs.isNotDone()));
    }

    default MethodState markedNotDone() {
        Runs runs = runs();
        return with(new Runs(runs.count(), runs.active(), runs.anyReturned(), runs.anyTimedOut(), runs.status(), true));
    }

    private MethodState with(Runs runs) {
        if (this instanceof Returned returned) {
            return new Returned(runs, returned.result(), returned.wasInterrupted());
        }
        if (this instanceof Threw) {
            return new Threw(runs);
        }
        return this instanceof Running ? new Running(runs) : this;
    }
}
