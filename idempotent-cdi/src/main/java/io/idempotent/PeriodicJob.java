// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * One key of an operation with a {@link Idempotent#period()}; see {@link IdempotencyRecords#jobs}. Times are those of
 * the database's clock.
 *
 * @param operation the operation's name
 * @param period its period
 * @param state whether it is on time
 * @param lastRun when its last run started, whether or not that succeeded
 * @param nextDue from when the next call runs; empty while it is running
 * @param record the record of the last run, with the tenant, the key and the id for {@link IdempotencyRecords#runAgain}
 */
public record PeriodicJob(
        String operation,
        Duration period,
        State state,
        Optional<Instant> lastRun,
        Optional<Instant> nextDue,
        Optional<IdempotencyRecord> record) {

    /** Whether a job is on time. The most urgent state comes first. */
    public enum State {
        /** Its last run failed or died, or it has been due for a minute, or for its period if that is shorter. */
        OVERDUE,
        /** A run holds its lease. */
        RUNNING,
        /** It waits for its next run. */
        WAITING,
        /** The database has no run of it: it has not run yet, has been due for over a week, or is volatile. */
        UNKNOWN
    }
}
