// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.platform;

import java.time.Duration;
import java.util.Optional;

/**
 * What a scheduler tells about the timer that makes a call.
 *
 * <p>Products: Payara 6.2025, WildFly 39, Quarkus 3.33. Test: {@code IntervalJobsIT}.
 *
 * @param untilNext the time until its next tick
 * @param interval the least time between two of its ticks, by the wall clock
 * @param isCalendar whether it ticks at the same times on every node
 */
public record Schedule(Optional<Duration> untilNext, Optional<Duration> interval, boolean isCalendar) {
    public static final Schedule UNKNOWN = new Schedule(Optional.empty(), Optional.empty(), false);
}
