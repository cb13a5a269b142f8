// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.support.types;

import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Method;
import java.util.stream.Stream;

/** Recognizes JAX-RS resource methods and sub-resource locators, although that API may not be on the class path. */
public final class ResourceMethods {
    private static final PerClass<Boolean> ARE_IN =
            new PerClass<>(type -> DeclaredTypes.methodsInHierarchy(type).anyMatch(ResourceMethods::isAnnotated));

    private ResourceMethods() {}

    /** Returns whether JAX-RS calls the method, because of its own annotations or those that it inherits. */
    public static boolean includes(Method method) {
        return DeclaredTypes.declarations(method).anyMatch(ResourceMethods::isAnnotated);
    }

    /** Returns whether the class declares or inherits such a method. */
    public static boolean areIn(Class<?> type) {
        return ARE_IN.get(type);
    }

    private static boolean isAnnotated(Method method) {
        return has(method, "jakarta.ws.rs.Path")
                || annotationTypes(method).anyMatch(type -> has(type, "jakarta.ws.rs.HttpMethod"));
    }

    private static boolean has(AnnotatedElement element, String annotation) {
        return annotationTypes(element).anyMatch(type -> type.getName().equals(annotation));
    }

    private static Stream<Class<? extends Annotation>> annotationTypes(AnnotatedElement element) {
        return Stream.of(element.getAnnotations()).map(Annotation::annotationType);
    }
}
