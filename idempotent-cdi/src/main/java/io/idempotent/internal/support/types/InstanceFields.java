// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.support.types;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

/** Lists and reads the fields that make up an object. Keys and results are both built from them. */
public final class InstanceFields {
    private InstanceFields() {}

    /** Returns the instance fields of a class and of its superclasses, up to the first class of the JDK. */
    public static Stream<Field> of(Class<?> type) {
        return DeclaredTypes.fieldsBelowJdk(type).filter(InstanceFields::includes);
    }

    public static boolean includes(Field field) {
        return !Modifier.isStatic(field.getModifiers());
    }

    /** Reads a field that has been made accessible. */
    public static @Nullable Object read(Field field, Object owner) {
        try {
            return field.get(owner);
        } catch (IllegalAccessException closed) {
            throw new IllegalStateException("A field cannot be read", closed);
        }
    }
}
