// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.platform;

import java.time.Duration;
import java.util.Optional;

import jakarta.ejb.ScheduleExpression;
import jakarta.ejb.Timer;

/**
 * Reads the {@link Schedule} of an EJB timer. During a timeout callback, even a retried one, {@code getTimeRemaining()}
 * returns the time until the next firing. An interval timer does not expose its interval. This class is loaded only if
 * the EJB API is present.
 *
 * <p>Products: Payara 6.2025, WildFly 39. Test: {@code IntervalJobsIT}.
 */
final class EjbTimers {
    private EjbTimers() {}

    static Optional<Schedule> schedule(Object candidate) {
        if (!(candidate instanceof Timer timer)) {
            return Optional.empty();
        }
        boolean isCalendar = timer.isCalendarTimer();
        return Optional.of(new Schedule(
                Optional.of(Duration.ofMillis(timer.getTimeRemaining())),
                isCalendar ? interval(timer.getSchedule()) : Optional.empty(),
                isCalendar));
    }

    private static Optional<Duration> interval(ScheduleExpression times) {
        return CalendarFields.interval(
                times.getSecond(), times.getMinute(), times.getHour(), times.getDayOfMonth(), times.getDayOfWeek());
    }
}
