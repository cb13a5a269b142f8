// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.feature.job.timer;

import java.lang.reflect.Field;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;

import jakarta.ejb.NoMoreTimeoutsException;
import jakarta.ejb.ScheduleExpression;
import jakarta.ejb.Timer;

import io.idempotent.internal.server.Product;
import io.idempotent.internal.value.schedule.Schedule;
import io.idempotent.internal.value.schedule.Schedule.Source;
import org.jspecify.annotations.Nullable;

/**
 * Reads the {@link Schedule} of an EJB timer. During a timeout callback, even a retried one, {@code getTimeRemaining()}
 * returns the time until the next firing. The API does not expose a timer's interval. This class is loaded only if
 * the EJB API is present.
 *
 * <p>Products: Payara 7.2026, WildFly 39, Open Liberty 26. Tests: {@code IntervalJobsIT}, {@code JobOutagesIT}.
 */
final class EjbTimers {
    /** A tick that is at most this far away is awaited; see {@link #readTimeUntilNext}. */
    private static final Duration IMMINENT = Duration.ofMillis(50);

    private static final Duration CLOCK_STEP = Duration.ofMillis(2);

    private static final Product WILDFLY =
            new Product("WildFly", "a job can skip a tick after its timer has missed ticks");
    private static final Product LIBERTY =
            new Product("Liberty", "a job takes a single-action timer for a late interval timer");

    private EjbTimers() {}

    static Optional<Schedule> schedule(Object candidate) {
        if (!(candidate instanceof Timer timer)) {
            return Optional.empty();
        }
        boolean isCalendar = timer.isCalendarTimer();
        Optional<Duration> untilNext =
                !isCalendar && isSingleActionOfLiberty(timer) ? Optional.empty() : readTimeUntilNext(timer);
        // The timers of Payara and GlassFish are recognized by their package.
        boolean isFragile = timer.getClass().getName().startsWith("com.sun.ejb.");
        Clock clock = Clock.systemUTC();
        Instant now = clock.instant();
        if (isCalendar) {
            ScheduleExpression times = timer.getSchedule();
            return Optional.of(new Schedule(
                    untilNext,
                    interval(times),
                    true,
                    Optional.of(new Source(id(timer), label(timer), declaration(times), now, clock, isFragile))));
        }
        // Instead of throwing, some servers report zero for as long as a single-action timer runs.
        return Optional.of(new Schedule(
                untilNext,
                Optional.empty(),
                false,
                untilNext
                        .filter(left -> !left.isZero())
                        .map(left -> new Source(id(timer), label(timer), "", now, clock, isFragile))));
    }

    /**
     * Returns the time until the timer's next tick, or empty if the timer will not fire again.
     *
     * <p>Some servers compute the next tick from the current time. A timer that fires a moment early then reports the
     * tick for which it has just fired. So this method waits until an imminent tick has passed, and asks again.
     */
    private static Optional<Duration> readTimeUntilNext(Timer timer) {
        try {
            Duration left = readRemainingTime(timer);
            if (left.isNegative() || left.compareTo(IMMINENT) > 0) {
                return Optional.of(left);
            }
            long until = System.nanoTime() + left.plus(CLOCK_STEP).toNanos();
            while (until - System.nanoTime() > 0) {
                LockSupport.parkNanos(until - System.nanoTime());
            }
            return Optional.of(readRemainingTime(timer));
        } catch (NoMoreTimeoutsException last) {
            return Optional.empty();
        }
    }

    /** Returns the time remaining. Once WildFly has missed ticks of an interval timer, it can report an interval too much. */
    private static Duration readRemainingTime(Timer timer) {
        long millis = timer.getTimeRemaining();
        // WildFly's distributable timers are in a subpackage, and have no such field.
        boolean isOfWildFly = timer.getClass().getPackageName().equals("org.jboss.as.ejb3.timerservice");
        return Duration.ofMillis(
                readField(timer, WILDFLY, isOfWildFly, "intervalDuration") instanceof Long interval
                                && interval > 0
                                && millis > interval
                        ? (millis - 1) % interval + 1
                        : millis);
    }

    /**
     * Returns whether Open Liberty's timer, or the task of its persistent timer, has no interval. Through the API, such a
     * timer reports a next tick in the past, just as a late interval timer does.
     */
    private static boolean isSingleActionOfLiberty(Timer timer) {
        boolean isOfLiberty = timer.getClass().getName().startsWith("com.ibm.");
        Object value = readField(timer, LIBERTY, isOfLiberty, "ivInterval", "cachedTaskHandler");
        Object interval =
                value == null || value instanceof Long ? value : readField(value, LIBERTY, isOfLiberty, "interval");
        return interval instanceof Long millis && millis <= 0;
    }

    /**
     * Returns the value of the first of these fields that the server's object has, or null if it has none.
     *
     * @param isExpected whether the object belongs to the product, so that a missing field deserves a warning
     */
    private static @Nullable Object readField(Object target, Product product, boolean isExpected, String... names) {
        for (Class<?> type = target.getClass(); type != null; type = type.getSuperclass()) {
            for (String name : names) {
                try {
                    Field field = type.getDeclaredField(name);
                    field.trySetAccessible();
                    return field.get(target);
                } catch (ReflectiveOperationException | SecurityException absent) {
                    // The field may have another of the names, or a superclass may declare it.
                }
            }
        }
        if (isExpected) {
            product.warnOfMissing("field " + String.join(" or ", names) + " in "
                    + target.getClass().getName());
        }
        return null;
    }

    /** Returns the timer's hash code, which the container keeps stable. A stub in a test may have none. */
    private static int id(Timer timer) {
        try {
            return timer.hashCode();
        } catch (RuntimeException stub) {
            return 0;
        }
    }

    /** Returns the hash of the timer's info. If that may change when the server loads the info, the id takes its place. */
    private static int label(Timer timer) {
        try {
            return switch (timer.getInfo()) {
                case null -> 0;
                case String text -> text.hashCode();
                case Number number -> number.hashCode();
                case Enum<?> constant -> constant.name().hashCode();
                default -> id(timer);
            };
        } catch (RuntimeException stub) {
            return id(timer);
        }
    }

    /** Returns the expression as text, without its start and end, which each node may compute from its own start. */
    private static String declaration(ScheduleExpression times) {
        return String.join(
                " ",
                times.getSecond(),
                times.getMinute(),
                times.getHour(),
                times.getDayOfMonth(),
                times.getMonth(),
                times.getDayOfWeek(),
                times.getYear(),
                Objects.toString(times.getTimezone(), ""));
    }

    private static Optional<Duration> interval(ScheduleExpression times) {
        return CalendarFields.interval(
                times.getSecond(), times.getMinute(), times.getHour(), times.getDayOfMonth(), times.getDayOfWeek());
    }
}
