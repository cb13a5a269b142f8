// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.operation;

import java.lang.annotation.Annotation;

/** Reads {@code @ApplicationException} by name, since EJB need not be on the class path. */
final class ApplicationExceptions {
    private ApplicationExceptions() {}

    /** Returns whether the nearest annotation applies to the exception, and has {@code rollback = false}. */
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
