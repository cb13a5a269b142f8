// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.testkit;

import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.idempotent.internal.support.types.DeclaredTypes;

/**
 * The shape of a declared result: what its JSON consists of. The order of fields and the names of the application's classes
 * are left out, as far as a stored result does not contain them.
 */
final class ResultShape {
    /** The classes that are being described, the outermost first. */
    private final List<Class<?>> enclosing = new ArrayList<>();

    private ResultShape() {}

    static String of(Type type) {
        return new ResultShape().shape(type);
    }

    private String shape(Type type) {
        Class<?> raw = DeclaredTypes.raw(type);
        if (raw == Void.class || raw == void.class) {
            return "none";
        }
        if (raw.isEnum()) {
            return Arrays.stream(raw.getFields())
                    .filter(Field::isEnumConstant)
                    .map(Field::getName)
                    .sorted()
                    .collect(Collectors.joining("|", "enum(", ")"));
        }
        if (enclosing.contains(raw)) {
            return "(recursive)";
        }
        boolean isOfPlatform =
                raw.isPrimitive() || raw.isArray() || raw.getName().matches("(java|javax|jakarta)\\..*");
        if (isOfPlatform) {
            return container(type, raw).orElseGet(raw::getSimpleName);
        }
        enclosing.add(raw);
        String shape = container(type, raw)
                .or(() -> subtypes(raw))
                .or(() -> variants(raw))
                .orElseGet(() -> fields(type, raw));
        enclosing.remove(raw);
        return shape;
    }

    private Optional<String> container(Type type, Class<?> raw) {
        if (raw.isArray()) {
            return Optional.of("[" + shape(DeclaredTypes.element(type)) + "]");
        }
        if (Collection.class.isAssignableFrom(raw)) {
            return Optional.of(
                    "[" + shape(DeclaredTypes.resolved(Collection.class.getTypeParameters()[0], type)) + "]");
        }
        return Map.class.isAssignableFrom(raw)
                ? Optional.of(
                        "map(" + shape(DeclaredTypes.key(type)) + " -> " + shape(DeclaredTypes.element(type)) + ")")
                : Optional.empty();
    }

    private Optional<String> subtypes(Class<?> raw) {
        return annotation(raw, "JsonbTypeInfo").map(this::subtypesIn);
    }

    private String subtypesIn(Annotation typeInfo) {
        Annotation[] subtypes = (Annotation[]) attribute(typeInfo, "value");
        return Arrays.stream(subtypes)
                .map(subtype -> attribute(subtype, "alias") + " " + shape((Class<?>) attribute(subtype, "type")))
                .sorted()
                .collect(Collectors.joining(" | ", "by " + attribute(typeInfo, "key") + " (", ")"));
    }

    /** A variant of a sealed type is stored with its simple name. */
    private Optional<String> variants(Class<?> raw) {
        return Optional.ofNullable(raw.getPermittedSubclasses())
                .map(variants -> Arrays.stream(variants)
                        .map(variant -> variant.getSimpleName() + " " + shape(variant))
                        .sorted()
                        .collect(Collectors.joining(" | ", "(", ")")));
    }

    private String fields(Type type, Class<?> raw) {
        return DeclaredTypes.fieldsWithInherited(raw)
                .filter(ResultShape::isStored)
                .map(field -> name(field) + ": " + shape(DeclaredTypes.resolved(field.getGenericType(), type)))
                .sorted()
                .collect(Collectors.joining(", ", "{", "}"));
    }

    /** Fields that a JPA provider weaves in depend on the build. */
    private static boolean isStored(Field field) {
        return !field.isSynthetic()
                && (field.getModifiers() & (Modifier.STATIC | Modifier.TRANSIENT)) == 0
                && !field.getName().matches("(_persistence_|\\$\\$_hibernate_).*")
                && onProperty(field, "JsonbTransient").isEmpty();
    }

    private static String name(Field field) {
        return onProperty(field, "JsonbProperty")
                .map(property -> attribute(property, "value").toString())
                .filter(name -> !name.isEmpty())
                .orElse(field.getName());
    }

    /** An annotation on a field or on its getter. */
    private static Optional<Annotation> onProperty(Field field, String name) {
        Stream<Method> getters = DeclaredTypes.methods(field.getDeclaringClass()).stream()
                .filter(method -> isNamedLikeGetter(method, field));
        return Stream.<AnnotatedElement>concat(Stream.of(field), getters)
                .flatMap(member -> annotation(member, name).stream())
                .findFirst();
    }

    private static boolean isNamedLikeGetter(Method method, Field field) {
        return Stream.of("", "get", "is")
                .anyMatch(prefix -> method.getName().equalsIgnoreCase(prefix + field.getName()));
    }

    /** By name, since its library need not be there. */
    static Optional<Annotation> annotation(AnnotatedElement element, String name) {
        return Arrays.stream(element.getDeclaredAnnotations())
                .filter(annotation ->
                        annotation.annotationType().getSimpleName().equals(name))
                .findFirst();
    }

    static Object attribute(Annotation annotation, String name) {
        try {
            return annotation.annotationType().getMethod(name).invoke(annotation);
        } catch (ReflectiveOperationException failure) {
            throw new IllegalStateException(failure);
        }
    }
}
