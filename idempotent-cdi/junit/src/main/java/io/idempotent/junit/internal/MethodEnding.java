// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.junit.internal;

import java.lang.reflect.Method;
import java.rmi.RemoteException;
import java.util.Optional;
import java.util.stream.Stream;

import jakarta.ejb.ApplicationException;

import io.idempotent.internal.server.ejb.EjbDescriptor;
import org.jspecify.annotations.Nullable;

/** How a method of a session bean has ended. That decides what happens to its transaction and to its instance. */
enum MethodEnding {
    NOT_CALLED,
    RETURNED,
    APPLICATION_EXCEPTION,
    APPLICATION_EXCEPTION_WITH_ROLLBACK,
    SYSTEM_EXCEPTION;

    private record Rule(boolean rollsBack, boolean isInherited) {}

    /** The nearest declaration in the exception's class hierarchy decides. */
    static MethodEnding classify(Throwable failure, EjbDescriptor descriptor, @Nullable Method method) {
        if (!(failure instanceof Exception) || failure instanceof RemoteException || isUndeclared(failure, method)) {
            return SYSTEM_EXCEPTION;
        }
        Optional<Rule> inherited = ProjectClasses.withSupertypes(failure.getClass())
                .flatMap(type -> findRule(type, descriptor).stream())
                .findFirst()
                .filter(Rule::isInherited);
        return findRule(failure.getClass(), descriptor)
                .or(() -> inherited)
                .map(rule -> rule.rollsBack() ? APPLICATION_EXCEPTION_WITH_ROLLBACK : APPLICATION_EXCEPTION)
                .orElse(failure instanceof RuntimeException ? SYSTEM_EXCEPTION : APPLICATION_EXCEPTION);
    }

    /** A checked exception, such as one that an interceptor throws, must be in the method's throws clause. */
    private static boolean isUndeclared(Throwable failure, @Nullable Method method) {
        return method != null
                && !(failure instanceof RuntimeException)
                && Stream.of(method.getExceptionTypes()).noneMatch(declared -> declared.isInstance(failure));
    }

    /** A value in the descriptor overrides that of the annotation. */
    private static Optional<Rule> findRule(Class<?> type, EjbDescriptor descriptor) {
        Optional<Rule> annotated = Optional.ofNullable(type.getDeclaredAnnotation(ApplicationException.class))
                .map(annotation -> new Rule(annotation.rollback(), annotation.inherited()));
        Rule defaults = annotated.orElse(new Rule(false, true));
        return Optional.ofNullable(descriptor.applicationExceptions().get(type.getName()))
                .map(entry -> new Rule(
                        entry.rollback().orElse(defaults.rollsBack()),
                        entry.inherited().orElse(defaults.isInherited())))
                .or(() -> annotated);
    }
}
