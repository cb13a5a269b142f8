// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * The status of a scheduled job, as {@link IdempotencyRecords#jobs} returns it. A job is one key of an operation that
 * has a {@link Idempotent#period()}. All times come from the database's clock.
 *
 * @param operation the operation's name
 * @param period the operation's period. With {@code period = "schedule"}, it is the time from the last run to the next tick, or zero if that is unknown
 * @param state whether the job is on time
 * @param lastRun when the last run started, whether or not that run succeeded
 * @param nextDue the earliest time at which the job runs again, which is not before its timer's next tick. It is empty while the job is running, after its timer's last tick, and if an operator has released a job that follows its schedule
 * @param record the record of the last run, with the tenant, the key and the id for {@link IdempotencyRecords#runAgain}
 */
public record PeriodicJob(
        String operation,
        Duration period,
        State state,
        Optional<Instant> lastRun,
        Optional<Instant> nextDue,
        Optional<IdempotencyRecord> record) {

    /** Describes whether a job is on time. The constants are ordered by urgency, the most urgent first. */
    public enum State {
        /** The last run failed or crashed, or the next run is late by more than a minute or more than a fixed period. */
        OVERDUE,
        /** The job is running, and its lease has not expired. */
        RUNNING,
        /** The job is waiting for its next run. */
        WAITING,
        /**
         * The database has no record of the job. The job has never run, has been due for over a week, or stores its
         * records only in Redis.
         */
        UNKNOWN
    }
}
