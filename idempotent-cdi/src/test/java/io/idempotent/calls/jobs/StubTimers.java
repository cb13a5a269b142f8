// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.calls.jobs;

import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;

import jakarta.ejb.NoMoreTimeoutsException;
import jakarta.ejb.ScheduleExpression;
import jakarta.ejb.Timer;

import org.jspecify.annotations.Nullable;

/** Creates EJB timers that report what a container reports during a timeout callback. */
final class StubTimers {
    private StubTimers() {}

    static Timer calendar(ScheduleExpression times, Duration untilNext) {
        return of(Optional.of(times), untilNext::toMillis);
    }

    static Timer interval(Duration untilNext) {
        return of(Optional.empty(), untilNext::toMillis);
    }

    /** Returns a calendar timer at its last tick, or a single-action timer if there is no expression. */
    static Timer ended(Optional<ScheduleExpression> times) {
        return of(times, () -> {
            throw new NoMoreTimeoutsException();
        });
    }

    /** Returns another timer with the same schedule, and with this info. */
    static Timer withInfo(Timer timer, @Nullable String info) {
        return (Timer) Proxy.newProxyInstance(
                Timer.class.getClassLoader(),
                new Class<?>[] {Timer.class},
                (proxy, method, none) -> switch (method.getName()) {
                    case "getInfo" -> info;
                    case "hashCode" -> System.identityHashCode(proxy);
                    default -> method.invoke(timer);
                });
    }

    static Timer of(Optional<ScheduleExpression> times, Supplier<Long> remaining) {
        return (Timer) Proxy.newProxyInstance(
                Timer.class.getClassLoader(),
                new Class<?>[] {Timer.class},
                (proxy, method, none) -> switch (method.getName()) {
                    case "getTimeRemaining" -> remaining.get();
                    case "isCalendarTimer" -> times.isPresent();
                    case "getSchedule" -> times.orElseThrow();
                    case "hashCode" -> System.identityHashCode(proxy);
                    default -> throw new UnsupportedOperationException(method.getName());
                });
    }
}
