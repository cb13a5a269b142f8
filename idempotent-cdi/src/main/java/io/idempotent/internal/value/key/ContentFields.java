// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.value.key;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

import io.idempotent.internal.server.jpa.Weaving;
import io.idempotent.internal.support.types.DeclaredTypes;
import io.idempotent.internal.support.types.JdkClasses;
import io.idempotent.internal.support.types.PerClass;
import io.idempotent.internal.support.types.UnusableValueException;
import org.jspecify.annotations.Nullable;

/**
 * Reads the fields of an object in a key part that is declared with {@code content(...)}. A payload may omit a field, but
 * such a key part must not: two different calls would get one key, and the second call would be lost.
 */
final class ContentFields {
    private static final PerClass<List<Field>> FIELDS = new PerClass<>(ContentFields::find);
    private static final PerClass<Optional<String>> PROBLEM = new PerClass<>(ContentFields::findProblem);

    private ContentFields() {}

    /** Returns the reason why values of the declared type cannot be used as content, if deployment can see one. */
    static Optional<String> problem(Type declared) {
        return SupportedTypes.problem(declared, false).or(() -> problemOfFields(declared));
    }

    private static Optional<String> problemOfFields(Type declared) {
        return SupportedTypes.classesIn(declared).stream()
                .filter(type -> !type.isInterface() && !type.isArray() && !SupportedTypes.isLeaf(type))
                .flatMap(type -> PROBLEM.get(type).stream())
                .findFirst();
    }

    /** Returns an object's fields by name. For a map or collection, these are the fields beside its elements. */
    static Map<String, @Nullable Object> values(Object owner) {
        PROBLEM.get(owner.getClass()).ifPresent(problem -> {
            throw new UnusableValueException.OfClass(problem);
        });
        Map<String, @Nullable Object> values = new TreeMap<>();
        for (Field field : FIELDS.get(owner.getClass())) {
            String name = PayloadClasses.name(field);
            while (values.containsKey(name)) {
                name = "super." + name;
            }
            values.put(name, PayloadClasses.value(owner, name, field));
        }
        return values;
    }

    static boolean hasElements(Class<?> type) {
        return Map.class.isAssignableFrom(type) || Collection.class.isAssignableFrom(type);
    }

    private static List<Field> find(Class<?> type) {
        boolean storesElements =
                hasElements(type) && PayloadClasses.addedToCollection(type).isEmpty();
        return DeclaredTypes.superclasses(type).stream()
                .filter(each -> !JdkClasses.contains(each))
                .flatMap(each -> DeclaredTypes.fields(each).stream())
                .filter(ContentFields::mayBeContent)
                .filter(field -> !storesElements || isBesideElements(field, type))
                .toList();
    }

    private static boolean mayBeContent(Field field) {
        if (Modifier.isStatic(field.getModifiers())) {
            return false;
        }
        // The compiler stores an inner class's enclosing instance and captured variables in synthetic final fields.
        boolean isCaptured = field.isSynthetic() && Modifier.isFinal(field.getModifiers());
        return isCaptured || !Weaving.isWoven(field);
    }

    /**
     * Returns whether a field of a collection class that stores its elements itself is further data, such as a page
     * number. Fields without an accessor are taken for that storage, which can differ between equal collections.
     */
    private static boolean isBesideElements(Field field, Class<?> owner) {
        return Properties.of(owner).names().contains(field.getName())
                && !PayloadClasses.isInternal(field)
                && !field.getName().equals("size")
                && !Weaving.isOfProvider(field)
                && !DataFormats.isAvroSchema(field.getType());
    }

    /** A field that may be either data or a cache is an error, because each guess can give a wrong key. */
    private static Optional<String> findProblem(Class<?> type) {
        if (!type.isRecord()
                && !hasElements(type)
                && PayloadClasses.fields(type).isEmpty()) {
            return Optional.of(CanonicalForms.rejectionMessage(type));
        }
        return FIELDS.get(type).stream()
                .filter(field ->
                        field.isSynthetic() || !PayloadClasses.isState(field, type) || !field.trySetAccessible())
                .findFirst()
                .map(field -> "has the field '" + field.getName() + "' of " + type.getName()
                        + ", which may or may not be content: pass a record with the values that count");
    }
}
