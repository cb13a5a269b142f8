// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.server.ejb;

import java.lang.annotation.Annotation;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

import io.idempotent.internal.server.ejb.EjbDescriptor.ApplicationException;

/**
 * Tells which exceptions an EJB module declares as application exceptions, by {@code @ApplicationException} or in its
 * descriptor. A value in the descriptor overrides that of the annotation. The annotation is read by its name, since the
 * EJB API need not be on the class path.
 *
 * <p>Products: Jakarta Enterprise Beans 4.0. Test: {@code EjbDescriptorTest}.
 */
public record ApplicationExceptions(EjbDescriptor descriptor) implements Predicate<Class<?>> {
    /** The application exceptions of a module without a descriptor. */
    public static final ApplicationExceptions ANNOTATED = new ApplicationExceptions(EjbDescriptor.NONE);

    /**
     * Returns whether an EJB commits after this exception: the nearest declaration in the class hierarchy applies to
     * the class, and has {@code rollback = false}.
     */
    boolean commits(Class<?> exception) {
        return findNearestDeclared(exception)
                .filter(type -> type == exception
                        || flag(type, "inherited", ApplicationException::inherited)
                                .orElse(true))
                .filter(type ->
                        !flag(type, "rollback", ApplicationException::rollback).orElse(false))
                .isPresent();
    }

    private Optional<Class<?>> findNearestDeclared(Class<?> exception) {
        for (Class<?> type = exception; type != null; type = type.getSuperclass()) {
            if (findInDescriptor(type).isPresent() || findAnnotation(type).isPresent()) {
                return Optional.of(type);
            }
        }
        return Optional.empty();
    }

    private Optional<Boolean> flag(
            Class<?> type, String attribute, Function<ApplicationException, Optional<Boolean>> element) {
        return findInDescriptor(type)
                .flatMap(element)
                .or(() -> findAnnotation(type).map(found -> readAttribute(found, attribute)));
    }

    private Optional<ApplicationException> findInDescriptor(Class<?> type) {
        return Optional.ofNullable(descriptor.applicationExceptions().get(type.getName()));
    }

    private static Optional<Annotation> findAnnotation(Class<?> type) {
        return Arrays.stream(type.getDeclaredAnnotations())
                .filter(found -> found.annotationType().getName().equals("jakarta.ejb.ApplicationException"))
                .findFirst();
    }

    private static boolean readAttribute(Annotation annotation, String attribute) {
        try {
            return (Boolean) annotation.annotationType().getMethod(attribute).invoke(annotation);
        } catch (ReflectiveOperationException unreadable) {
            throw new IllegalStateException("Unreadable annotation " + annotation.annotationType(), unreadable);
        }
    }

    @Override
    public boolean test(Class<?> exception) {
        return commits(exception);
    }
}
