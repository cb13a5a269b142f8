// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.feature.job.timer;

import java.lang.annotation.Annotation;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import io.idempotent.internal.server.Product;
import io.idempotent.internal.support.settings.ServerLookup;
import io.idempotent.internal.value.schedule.Schedule;
import io.idempotent.internal.value.schedule.Schedule.Source;
import org.eclipse.microprofile.config.ConfigProvider;
import org.jspecify.annotations.Nullable;

/**
 * Reads the {@link Schedule} of a Quarkus job from its trigger and its {@code @Scheduled} annotation. The public API of
 * Quarkus is called by reflection, because it is an optional dependency.
 *
 * <p>Products: Quarkus 3.33. Tests: {@code IntervalJobsIT}, {@code JobOutagesIT}, {@code PeriodTest}.
 */
final class QuarkusTriggers {
    static final String QUARKUS = "io.quarkus.scheduler.";

    private static final boolean HAS_QUARKUS =
            ServerLookup.hasClass(QUARKUS + "Scheduler") || ServerLookup.hasClass(QUARKUS + "Scheduled");
    private static final Pattern SETTING = Pattern.compile("\\$?\\{([^:{}]+):?([^{}]*)}");

    private static final Product SCHEDULER =
            new Product("Quarkus", "jobs do not know their next tick, and can skip it");

    private QuarkusTriggers() {}

    /** The attributes of one {@code @Scheduled} annotation, with their configuration expressions resolved. */
    private record Declared(String cron, String every, String timeZone) {
        boolean isCalendar() {
            return !cron.isEmpty();
        }

        Optional<Duration> interval() {
            return isCalendar() ? CalendarFields.ofCron(cron) : parseDuration(every);
        }

        String text() {
            return isCalendar() ? cron + " " + timeZone : every;
        }
    }

    static Schedule schedule(
            Method method, List<Object> arguments, BooleanSupplier isFromScheduler, ServerLookup server)
            throws ReflectiveOperationException {
        try {
            return read(method, arguments, isFromScheduler, server);
        } catch (ClassNotFoundException | NoSuchMethodException missing) {
            // Another scheduler's @Scheduled also lacks attributes, which says nothing about Quarkus.
            String name = String.valueOf(missing.getMessage());
            if (name.contains(QUARKUS)) {
                SCHEDULER.warnOfMissing(name);
            }
            throw missing;
        }
    }

    private static Schedule read(
            Method method, List<Object> arguments, BooleanSupplier isFromScheduler, ServerLookup server)
            throws ReflectiveOperationException {
        Optional<Object> trigger =
                HAS_QUARKUS ? findTrigger(method, arguments, isFromScheduler, server) : Optional.empty();
        List<Declared> declared = readSchedules(method);
        if (trigger.isEmpty()) {
            return schedule(declared, Optional.empty(), Optional.empty());
        }
        if (declared.isEmpty()) {
            declared = readSchedulesOfTrigger(
                    trigger.get(), method.getDeclaringClass().getClassLoader());
        }
        Clock clock = Clock.systemUTC();
        Instant now = clock.instant();
        Optional<Duration> untilNext = readUnlessDeleted(trigger.get(), "getNextFireTime") instanceof Instant next
                ? Optional.of(Duration.between(now, next))
                : Optional.empty();
        String id = String.valueOf(readUnlessDeleted(trigger.get(), "getId"));
        // A trigger does not say which of several annotations has declared it, so its id becomes part of the text.
        String text = String.join(";", declared.stream().map(Declared::text).toList())
                + (declared.size() > 1 ? ";" + id : "");
        int label = declared.size() > 1 && declared.stream().allMatch(Declared::isCalendar) ? 0 : id.hashCode();
        return schedule(declared, untilNext, Optional.of(new Source(id.hashCode(), label, text, now, clock, false)));
    }

    private static Schedule schedule(List<Declared> declared, Optional<Duration> untilNext, Optional<Source> source) {
        return new Schedule(
                untilNext,
                declared.size() == 1 ? declared.get(0).interval() : Optional.empty(),
                !declared.isEmpty() && declared.stream().allMatch(Declared::isCalendar),
                source);
    }

    private static Optional<Object> findTrigger(
            Method method, List<Object> arguments, BooleanSupplier isFromScheduler, ServerLookup server)
            throws ReflectiveOperationException {
        for (Object argument : arguments) {
            if (Class.forName(QUARKUS + "ScheduledExecution").isInstance(argument)) {
                return Optional.of(get("ScheduledExecution", argument, "getTrigger"));
            }
        }
        if (readSchedules(method).size() == 1 && isFromScheduler.getAsBoolean()) {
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
    static boolean isCalledByScheduler() {
        return StackWalker.getInstance()
                .walk(frames -> frames.anyMatch(frame -> frame.getClassName().startsWith(QUARKUS)));
    }

    /** Returns a property of a trigger, or null after its last tick, when Quartz deletes it and its getters throw. */
    private static @Nullable Object readUnlessDeleted(Object trigger, String getter)
            throws ReflectiveOperationException {
        try {
            return get("Trigger", trigger, getter);
        } catch (InvocationTargetException thrown) {
            if (thrown.getCause() instanceof NullPointerException) {
                return null;
            }
            throw thrown;
        }
    }

    private static Object get(String type, Object target, String getter) throws ReflectiveOperationException {
        return Class.forName(QUARKUS + type).getMethod(getter).invoke(target);
    }

    /**
     * Returns the annotations of the method for which a trigger was created. That method has passed its
     * {@code ScheduledExecution} on to the idempotent method. A job that was scheduled from code has no annotations.
     */
    private static List<Declared> readSchedulesOfTrigger(Object trigger, ClassLoader loader)
            throws ReflectiveOperationException {
        List<Declared> declared = new ArrayList<>();
        if (get("Trigger", trigger, "getMethodDescription") instanceof String description
                && description.contains("#")) {
            String[] classAndMethod = description.split("#", 2);
            try {
                for (Method method :
                        Class.forName(classAndMethod[0], false, loader).getDeclaredMethods()) {
                    if (method.getName().equals(classAndMethod[1])) {
                        declared.addAll(readSchedules(method));
                    }
                }
            } catch (ClassNotFoundException invisible) {
                return List.of();
            }
        }
        return List.copyOf(declared);
    }

    private static List<Declared> readSchedules(Method method) throws ReflectiveOperationException {
        List<Annotation> annotations = new ArrayList<>(Arrays.asList(method.getAnnotations()));
        for (Annotation annotation : method.getAnnotations()) {
            if (annotation.annotationType().getName().equals(QUARKUS + "Scheduled$Schedules")) {
                annotations.addAll(Arrays.asList((Annotation[]) get("Scheduled$Schedules", annotation, "value")));
            }
        }
        List<Declared> declared = new ArrayList<>();
        for (Annotation annotation : annotations) {
            Class<?> type = annotation.annotationType();
            if (type.getSimpleName().equals("Scheduled")) {
                declared.add(new Declared(
                        readAttribute(annotation, "cron"),
                        readAttribute(annotation, "every"),
                        type.getName().startsWith(QUARKUS) ? readAttribute(annotation, "timeZone") : ""));
            }
        }
        return declared;
    }

    /** Returns an attribute of the annotation, with expressions such as <code>${name:default}</code> resolved. */
    private static String readAttribute(Annotation annotation, String name) throws ReflectiveOperationException {
        String text = String.valueOf(annotation.annotationType().getMethod(name).invoke(annotation));
        // A default can be an expression itself. Each round resolves the innermost expressions.
        for (long rounds = text.chars().filter(character -> character == '{').count(); rounds > 0; rounds--) {
            text = SETTING.matcher(text)
                    .replaceAll(setting -> Matcher.quoteReplacement(ConfigProvider.getConfig()
                            .getOptionalValue(setting.group(1), String.class)
                            .orElse(setting.group(2))));
        }
        return text.strip();
    }

    /**
     * Parses the {@code every} attribute of {@code @Scheduled}. Quarkus accepts ISO-8601 with or without the {@code P}
     * or {@code PT} prefix, a bare number of seconds, and milliseconds such as {@code 500ms}.
     */
    private static Optional<Duration> parseDuration(String every) {
        String text = every.strip().toUpperCase(Locale.ROOT);
        if (text.matches("\\d+MS")) {
            return Optional.of(Duration.ofMillis(Long.parseLong(text.replace("MS", ""))));
        }
        String iso =
                text.replaceFirst("^\\d+$", "$0S").replaceFirst("^\\d+D", "P$0").replaceFirst("^\\d", "PT$0");
        return iso.startsWith("P") ? Optional.of(Duration.parse(iso)) : Optional.empty();
    }
}
