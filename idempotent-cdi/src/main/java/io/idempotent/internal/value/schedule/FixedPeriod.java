// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.value.schedule;

import java.time.Duration;

import io.idempotent.internal.support.settings.Durations;

/** A {@link Period} of a fixed length, such as {@code period = "5m"} or the interval of a timer. */
public record FixedPeriod(Duration length) implements Period {

    private static final int TOLERANCE_SHARE = 10;

    /**
     * The upper limit of the tolerance, which is the time by which a job's next run may start before the period is
     * over. The limit leaves enough room for a database that retains the previous run's record slightly longer than
     * requested.
     */
    private static final Duration MAX_TOLERANCE = Duration.ofSeconds(15);

    /** The amount by which a switch of daylight saving time lengthens or shortens a day. */
    private static final Duration CLOCK_CHANGE = Duration.ofHours(1);

    /**
     * Returns the minimum time between the starts of two runs that are on time. It is slightly shorter than the period,
     * so that a timer that fires a little early is not blocked.
     */
    public Duration spacing() {
        return Durations.longer(length.minus(length.dividedBy(TOLERANCE_SHARE)), length.minus(MAX_TOLERANCE));
    }

    /** Returns how long before the end of the period the job's next run may start. */
    public Duration tolerance() {
        return length.minus(spacing());
    }

    /** Returns whether a measured time equals the given number of periods, within the tolerance. */
    public boolean fits(Duration time, long periods) {
        return time.minus(length.multipliedBy(periods)).abs().compareTo(tolerance()) <= 0;
    }

    /**
     * Returns whether the time until a calendar timer fires next is longer than the period only because daylight saving
     * time ends in between, which adds an hour.
     */
    public boolean isLongDay(Duration untilNext) {
        return isWholeDays()
                && untilNext.compareTo(length) > 0
                && untilNext.compareTo(length.plus(CLOCK_CHANGE).plus(tolerance())) <= 0;
    }

    /**
     * Returns whether a measured time is one period that the start of daylight saving time has shortened by an hour.
     */
    public boolean isShortDay(Duration time) {
        return isWholeDays() && fits(time.plus(CLOCK_CHANGE), 1);
    }

    private boolean isWholeDays() {
        return length.equals(Duration.ofDays(length.toDays()));
    }
}
