// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.platform;

import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import jakarta.interceptor.InvocationContext;

import io.idempotent.internal.settings.ServerLookup;
import io.idempotent.internal.settings.SettingsReader;

/**
 * Gets the {@link Schedule} of a job from its EJB timer or from the Quarkus scheduler. The public API of Quarkus is
 * called by reflection, because it is an optional dependency.
 *
 * <p>Products: Quarkus 3.33. Tests: {@code IntervalJobsIT}, {@code PeriodTest}.
 */
public final class Schedulers {
    private static final String QUARKUS = "io.quarkus.scheduler.";
    private static final boolean HAS_EJBS = ServerLookup.hasClass("jakarta.ejb.Timer");
    private static final boolean HAS_QUARKUS = ServerLookup.hasClass(QUARKUS + "Scheduler");
    private static final Pattern SETTING = Pattern.compile("\\$?\\{([^:}]+):?(.*)}");

    private Schedulers() {}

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
            if (ofEjb.isPresent()) {
                return ofEjb.get();
            }
            Method method = invocation.getMethod();
            return declared(method, HAS_QUARKUS ? untilNext(method, given, server) : Optional.empty());
        } catch (ReflectiveOperationException | RuntimeException untold) {
            System.getLogger("io.idempotent").log(System.Logger.Level.DEBUG, "A job's schedule is unknown", untold);
            return Schedule.UNKNOWN;
        }
    }

    private static Optional<Duration> untilNext(Method method, List<Object> arguments, ServerLookup server)
            throws ReflectiveOperationException {
        Optional<Object> trigger = trigger(method, arguments, server);
        return trigger.isPresent() && get("Trigger", trigger.get(), "getNextFireTime") instanceof Instant next
                ? Optional.of(Duration.between(Clock.systemUTC().instant(), next))
                : Optional.empty();
    }

    private static Optional<Object> trigger(Method method, List<Object> arguments, ServerLookup server)
            throws ReflectiveOperationException {
        for (Object argument : arguments) {
            if (Class.forName(QUARKUS + "ScheduledExecution").isInstance(argument)) {
                return Optional.of(get("ScheduledExecution", argument, "getTrigger"));
            }
        }
        if (annotation(method).isPresent() && isCalledByScheduler()) {
            Object scheduler = server.bean(Class.forName(QUARKUS + "Scheduler")).orElseThrow();
            String description = method.getDeclaringClass().getName() + "#" + method.getName();
            for (Object trigger : (List<?>) get("Scheduler", scheduler, "getScheduledJobs")) {
                if (description.equals(get("Trigger", trigger, "getMethodDescription"))) {
                    return Optional.of(trigger);
                }
            }
        }
        return Optional.empty();
    }

    /**
     * Returns whether the Quarkus scheduler is on the call stack. If a test calls the job's method directly, the next
     * fire time is ignored, so that the test does not depend on the time of day.
     */
    private static boolean isCalledByScheduler() {
        return StackWalker.getInstance()
                .walk(frames -> frames.anyMatch(frame -> frame.getClassName().startsWith(QUARKUS)));
    }

    private static Object get(String type, Object target, String getter) throws ReflectiveOperationException {
        return Class.forName(QUARKUS + type).getMethod(getter).invoke(target);
    }

    private static Optional<Annotation> annotation(Method method) {
        return Arrays.stream(method.getAnnotations())
                .filter(annotation ->
                        annotation.annotationType().getSimpleName().equals("Scheduled"))
                .findFirst();
    }

    private static Schedule declared(Method method, Optional<Duration> untilNext) throws ReflectiveOperationException {
        Optional<Annotation> scheduled = annotation(method);
        if (scheduled.isEmpty()) {
            return new Schedule(untilNext, Optional.empty(), false);
        }
        String cron = attribute(scheduled.get(), "cron");
        return cron.isEmpty()
                ? new Schedule(untilNext, duration(attribute(scheduled.get(), "every")), false)
                : new Schedule(untilNext, CalendarFields.ofCron(cron), true);
    }

    private static String attribute(Annotation annotation, String name) throws ReflectiveOperationException {
        String text = String.valueOf(annotation.annotationType().getMethod(name).invoke(annotation))
                .strip();
        Matcher setting = SETTING.matcher(text);
        return setting.matches() ? SettingsReader.value(setting.group(1)).orElse(setting.group(2)) : text;
    }

    /**
     * Parses the {@code every} attribute of {@code @Scheduled}. Quarkus accepts ISO-8601 with or without the {@code P}
     * or {@code PT} prefix, a bare number of seconds, and milliseconds such as {@code 500ms}.
     */
    private static Optional<Duration> duration(String every) {
        String text = every.strip().toUpperCase(Locale.ROOT);
        if (text.matches("\\d+MS")) {
            return Optional.of(Duration.ofMillis(Long.parseLong(text.replace("MS", ""))));
        }
        String iso =
                text.replaceFirst("^\\d+$", "$0S").replaceFirst("^\\d+D", "P$0").replaceFirst("^\\d", "PT$0");
        return iso.startsWith("P") ? Optional.of(Duration.parse(iso)) : Optional.empty();
    }
}
