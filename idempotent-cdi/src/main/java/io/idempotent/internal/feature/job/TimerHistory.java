// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.feature.job;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Records which timers have recently called one job on this node. It reveals two things that no scheduler reports:
 * that several timers share the job's key, and the interval of an EJB interval timer.
 *
 * @param timers the timers, the most recent first
 * @param ticks the next ticks that the most recent timer has reported, the latest first, in nanoseconds
 */
record TimerHistory(List<Caller> timers, List<Long> ticks) {
    static final TimerHistory NONE = new TimerHistory(List.of(), List.of());

    /** Two reported times that differ by less than this are the same tick. */
    static final Duration JITTER = Duration.ofMillis(500);

    private static final int MAX_TIMERS = 16;
    private static final int MAX_TICKS = 3;

    /** A timer with its id, and with a number that is equal for all timers of one job. */
    record Caller(int id, int job) {}

    /** Returns the history after a call for which the given timer has reported its next tick. */
    TimerHistory and(Caller timer, long next) {
        List<Long> earlier = timers.indexOf(timer) == 0 ? ticks : List.of();
        boolean isRetry = !earlier.isEmpty() && next - earlier.get(0) < JITTER.toNanos();
        List<Caller> latestTimers = Stream.concat(Stream.of(timer), timers.stream())
                .distinct()
                .limit(MAX_TIMERS)
                .toList();
        List<Long> latestTicks = isRetry
                ? earlier
                : Stream.concat(Stream.of(next), earlier.stream())
                        .limit(MAX_TICKS)
                        .toList();
        return new TimerHistory(latestTimers, latestTicks);
    }

    /** Returns whether a timer calls again after that of another job has called. A timer that was replaced never does. */
    boolean alternates(Caller timer) {
        List<Caller> since = timers.subList(0, Math.max(0, timers.indexOf(timer)));
        return since.stream().anyMatch(other -> other.job() != timer.job());
    }

    /** Returns the shorter of the last two times between ticks, because a timer may have left a tick out. */
    Optional<Duration> interval() {
        return IntStream.range(1, ticks.size())
                .mapToObj(i -> Duration.ofNanos(ticks.get(i - 1) - ticks.get(i)))
                .min(Comparator.naturalOrder());
    }
}
