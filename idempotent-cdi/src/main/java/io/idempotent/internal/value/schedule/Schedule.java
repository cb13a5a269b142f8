// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.value.schedule;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;

import io.idempotent.internal.support.settings.Durations;

/**
 * The timing of the timer that triggered a call, as far as its scheduler reports it. A <em>tick</em> is one firing of
 * the timer.
 *
 * <p>Products: Payara 7.2026, WildFly 39, Quarkus 3.33. Test: {@code IntervalJobsIT}.
 *
 * @param untilNext the time until the timer fires next, if known; negative if the call is so late that the next tick
 *     has passed
 * @param interval the shortest wall-clock time between two firings, if known
 * @param isCalendar whether the timer follows a calendar or cron expression, and so fires at the same times on every
 *     node
 * @param source the timer; empty if no scheduler has made the call, or if the timer fires only once
 */
public record Schedule(
        Optional<Duration> untilNext, Optional<Duration> interval, boolean isCalendar, Optional<Source> source) {
    public static final Schedule UNKNOWN = new Schedule(Optional.empty(), Optional.empty(), false);

    /**
     * Identifies the timer that has made a call.
     *
     * @param id distinguishes the timer from the other timers of this node
     * @param label is equal for timers of this node that the method can tell apart by their schedules at most. For an
     *     EJB timer it stands for the info
     * @param declaration the timer's schedule as text, which is equal on all nodes that have the same schedule. It is
     *     empty if the scheduler does not expose the schedule, as for an EJB interval timer
     * @param askedAt when the scheduler was asked for the next tick, by this node's clock
     * @param clock the clock from which {@code askedAt} was read
     * @param isFragile whether the server deletes the timer if its calls fail
     */
    public record Source(
            int id, int label, String declaration, Instant askedAt, InstantSource clock, boolean isFragile) {
        /** Returns how long ago the scheduler was asked for the next tick. */
        public Duration measureAge() {
            return Durations.longer(Duration.between(askedAt, clock.instant()), Duration.ZERO);
        }
    }

    /** Creates a schedule whose timer is not identified. */
    public Schedule(Optional<Duration> untilNext, Optional<Duration> interval, boolean isCalendar) {
        this(untilNext, interval, isCalendar, Optional.empty());
    }

    /** Returns this schedule for the same tick, with its times counted from now. The timer must be identified. */
    public Schedule advanceToNow() {
        Source timer = source.orElseThrow();
        Duration age = timer.measureAge();
        Source askedNow = new Source(
                timer.id(),
                timer.label(),
                timer.declaration(),
                timer.askedAt().plus(age),
                timer.clock(),
                timer.isFragile());
        return new Schedule(untilNext.map(left -> left.minus(age)), interval, isCalendar, Optional.of(askedNow));
    }

    /**
     * Returns the time that is left until the next tick, which is zero if that tick is overdue. Returns empty if the next
     * tick is unknown, and for a single-action timer, which reports an {@code untilNext} of zero.
     */
    public Optional<Duration> timeLeft() {
        return untilNext.filter(left -> !left.isZero()).map(left -> Durations.longer(left, Duration.ZERO));
    }
}
