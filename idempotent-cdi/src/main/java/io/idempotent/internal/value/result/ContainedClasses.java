// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.value.result;

import java.lang.reflect.Field;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;

import io.idempotent.internal.server.jpa.Weaving;
import io.idempotent.internal.support.types.DeclaredTypes;
import io.idempotent.internal.support.types.JdkClasses;

/** Searches the classes outside the JDK that a declared result type contains at any depth, including its own class. */
final class ContainedClasses {
    private final Predicate<Field> isFollowed;
    private final Function<Class<?>, Optional<String>> inspection;
    private final Set<Class<?>> visited = new HashSet<>();

    private ContainedClasses(Predicate<Field> isFollowed, Function<Class<?>, Optional<String>> inspection) {
        this.isFollowed = isFollowed;
        this.inspection = inspection;
    }

    /**
     * Returns the first finding of the inspection. Returns empty if there is none, or if a class cannot be loaded.
     *
     * @param isFollowed selects the fields whose types are searched
     */
    static Optional<String> find(
            Type result, Predicate<Field> isFollowed, Function<Class<?>, Optional<String>> inspection) {
        try {
            return new ContainedClasses(isFollowed, inspection).find(result);
        } catch (TypeNotPresentException | LinkageError optionalDependency) {
            return Optional.empty();
        }
    }

    private Optional<String> find(Type type) {
        Class<?> raw = DeclaredTypes.raw(type);
        List<Type> inside = new ArrayList<>();
        if (type instanceof ParameterizedType generic) {
            inside.addAll(List.of(generic.getActualTypeArguments()));
        }
        if (raw.isArray()) {
            inside.add(raw.getComponentType());
        }
        for (Class<?> each : raw.isInterface() ? List.<Class<?>>of(raw) : DeclaredTypes.superclasses(raw)) {
            if (JdkClasses.contains(each) || !visited.add(each)) {
                continue;
            }
            Optional<String> finding = inspection.apply(each);
            if (finding.isPresent()) {
                return finding;
            }
            DeclaredTypes.fields(each).stream()
                    .filter(Weaving::isOwnField)
                    .filter(isFollowed)
                    .forEach(field -> inside.add(DeclaredTypes.resolved(field.getGenericType(), type)));
            if (each == raw && raw.isSealed()) {
                inside.addAll(List.of(raw.getPermittedSubclasses()));
            }
        }
        return inside.stream().flatMap(inner -> find(inner).stream()).findFirst();
    }
}
