// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.value.schedule;

import java.time.Duration;
import java.util.Optional;

import io.idempotent.spi.Completion;

/**
 * The period of a job that may run once per period for each key. The record of a run is retained until the next run is
 * due. A call that is still running holds its key like any other call.
 */
public sealed interface Period permits FixedPeriod, Period.OfSchedule {

    /** The period {@code "schedule"}, which lasts from one tick of the job's timer to the next. */
    record OfSchedule() implements Period {
        /** The value of the attribute {@code period} that selects this period. */
        public static final String NAME = "schedule";
    }

    /** Returns this period if it has a fixed length, and empty if it follows the job's schedule. */
    default Optional<FixedPeriod> fixed() {
        return this instanceof FixedPeriod period ? Optional.of(period) : Optional.empty();
    }

    /**
     * Shortens the retention of a job's outcome by the time that the run has taken. A store counts the retention from
     * the moment of storing, but the job's period counts from the start of the run. The result is in whole milliseconds
     * and at least one, as stores require.
     */
    default Completion remainder(Completion completion, Duration sinceStart) {
        Duration left = Duration.ofMillis(Math.max(1, completion.retention().toMillis() - sinceStart.toMillis()));
        return completion
                .outcome()
                .map(outcome -> Completion.keep(outcome, left, completion.failure()))
                .orElse(completion);
    }
}
