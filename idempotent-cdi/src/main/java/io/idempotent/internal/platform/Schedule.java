// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.platform;

import java.time.Duration;
import java.util.Optional;

/**
 * The timing of the timer that triggered a call, as far as its scheduler reports it.
 *
 * <p>Products: Payara 6.2025, WildFly 39, Quarkus 3.33. Test: {@code IntervalJobsIT}.
 *
 * @param untilNext the time until the timer fires next, if known
 * @param interval the shortest wall-clock time between two firings, if known
 * @param isCalendar whether the timer follows a calendar or cron expression, and so fires at the same times on every
 *     node
 */
public record Schedule(Optional<Duration> untilNext, Optional<Duration> interval, boolean isCalendar) {
    public static final Schedule UNKNOWN = new Schedule(Optional.empty(), Optional.empty(), false);
}
