// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.deployment;

import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.List;

import io.idempotent.internal.call.Definition;
import io.idempotent.internal.key.KeyTemplate;
import io.idempotent.internal.key.SchedulerArguments;

/** Finds keys that read a time on which the nodes do not agree. They agree only on the scheduled times of a cron or calendar trigger. */
final class FireTimeCheck {

    private FireTimeCheck() {}

    static void check(BeanMethod method, Definition definition, KeyTemplate keys, DefinitionCheck check) {
        List<String> times = SchedulerArguments.timesIn(keys, method.method());
        if (times.isEmpty()) {
            return;
        }
        boolean differs = times.contains("fireTime")
                || times.contains("timeRemaining")
                || hasInterval(method.method().getAnnotations())
                || mayServeIntervalTimer(method.method());
        check.rejectIf(
                        definition.hasPeriod(),
                        "440",
                        "'period' cannot be combined with a key that reads the fire time, since each key has its own period; remove the key")
                .warnIf(
                        differs && !definition.hasPeriod(),
                        "443",
                        "the key reads a fire time that differs between nodes, as that of an interval trigger does, so every node"
                                + " runs the job. Replace the key with 'period', such as period = \"PT5M\"");
    }

    /** Quarkus's annotation is repeatable, and its {@code cron} takes precedence. */
    private static boolean hasInterval(Annotation[] annotations) {
        return Arrays.stream(annotations).anyMatch(annotation -> switch (annotation
                .annotationType()
                .getSimpleName()) {
            case "Scheduled" ->
                !attribute(annotation, "every").equals("")
                        && attribute(annotation, "cron").equals("");
            case "Schedules" ->
                attribute(annotation, "value") instanceof Annotation[] repeated && hasInterval(repeated);
            default -> false;
        });
    }

    /** The empty string if another scheduler's annotation of that name lacks the attribute. */
    private static Object attribute(Annotation annotation, String name) {
        try {
            Method attribute = annotation.annotationType().getMethod(name);
            attribute.trySetAccessible();
            return attribute.invoke(annotation);
        } catch (ReflectiveOperationException absent) {
            return "";
        }
    }

    /** The timeout method of an EJB, unless its class creates calendar timers and no others. */
    private static boolean mayServeIntervalTimer(Method method) {
        if (!method.getName().equals("ejbTimeout")
                && !BeanMethod.annotations(method).contains("jakarta.ejb.Timeout")) {
            return false;
        }
        Class<?> bean = method.getDeclaringClass();
        List<String> factories = ClassFile.of(bean.getName(), bean.getClassLoader()).stream()
                .flatMap(file -> file.code().stream())
                .flatMap(code -> code.calls().stream())
                .filter(called -> called.owner().equals("jakarta.ejb.TimerService"))
                .map(ClassFile.Signature::name)
                .filter(name -> name.startsWith("create"))
                .distinct()
                .toList();
        return !factories.equals(List.of("createCalendarTimer"));
    }
}
