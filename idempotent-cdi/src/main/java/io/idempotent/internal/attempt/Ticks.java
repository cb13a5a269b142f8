// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.attempt;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.idempotent.StoreUnavailableException;
import io.idempotent.internal.operation.Call;
import io.idempotent.internal.operation.Definition;
import io.idempotent.internal.operation.FixedPeriod;
import io.idempotent.internal.operation.Period;
import io.idempotent.internal.result.RunNote;
import io.idempotent.internal.settings.Durations;
import io.idempotent.internal.settings.Message;
import io.idempotent.internal.store.JobStore;
import io.idempotent.internal.store.JobStore.LastRun;
import io.idempotent.internal.store.LayeredStore;
import io.idempotent.internal.store.ProvisionalClaim;
import io.idempotent.spi.Acquisition;
import io.idempotent.spi.Bytes;
import io.idempotent.spi.Transition;

/**
 * Decides how long the record of a periodic job's run blocks the job. A <em>tick</em> is one firing of the job's timer.
 * Thread-safe.
 *
 * <p>Before a call, {@link #plan} sets the retention of the record that the call may write. If the call finds the record
 * of an earlier run, {@link #recheck} checks whether that record should still block it. {@link ScheduledRuns} has the
 * rules for {@code period = "schedule"}, and {@link FixedPeriodRuns} corrects a fixed period after a late run.
 */
public final class Ticks {
    private final ScheduledRuns scheduled;
    private final FixedPeriodRuns late;
    private final Map<String, Duration> gaps = new ConcurrentHashMap<>();

    Ticks(LongSupplier ticker) {
        this.scheduled = new ScheduledRuns(ticker);
        this.late = new FixedPeriodRuns(ticker);
    }

    /**
     * Returns the call of a periodic job with the retention that ends when the next run is due. This method may wait
     * for the store.
     *
     * @throws io.idempotent.IdempotencyException if the job follows its schedule, and no timer has made the call
     */
    public Call plan(Call call) {
        return fixedPeriod(call).map(period -> late.plan(call, period)).orElseGet(() -> scheduled.plan(call));
    }

    /**
     * Returns the outcome of the run that has already served the tick of a very late call. The store would let such a call
     * run, because the record expires just before the next tick. This method may wait for the store.
     */
    public Optional<Bytes> finishedRun(Call call) {
        return call.definition().followsSchedule() ? scheduled.finishedRun(call) : Optional.empty();
    }

    /**
     * Returns the store's reply to a call, unless the call is a job that has found the record of a run whose period is
     * over. This method then makes that record expire, and asks the store again. Such a record remains after a change of
     * the schedule or period, or if this node's clock is ahead.
     *
     * @param ask reserves or claims the key
     * @param claims whether {@code ask} works in the caller's transaction
     */
    public Acquisition recheck(Call call, Acquisition reply, Supplier<Acquisition> ask, boolean claims) {
        if (!(reply instanceof Acquisition.Succeeded found)
                || !call.definition().hasPeriod()
                || ProvisionalClaim.timeOf(found.outcome()).isPresent()
                || !mayBeOver(call, found)) {
            return reply;
        }
        Transition expired = jobStore(call)
                .map(store -> store.expireIf(call.digest(), run -> isOver(call, run), claims))
                .orElse(Transition.NOT_OWNER);
        if (expired.isUnavailable()) {
            return Acquisition.unavailable(expired.cause().orElseThrow());
        }
        return expired == Transition.APPLIED ? ask.get() : reply;
    }

    /**
     * Returns whether it is worth reading the record again, together with its exact age. That is not so for most
     * duplicates, whose record has a {@link RunNote} that fits the call.
     */
    private boolean mayBeOver(Call call, Acquisition.Succeeded found) {
        return RunNote.in(found.outcome()).isEmpty()
                || isOver(call, new LastRun(found.outcome(), found.remainingRetention(), Optional.empty()));
    }

    private boolean isOver(Call call, LastRun run) {
        Optional<RunNote> note = RunNote.in(run.outcome());
        Optional<Duration> age =
                run.age().or(() -> note.map(known -> known.retention().minus(run.remaining())));
        Optional<FixedPeriod> period = fixedPeriod(call);
        if (age.isEmpty()) {
            warnIfBlocksNextRun(call, period, run.remaining());
            return false;
        }
        return period.map(fixed -> isOfLongerPeriod(fixed, age.get(), run.remaining()))
                .orElseGet(() -> scheduled.isOver(call, note, age.get(), run.remaining()));
    }

    /** Returns whether a record was written under a longer period, and the current period has passed since its run. */
    private static boolean isOfLongerPeriod(FixedPeriod period, Duration age, Duration remaining) {
        Duration retention = age.plus(remaining);
        return age.compareTo(period.spacing()) >= 0
                && retention.compareTo(period.length()) > 0
                && !period.isLongDay(retention);
    }

    /** Warns of a record that will block the next run, too, but must stay because its age is unknown. */
    private static void warnIfBlocksNextRun(Call call, Optional<FixedPeriod> period, Duration remaining) {
        boolean blocks = period.map(fixed -> remaining.compareTo(fixed.length()) > 0 && !fixed.isLongDay(remaining))
                .or(() -> call.schedule()
                        .untilNext()
                        .map(left -> left.compareTo(Duration.ZERO) > 0 && remaining.compareTo(left) > 0))
                .orElse(false);
        if (blocks) {
            call.operation()
                    .warnings()
                    .once(
                            Message.RECORD_OF_UNKNOWN_AGE,
                            "the record of an earlier run blocks the job for another " + readable(remaining)
                                    + ", which is beyond its next run, and the store does not know when that run began."
                                    + " To apply a changed period or schedule at once, give the operation another name");
        }
    }

    /** Takes note of a run whose success is stored, and warns if its record will block the timer's next tick. */
    void succeeded(Attempt attempt) {
        Call call = attempt.call();
        // Zero comes from a single-action timer. A negative time means that the next tick is already due.
        Optional<Duration> untilNext = call.schedule()
                .untilNext()
                .filter(left -> !left.isZero())
                .map(left -> Definition.longer(left, Duration.ZERO));
        if (call.definition().followsSchedule()) {
            scheduled.succeeded(call);
            untilNext.ifPresent(gap -> gaps.put(attempt.operationName(), gap));
            return;
        }
        late.succeeded(attempt);
        untilNext
                .filter(left -> call.retention().compareTo(left) > 0)
                .ifPresent(left -> attempt.warnings()
                        .once(
                                Message.SKIPPED_AFTER_LATE_RUN,
                                "a run blocks the job for " + readable(call.retention()) + " (period = "
                                        + Durations.format(
                                                fixedPeriod(call).orElseThrow().length())
                                        + "), but its timer fires again after " + readable(left)
                                        + ", so that tick can be skipped. To run once per tick, set period ="
                                        + " \"schedule\". If the job is meant to skip ticks, suppress this warning"));
    }

    /** Takes note of a run that has released its key, so that the next call runs. */
    void failed(Attempt attempt) {
        late.failed(attempt.call());
    }

    /**
     * Returns the time from the last successful run on this node to its timer's next tick, by operation. Only jobs that
     * follow their schedule are listed.
     */
    public Map<String, Duration> gaps() {
        return Map.copyOf(gaps);
    }

    /** Formats a measured time, for example as {@code 13d 23h 59m}. A time below ten seconds keeps its milliseconds. */
    private static String readable(Duration time) {
        if (time.toSeconds() < 10) {
            return Durations.format(Duration.ofMillis(time.toMillis()));
        }
        Duration rounded = time.plusMillis(500);
        return Stream.of(
                        rounded.toDays() + "d",
                        rounded.toHoursPart() + "h",
                        rounded.toMinutesPart() + "m",
                        rounded.toSecondsPart() + "s")
                .filter(part -> !part.startsWith("0"))
                .collect(Collectors.joining(" "));
    }

    private static Optional<FixedPeriod> fixedPeriod(Call call) {
        return call.definition().period().flatMap(Period::fixed);
    }

    static Optional<JobStore> jobStore(Call call) {
        try {
            return LayeredStore.innermost(call.operation().store()) instanceof JobStore store
                    ? Optional.of(store)
                    : Optional.empty();
        } catch (StoreUnavailableException unopened) {
            return Optional.empty();
        }
    }
}
