// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.deployment;

import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

import io.idempotent.IdempotencyDatasource;
import io.idempotent.internal.operation.DeclaredDatasource;
import io.idempotent.internal.settings.Overrides;
import io.idempotent.internal.settings.SettingsReader;
import io.idempotent.internal.types.DeclaredTypes;
import io.idempotent.spi.Binding;

/** Finds the datasource that {@link IdempotencyDatasource} or a configured override names for a method. */
public final class DatasourceDeclarations {
    private DatasourceDeclarations() {}

    /**
     * Returns the datasource of the most specific declaration: that of the method, of a method that it overrides, of
     * the bean's class, of its superclasses, and of its interfaces. In each place an override replaces the annotation.
     */
    public static Optional<DeclaredDatasource> of(BeanMethod method) {
        Optional<String> ofMethod = Binding.find(method.method(), method.beanClass()).stream()
                .flatMap(binding -> Overrides.methodPrefixes(method.method(), binding).stream())
                .flatMap(prefix -> override(prefix).stream())
                .findFirst()
                .or(() -> Stream.concat(Stream.of(method.method()), method.declarations())
                        .flatMap(declaration -> annotated(declaration, new HashSet<>()).stream())
                        .findFirst());
        return ofMethod.map(name -> new DeclaredDatasource(name, false))
                .or(() -> DeclaredTypes.hierarchy(method.beanClass()).stream()
                        .flatMap(type ->
                                override(Overrides.classPrefix(type))
                                        .or(() -> annotated(type, new HashSet<>()))
                                        .stream())
                        .findFirst()
                        .map(name -> new DeclaredDatasource(name, true)));
    }

    private static Optional<String> override(String prefix) {
        return SettingsReader.value(prefix + Overrides.DATASOURCE)
                .map(String::strip)
                .filter(name -> !name.isEmpty());
    }

    /** Returns the name from the element's own annotation, or else from one of its stereotypes. */
    private static Optional<String> annotated(AnnotatedElement element, Set<Class<?>> seen) {
        Optional<String> found = Optional.ofNullable(element.getDeclaredAnnotation(IdempotencyDatasource.class))
                .map(IdempotencyDatasource::value);
        for (Annotation annotation : element.getDeclaredAnnotations()) {
            if (found.isEmpty() && seen.add(annotation.annotationType())) {
                found = annotated(annotation.annotationType(), seen);
            }
        }
        return found;
    }
}
