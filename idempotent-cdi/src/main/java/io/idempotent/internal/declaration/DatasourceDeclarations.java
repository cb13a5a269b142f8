// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.declaration;

import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Method;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

import io.idempotent.IdempotencyDatasource;
import io.idempotent.internal.protocol.operation.DeclaredDatasource;
import io.idempotent.internal.support.settings.Binding;
import io.idempotent.internal.support.settings.Configuration;
import io.idempotent.internal.support.settings.Overrides;
import io.idempotent.internal.support.types.DeclaredTypes;

/** Finds the datasource that {@link IdempotencyDatasource} or a configured override names for a method. */
public final class DatasourceDeclarations {
    private DatasourceDeclarations() {}

    /**
     * Returns the datasource of the most specific declaration: that of the method, of a method that it overrides, of
     * the bean's class, of its superclasses, and of its interfaces. In each place an override replaces the annotation.
     */
    public static Optional<DeclaredDatasource> of(BeanMethod method) {
        Optional<String> ofMethod = overrideOfMethod(method).or(() -> annotationOfMethod(method));
        if (ofMethod.isPresent()) {
            return Optional.of(new DeclaredDatasource(ofMethod.get(), false));
        }
        for (Class<?> type : DeclaredTypes.hierarchy(method.beanClass())) {
            Optional<String> ofClass =
                    readOverride(Overrides.classPrefix(type)).or(() -> findAnnotatedName(type, new HashSet<>()));
            if (ofClass.isPresent()) {
                return Optional.of(new DeclaredDatasource(ofClass.get(), true));
            }
        }
        return Optional.empty();
    }

    private static Optional<String> overrideOfMethod(BeanMethod method) {
        List<String> prefixes = Binding.find(method.method(), method.beanClass())
                .map(binding -> Overrides.methodPrefixes(method.method(), binding))
                .orElse(List.of());
        return prefixes.stream()
                .flatMap(prefix -> readOverride(prefix).stream())
                .findFirst();
    }

    private static Optional<String> annotationOfMethod(BeanMethod method) {
        Stream<Method> declarations = Stream.concat(Stream.of(method.method()), method.declarations());
        return declarations
                .flatMap(declaration -> findAnnotatedName(declaration, new HashSet<>()).stream())
                .findFirst();
    }

    private static Optional<String> readOverride(String prefix) {
        return Configuration.current()
                .value(prefix + Overrides.DATASOURCE)
                .map(String::strip)
                .filter(name -> !name.isEmpty());
    }

    /** Returns the name from the element's own annotation, or else from one of its stereotypes. */
    private static Optional<String> findAnnotatedName(AnnotatedElement element, Set<Class<?>> seen) {
        Optional<String> found = Optional.ofNullable(element.getDeclaredAnnotation(IdempotencyDatasource.class))
                .map(IdempotencyDatasource::value);
        for (Annotation annotation : element.getDeclaredAnnotations()) {
            if (found.isEmpty() && seen.add(annotation.annotationType())) {
                found = findAnnotatedName(annotation.annotationType(), seen);
            }
        }
        return found;
    }
}
