// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.feature.job.timer;

import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

import jakarta.interceptor.InvocationContext;

import io.idempotent.internal.support.settings.ServerLookup;
import io.idempotent.internal.value.schedule.Schedule;

/**
 * Gets the {@link Schedule} of a job from its EJB timer or from the Quarkus scheduler.
 *
 * <p>Products: Jakarta Enterprise Beans 4.0, Quarkus 3.33. Tests: {@code IntervalJobsIT}, {@code PeriodTest}.
 */
public final class Schedulers {
    private static final boolean HAS_EJBS = ServerLookup.hasClass("jakarta.ejb.Timer");
    private static final String FROM_SCHEDULER = Schedulers.class.getName();

    private Schedulers() {}

    /** Remembers whether the Quarkus scheduler has made a call, before that call continues on another call stack. */
    public static void rememberCaller(InvocationContext invocation) {
        invocation.getContextData().put(FROM_SCHEDULER, isFromScheduler(invocation));
    }

    private static boolean isFromScheduler(InvocationContext invocation) {
        return Boolean.TRUE.equals(invocation.getContextData().get(FROM_SCHEDULER))
                || QuarkusTriggers.isCalledByScheduler();
    }

    /**
     * Returns the schedule of the job that is being invoked, or {@link Schedule#UNKNOWN} if it cannot be read. This
     * method never throws, because the job must also run if its timer will not fire again or is a mock in a test.
     */
    public static Schedule of(InvocationContext invocation, ServerLookup server) {
        List<Object> given = Stream.concat(
                        Stream.ofNullable(invocation.getTimer()),
                        Stream.ofNullable(invocation.getParameters()).flatMap(Arrays::stream))
                .filter(Objects::nonNull)
                .toList();
        try {
            Optional<Schedule> ofEjb = HAS_EJBS
                    ? given.stream()
                            .flatMap(one -> EjbTimers.schedule(one).stream())
                            .findFirst()
                    : Optional.empty();
            return ofEjb.isPresent()
                    ? ofEjb.get()
                    : QuarkusTriggers.schedule(
                            invocation.getMethod(), given, () -> isFromScheduler(invocation), server);
        } catch (ReflectiveOperationException | RuntimeException untold) {
            System.getLogger("io.idempotent").log(System.Logger.Level.DEBUG, "A job's schedule is unknown", untold);
            return Schedule.UNKNOWN;
        }
    }
}
