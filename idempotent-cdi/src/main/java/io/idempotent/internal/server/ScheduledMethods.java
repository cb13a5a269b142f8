// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.server;

import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reads from a method's declaration which schedulers call it.
 *
 * <p>Products: Jakarta Enterprise Beans 4.0, Quarkus 3.33. Tests: {@code IntervalJobsIT}, {@code PeriodTest}.
 */
public final class ScheduledMethods {
    private static final String QUARKUS = "io.quarkus.scheduler.";

    private ScheduledMethods() {}

    /**
     * Returns whether the method's annotations or parameters show a scheduler that reports the next tick. Repeated
     * {@code @Scheduled} annotations alone do not, because Quarkus does not reveal which of them has fired.
     */
    public static boolean reportsTicksTo(Method method) {
        Set<String> types = typesOf(method);
        return Stream.of(
                        "jakarta.ejb.Schedule",
                        "jakarta.ejb.Schedules",
                        "jakarta.ejb.Timeout",
                        "jakarta.ejb.Timer",
                        QUARKUS + "Scheduled",
                        QUARKUS + "ScheduledExecution")
                .anyMatch(types::contains);
    }

    /** Returns whether the method's annotations declare more than one timer. */
    public static boolean declaresSeveralTimers(Method method) {
        Set<String> types = typesOf(method);
        return types.contains("jakarta.ejb.Schedules") || types.contains(QUARKUS + "Scheduled$Schedules");
    }

    /** Returns the class names of the method's annotations and parameters. */
    private static Set<String> typesOf(Method method) {
        return Stream.concat(
                        Arrays.stream(method.getAnnotations()).map(annotation -> annotation.annotationType()),
                        Arrays.stream(method.getParameterTypes()))
                .map(Class::getName)
                .collect(Collectors.toSet());
    }
}
