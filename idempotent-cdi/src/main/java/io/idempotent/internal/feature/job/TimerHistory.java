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
 * @param timer the id of the most recent timer
 * @param jobs identifies the work of each timer, the most recent first. Several timers can have the same work
 * @param ticks the next ticks that the most recent timer has reported, the latest first, in nanoseconds
 */
record TimerHistory(int timer, List<Integer> jobs, List<Long> ticks) {
    static final TimerHistory NONE = new TimerHistory(0, List.of(), List.of());

    /** Two reported times that differ by less than this are the same tick. */
    static final Duration JITTER = Duration.ofMillis(500);

    private static final int MAX_TIMERS = 16;
    private static final int MAX_TICKS = 3;

    /** Returns the history after a call for which the given timer has reported its next tick. */
    TimerHistory and(int caller, int job, long next) {
        List<Long> earlier = caller == timer ? ticks : List.of();
        boolean isRetry = !earlier.isEmpty() && next - earlier.get(0) < JITTER.toNanos();
        List<Integer> latestJobs = Stream.concat(Stream.of(job), jobs.stream())
                .distinct()
                .limit(MAX_TIMERS)
                .toList();
        List<Long> latestTicks = isRetry
                ? earlier
                : Stream.concat(Stream.of(next), earlier.stream())
                        .limit(MAX_TICKS)
                        .toList();
        return new TimerHistory(caller, latestJobs, latestTicks);
    }

    /** Returns whether a job comes again after another one. That of a timer that was replaced never does. */
    boolean alternates(int job) {
        return jobs.indexOf(job) > 0;
    }

    /** Returns the shorter of the last two times between ticks, because a timer may have left a tick out. */
    Optional<Duration> interval() {
        return IntStream.range(1, ticks.size())
                .mapToObj(i -> Duration.ofNanos(ticks.get(i - 1) - ticks.get(i)))
                .min(Comparator.naturalOrder());
    }
}
