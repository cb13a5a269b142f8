// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.operation;

import java.time.Duration;

import io.idempotent.spi.Completion;

/**
 * How often a key may run. The record of a run is retained until the next run is due, and a
 * call that is still running holds its key as any other does.
 */
public record Period(Duration length) {

    private static final int TOLERANCE_SHARE = 10;

    /** More than the margin that a database may add to a retention. */
    private static final Duration MAX_TOLERANCE = Duration.ofSeconds(15);

    /** Daylight saving time changes a day by this much. */
    private static final Duration CLOCK_CHANGE = Duration.ofHours(1);

    /** The least time between the starts of two punctual runs. */
    public Duration spacing() {
        return Definition.longer(length.minus(length.dividedBy(TOLERANCE_SHARE)), length.minus(MAX_TOLERANCE));
    }

    /** Returns how early a run may start. */
    public Duration tolerance() {
        return length.minus(spacing());
    }

    /** Tells whether a measured time is this many periods. */
    public boolean fits(Duration time, long periods) {
        return time.minus(length.multipliedBy(periods)).abs().compareTo(tolerance()) <= 0;
    }

    /** Tells whether the time until a calendar's next tick is one period, with the clocks set back in between. */
    public boolean isLongDay(Duration untilNext) {
        return isWholeDays()
                && untilNext.compareTo(length) > 0
                && untilNext.compareTo(length.plus(CLOCK_CHANGE).plus(tolerance())) <= 0;
    }

    /** Tells whether a measured time is one period, with the clocks set forward in between. */
    public boolean isShortDay(Duration time) {
        return isWholeDays() && fits(time.plus(CLOCK_CHANGE), 1);
    }

    private boolean isWholeDays() {
        return length.equals(Duration.ofDays(length.toDays()));
    }

    /** Stores count a retention from the completion, in whole milliseconds, and need a positive one. */
    public Completion remainder(Completion completion, Duration sinceStart) {
        Duration left = Duration.ofMillis(Math.max(1, completion.retention().toMillis() - sinceStart.toMillis()));
        return completion
                .outcome()
                .map(outcome -> Completion.keep(outcome, left, completion.failure()))
                .orElse(completion);
    }
}
