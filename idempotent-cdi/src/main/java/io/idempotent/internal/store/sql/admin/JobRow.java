// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store.sql.admin;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

import io.idempotent.IdempotencyRecord;
import io.idempotent.PeriodicJob;
import io.idempotent.PeriodicJob.State;
import io.idempotent.internal.store.sql.Row;
import io.idempotent.internal.value.outcome.RunNote;
import io.idempotent.spi.Bytes;

/**
 * The row of a periodic job, from which its status for operators is derived.
 *
 * @param tick the firing of the timer for which the job last ran, if that run succeeded and has recorded it
 */
record JobRow(RecordRow record, Optional<RunNote.Tick> tick) {
    private static final Duration GRACE = Duration.ofMinutes(1);

    static JobRow read(ResultSet row) throws SQLException {
        Optional<RunNote.Tick> tick = Optional.ofNullable(row.getBytes("result"))
                .map(Bytes::of)
                .flatMap(RunNote::in)
                .flatMap(RunNote::tick);
        return new JobRow(RecordRow.read(row), tick);
    }

    /**
     * Returns the job's status.
     *
     * @param period the length of the job's period; empty if the job follows its schedule
     */
    PeriodicJob job(Optional<Duration> period, IdempotencyRecord shown) {
        Instant lastRun = record.attempt().reservedAt();
        Optional<Instant> due = due(period.isEmpty());
        Duration length = period.or(() -> tick.flatMap(RunNote.Tick::untilNext).filter(gap -> !gap.isNegative()))
                .orElse(Duration.ZERO);
        Instant now = record.expiresAt().minus(record.retentionLeft());
        State state =
                due.map(time -> state(period, Duration.between(time, now))).orElse(State.WAITING);
        return new PeriodicJob(
                shown.operation(),
                length,
                state,
                Optional.of(lastRun),
                state == State.RUNNING ? Optional.empty() : due,
                Optional.of(shown));
    }

    /**
     * Returns when the job should run next, or when the lease of a running job expires. Returns empty if the timer will
     * not fire again, or if the next tick of a job that follows its schedule is unknown.
     */
    private Optional<Instant> due(boolean followsSchedule) {
        return switch (record.state()) {
            case SUCCEEDED -> dueAfterSuccess();
            case IN_PROGRESS -> Optional.of(record.heldUntil());
            case RELEASED, RELEASED_BY_COMMIT, IN_DOUBT ->
                followsSchedule && !record.hasFailed() ? Optional.empty() : Optional.of(record.since());
        };
    }

    /** Returns the later of the record's expiry and the timer's next tick, since a run needs both. */
    private Optional<Instant> dueAfterSuccess() {
        if (tick.isEmpty()) {
            return Optional.of(record.expiresAt());
        }
        return tick.get()
                .untilNext()
                .map(record.attempt().reservedAt()::plus)
                .map(next -> next.isAfter(record.expiresAt()) ? next : record.expiresAt());
    }

    private State state(Optional<Duration> period, Duration sinceDue) {
        if (record.state() == Row.State.IN_PROGRESS) {
            return sinceDue.isNegative() ? State.RUNNING : State.OVERDUE;
        }
        boolean isLate = sinceDue.compareTo(GRACE) > 0
                || period.filter(length -> sinceDue.compareTo(length) > 0).isPresent();
        return record.hasFailed() || isLate ? State.OVERDUE : State.WAITING;
    }
}
