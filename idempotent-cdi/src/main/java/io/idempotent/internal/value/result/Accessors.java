// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.value.result;

import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;

import io.idempotent.internal.server.jpa.Weaving;
import io.idempotent.internal.support.types.InstanceFields;
import io.idempotent.internal.support.types.Kotlin;
import io.idempotent.internal.support.types.PerClass;
import org.jspecify.annotations.Nullable;

/**
 * Finds the methods through which callers can read a result, and calls those that are named like accessors. Any other
 * method may be business logic, such as {@code redeem()}, and the library never calls it.
 */
final class Accessors {
    private static final Pattern GETTER = Pattern.compile("(?:get|is)\\p{Lu}.*");
    private static final Pattern COMMAND = Pattern.compile("get(?:And|Or|Next)(?:\\p{Lu}.*)?");
    private static final Pattern CONVERSION = Pattern.compile(
            "value|id|get|text|raw|format(?:ted)?|(?:as|to)(?:\\w*String|Text|Int|Long)|(?:int|long|string)Value");
    private static final Set<String> OF_EVERY_OBJECT = Set.of("hashCode", "toString");

    private static final PerClass<List<Method>> READERS = new PerClass<>(type -> Arrays.stream(type.getMethods())
            .filter(method -> method.getParameterCount() == 0
                    && method.getReturnType() != void.class
                    && !Modifier.isStatic(method.getModifiers())
                    && method.getDeclaringClass() != Object.class
                    && !Weaving.isWoven(method)
                    && method.trySetAccessible())
            .toList());

    private static final PerClass<List<Field>> ASSIGNABLE = new PerClass<>(type -> InstanceFields.of(type)
            .filter(field -> !Modifier.isFinal(field.getModifiers()) && field.trySetAccessible())
            .toList());

    private Accessors() {}

    static boolean isGetter(Method method) {
        return GETTER.matcher(method.getName()).matches();
    }

    private static boolean isNamedLike(Method method, Field field) {
        String name = Kotlin.sourceName(method);
        return name.equals(field.getName())
                || (isGetter(method)
                        && name.substring(name.startsWith("is") ? 2 : 3).equalsIgnoreCase(field.getName()));
    }

    /** Returns the public methods of a class that are named after the field, such as {@code getId()} or {@code id()}. */
    static List<Method> namedAfter(Field field, Class<?> type) {
        return READERS.get(type).stream()
                .filter(method -> isNamedLike(method, field))
                .toList();
    }

    /**
     * Returns the public methods without parameters that return a value, and are not named after a field. Such a method
     * may return any field under another name, or compute its value from any field. {@code toString} counts only in a
     * value object, which is a class with a single field.
     */
    static List<Method> others(Class<?> type) {
        List<Field> fields = List.of(ResultFields.stateOf(type));
        return READERS.get(type).stream()
                .filter(method -> fields.stream().noneMatch(field -> isNamedLike(method, field)))
                .filter(method -> !OF_EVERY_OBJECT.contains(method.getName()) || isConversion(method, type))
                .toList();
    }

    /** Returns whether the library may call one of the methods that {@link #others} returns. */
    static boolean isCallable(Method method, Class<?> type) {
        return isGetter(method) ? !COMMAND.matcher(method.getName()).matches() : isConversion(method, type);
    }

    private static boolean isConversion(Method method, Class<?> type) {
        return ResultFields.stateOf(type).length == 1
                && CONVERSION.matcher(method.getName()).matches();
    }

    /**
     * Calls an accessor, and then undoes what it has assigned to its object's fields, so that the caller gets the
     * result as the method returned it. A JPA entity is left as it is, because the accessor may have loaded a field that
     * the JPA provider would not load again.
     */
    static @Nullable Object peek(Method accessor, Object owner) throws ReflectiveOperationException {
        Map<Field, @Nullable Object> before = new HashMap<>();
        if (!ResultFields.isEntity(owner)) {
            ASSIGNABLE.get(owner.getClass()).forEach(field -> before.put(field, InstanceFields.read(field, owner)));
        }
        try {
            return accessor.invoke(owner);
        } finally {
            for (Map.Entry<Field, @Nullable Object> was : before.entrySet()) {
                if (isAssigned(was.getKey(), owner, was.getValue())) {
                    was.getKey().set(owner, was.getValue());
                }
            }
        }
    }

    /** Calls an accessor like {@link #peek}, and returns null if the accessor throws. */
    static @Nullable Object peekOrNull(Method accessor, Object owner) {
        try {
            return peek(accessor, owner);
        } catch (ReflectiveOperationException failure) {
            return null;
        }
    }

    @SuppressWarnings("ReferenceEquality") // A field that holds an equal instance has still changed.
    private static boolean isAssigned(Field field, Object owner, @Nullable Object before) {
        Object now = InstanceFields.read(field, owner);
        return field.getType().isPrimitive() ? !Objects.equals(before, now) : before != now;
    }
}
