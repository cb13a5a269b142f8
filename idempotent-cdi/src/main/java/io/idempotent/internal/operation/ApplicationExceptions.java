// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.operation;

import java.lang.annotation.Annotation;

/** Reads the annotation {@code @ApplicationException} by its name, since the EJB API need not be on the class path. */
final class ApplicationExceptions {
    private ApplicationExceptions() {}

    /**
     * Returns whether an EJB commits after this exception: the nearest {@code @ApplicationException} in the class
     * hierarchy applies to the class, and has {@code rollback = false}.
     */
    static boolean commits(Class<?> exception) {
        for (Class<?> type = exception; type != null; type = type.getSuperclass()) {
            for (Annotation annotation : type.getDeclaredAnnotations()) {
                if (annotation.annotationType().getName().equals("jakarta.ejb.ApplicationException")) {
                    return (type == exception || flag(annotation, "inherited")) && !flag(annotation, "rollback");
                }
            }
        }
        return false;
    }

    private static boolean flag(Annotation annotation, String attribute) {
        try {
            return (Boolean) annotation.annotationType().getMethod(attribute).invoke(annotation);
        } catch (ReflectiveOperationException unreadable) {
            throw new IllegalStateException("Unreadable annotation " + annotation.annotationType(), unreadable);
        }
    }
}
