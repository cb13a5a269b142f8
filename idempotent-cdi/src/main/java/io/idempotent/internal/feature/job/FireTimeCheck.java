// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.feature.job;

import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

import io.idempotent.IdempotencyKey;
import io.idempotent.internal.declaration.BeanMethod;
import io.idempotent.internal.declaration.ProblemReport;
import io.idempotent.internal.protocol.operation.Definition;
import io.idempotent.internal.server.ScheduledMethods;
import io.idempotent.internal.support.settings.Message;
import io.idempotent.internal.support.types.ClassFile;
import io.idempotent.internal.value.key.KeyTemplate;
import io.idempotent.internal.value.key.SchedulerArguments;

/**
 * Checks the key of a scheduled job. If the key contains the timer's fire time, all nodes must compute the same time.
 * Otherwise their keys would differ, and each node would run the job. Only the scheduled times of a cron or calendar
 * trigger are the same on all nodes. The class also checks that a method that several timers call has a key that tells
 * their jobs apart.
 */
public final class FireTimeCheck {

    /** The getters with which a method finds out which job has fired, for EJB timers, Quarkus and Quartz. */
    private static final Set<String> JOB_GETTERS =
            Set.of("getInfo", "getSchedule", "getTrigger", "getJobDetail", "getMergedJobDataMap");

    private FireTimeCheck() {}

    public static void check(BeanMethod method, Definition definition, KeyTemplate keys, ProblemReport check) {
        // The deployment descriptor can declare a timer for any method of an EJB.
        check.rejectIf(
                definition.followsSchedule() && !method.isEjb() && !ScheduledMethods.reportsTicksTo(method.method()),
                Message.NO_SCHEDULER,
                "period = \"schedule\" needs the next tick, but no EJB timer or single Quarkus trigger calls the method."
                        + " Pass the scheduler's Timer or ScheduledExecution as a parameter, or set 'period' to a"
                        + " duration, which silently skips further calls within that time, even a start by hand");
        boolean hasSeveralSchedules =
                definition.followsSchedule() && ScheduledMethods.declaresSeveralTimers(method.method());
        boolean isOneJob = definition.hasPeriod() && definition.key().isEmpty();
        check.rejectOrWarnIf(
                isOneJob && hasSeveralSchedules,
                isOneJob && mayServeSeveralJobs(method.method()),
                Message.SEVERAL_TIMERS,
                "the method may serve several timers, but has no key, so only one of them runs in each period. Add a key that"
                        + " names the job, such as key = \"#{timer.info}\" with an info for each timer, or a constant"
                        + " one if there is only one job and no info differs. Stop all nodes before you deploy a new key,"
                        + " or the job can run twice at once");
        List<String> times = SchedulerArguments.timesIn(keys, method.method());
        if (times.isEmpty()) {
            return;
        }
        boolean differs = times.contains("fireTime")
                || times.contains("timeRemaining")
                || hasInterval(method.method().getAnnotations());
        check.rejectIf(
                        definition.hasPeriod(),
                        Message.PERIOD_CONFLICT,
                        "'period' cannot be combined with a key that reads the fire time, since each key has its own period; remove the key")
                .rejectOrWarnIf(
                        differs && !definition.hasPeriod(),
                        !definition.hasPeriod() && mayServeIntervalTimer(method.method()),
                        Message.FIRE_TIME_KEY,
                        "the key reads a fire time that differs between nodes, as that of an interval trigger does, so every node"
                                + " runs the job. Replace the key with 'period', such as period = \"schedule\" or period = \"PT5M\"");
    }

    /**
     * Returns whether a {@code @Scheduled} annotation declares an interval trigger. In Quarkus the annotation is
     * repeatable, and {@code cron} takes precedence over {@code every}.
     */
    private static boolean hasInterval(Annotation[] annotations) {
        return Arrays.stream(annotations).anyMatch(annotation -> switch (annotation
                .annotationType()
                .getSimpleName()) {
            case "Scheduled" ->
                !readAttribute(annotation, "every").equals("")
                        && readAttribute(annotation, "cron").equals("");
            case "Schedules" ->
                readAttribute(annotation, "value") instanceof Annotation[] repeated && hasInterval(repeated);
            default -> false;
        });
    }

    /**
     * Returns the value of the annotation's attribute, or the empty string if there is no such attribute. Another
     * scheduler's annotation may have the same simple name but other attributes.
     */
    private static Object readAttribute(Annotation annotation, String name) {
        try {
            Method attribute = annotation.annotationType().getMethod(name);
            attribute.trySetAccessible();
            return attribute.invoke(annotation);
        } catch (ReflectiveOperationException absent) {
            return "";
        }
    }

    /**
     * Returns whether an EJB interval timer may call the method. That is assumed of every timeout method, unless its
     * class creates calendar timers and no other timers.
     */
    private static boolean mayServeIntervalTimer(Method method) {
        if (!method.getName().equals("ejbTimeout")
                && !BeanMethod.annotations(method).contains("jakarta.ejb.Timeout")) {
            return false;
        }
        List<String> factories = readCallsInClassOf(method)
                .filter(called -> called.owner().equals("jakarta.ejb.TimerService"))
                .map(ClassFile.Signature::name)
                .filter(name -> name.startsWith("create"))
                .distinct()
                .toList();
        return !factories.equals(List.of("createCalendarTimer"));
    }

    /**
     * Returns whether several timers seem to call the method for different jobs. The sign is that the method's class
     * asks the object that the scheduler passes in, such as a {@code Timer}, which job has fired. Passing that object
     * on to another method counts too.
     */
    private static boolean mayServeSeveralJobs(Method method) {
        boolean hasKeyParameter = Arrays.stream(method.getParameters())
                .anyMatch(parameter -> parameter.isAnnotationPresent(IdempotencyKey.class));
        if (hasKeyParameter) {
            return false;
        }
        return Arrays.stream(method.getParameterTypes())
                .anyMatch(type -> readCallsInClassOf(method).anyMatch(called -> readsJob(called, type)));
    }

    private static boolean readsJob(ClassFile.Signature called, Class<?> argument) {
        int place = called.descriptor().indexOf(argument.descriptorString());
        return called.owner().equals(argument.getName())
                ? JOB_GETTERS.contains(called.name())
                : place >= 0 && place < called.descriptor().indexOf(')');
    }

    private static Stream<ClassFile.Signature> readCallsInClassOf(Method method) {
        Class<?> bean = method.getDeclaringClass();
        return ClassFile.of(bean.getName(), bean.getClassLoader()).stream()
                .flatMap(file -> file.code().stream())
                .flatMap(code -> code.calls().stream());
    }
}
