// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.value.result;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.List;
import java.util.Set;

import io.idempotent.internal.server.jpa.Weaving;
import io.idempotent.internal.support.types.DeclaredTypes;
import io.idempotent.internal.support.types.JdkClasses;
import io.idempotent.internal.support.types.Kotlin;
import io.idempotent.internal.support.types.PerClass;
import io.idempotent.internal.support.types.Transients;

/** Finds and reads the fields that make up the state of the objects in a result. Thread-safe. */
final class ResultFields {
    private static final Set<String> MANAGED = Set.of(
            "jakarta.persistence.Entity", "jakarta.persistence.MappedSuperclass", "jakarta.persistence.Embeddable");

    private static final PerClass<Field[]> STATE = new PerClass<>(ResultFields::findState);

    private static final PerClass<List<Field>> CACHES = new PerClass<>(ResultFields::findCaches);

    private static final PerClass<Boolean> IS_ENTITY = new PerClass<>(ResultFields::isManaged);

    private ResultFields() {}

    /** Returns the fields that make up the state of an object. */
    static Field[] state(Object owner) {
        return STATE.get(owner.getClass());
    }

    /** Returns the fields that make up the state of each instance of a class. */
    static Field[] stateOf(Class<?> type) {
        return STATE.get(type);
    }

    /** Returns the fields of a class that are meant to be computed again instead of stored. */
    static List<Field> cachesOf(Class<?> type) {
        return CACHES.get(type);
    }

    /** Names a field and its object's class in a message. */
    static String place(Field field, Object owner) {
        return "'" + field.getName() + "' of " + owner.getClass().getTypeName();
    }

    /** Returns whether the object is a JPA entity or embeddable. */
    static boolean isEntity(Object object) {
        return IS_ENTITY.get(object.getClass());
    }

    /** Finds the state fields of a class and its superclasses outside the JDK. It fails if they are inaccessible. */
    private static Field[] findState(Class<?> type) {
        return DeclaredTypes.superclasses(type).stream()
                .takeWhile(each -> !JdkClasses.contains(each))
                .flatMap(each -> Arrays.stream(each.getDeclaredFields()))
                .filter(ResultFields::isState)
                .filter(field -> !isCache(field, type))
                .peek(field -> field.setAccessible(true))
                .toArray(Field[]::new);
    }

    private static List<Field> findCaches(Class<?> type) {
        return DeclaredTypes.fieldsBelowJdk(type)
                .filter(field -> isState(field) && isCache(field, type) && field.trySetAccessible())
                .toList();
    }

    /**
     * Returns whether a field is meant to be computed again instead of stored. That applies to a lazy Kotlin property,
     * and to a transient field that is not public and has no accessor with its name.
     */
    private static boolean isCache(Field field, Class<?> type) {
        return Kotlin.isLazy(field)
                || (Transients.isDropped(field, type)
                        && !Modifier.isPublic(field.getModifiers())
                        && Accessors.namedAfter(field, type).isEmpty());
    }

    /**
     * Returns whether a field is part of an object's state, and so must be compared. Static and synthetic fields are
     * not, nor are cached hash codes and the fields that JPA providers weave in.
     */
    private static boolean isState(Field field) {
        int modifiers = field.getModifiers();
        return !Modifier.isStatic(modifiers)
                && !(Modifier.isTransient(modifiers) && field.getType() == int.class)
                && !Weaving.isWoven(field)
                && !field.getName().startsWith("$");
    }

    /**
     * Returns whether the class is a JPA entity, mapped superclass or embeddable. The annotations are compared by name,
     * since JPA is optional.
     */
    static boolean isManaged(Class<?> type) {
        return DeclaredTypes.superclasses(type).stream()
                .flatMap(each -> Arrays.stream(each.getAnnotations()))
                .anyMatch(annotation ->
                        MANAGED.contains(annotation.annotationType().getName()));
    }
}
