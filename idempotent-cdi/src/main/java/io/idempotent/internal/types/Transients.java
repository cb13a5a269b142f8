// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.types;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Set;

/** Tells a transient field that is no state from one that its class serializes by hand. */
public final class Transients {
    private static final Set<String> SERIALIZERS = Set.of("writeObject", "writeReplace", "writeExternal");

    private Transients() {}

    /** Whether a field is transient, and Java's serialization would drop its value. */
    public static boolean isDropped(Field field, Class<?> owner) {
        return Modifier.isTransient(field.getModifiers())
                && DeclaredTypes.superclasses(owner).stream()
                        .flatMap(type -> DeclaredTypes.methods(type).stream())
                        .noneMatch(method -> SERIALIZERS.contains(method.getName()));
    }
}
