// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.support.types;

import java.lang.reflect.AccessibleObject;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.Collection;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

/** Finds the ids that JPA assigns to an entity when it is persisted. */
public final class GeneratedIds {
    private static final String GENERATED_VALUE = "jakarta.persistence.GeneratedValue";

    private GeneratedIds() {}

    public static boolean isDeclaredBy(Class<?> type) {
        return find(type).findAny().isPresent();
    }

    /** Returns whether one of the values, or of the elements of a collection among them, still lacks such an id. */
    public static boolean isAnyUnset(@Nullable Object[] values) {
        return Arrays.stream(values).anyMatch(GeneratedIds::isUnset);
    }

    private static boolean isUnset(@Nullable Object value) {
        return switch (value) {
            case null -> false;
            case Collection<?> elements -> elements.stream().anyMatch(GeneratedIds::isUnset);
            case Object[] elements -> isAnyUnset(elements);
            default -> find(value.getClass()).anyMatch(id -> isUnset(id, value));
        };
    }

    private static boolean isUnset(AccessibleObject id, Object entity) {
        try {
            id.setAccessible(true);
            Object value = id instanceof Field field ? field.get(entity) : ((Method) id).invoke(entity);
            return value == null || (value instanceof Number number && number.longValue() == 0);
        } catch (ReflectiveOperationException unreadable) {
            return true;
        }
    }

    private static Stream<AccessibleObject> find(Class<?> type) {
        return Stream.<AccessibleObject>concat(
                        DeclaredTypes.fieldsBelowJdk(type), DeclaredTypes.methodsInHierarchy(type))
                .filter(member -> Stream.of(member.getAnnotations())
                        .anyMatch(annotation ->
                                annotation.annotationType().getName().equals(GENERATED_VALUE)));
    }
}
