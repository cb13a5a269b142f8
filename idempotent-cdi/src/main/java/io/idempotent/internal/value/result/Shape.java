// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.value.result;

import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Stream;

import io.idempotent.internal.support.types.DeclaredTypes;
import io.idempotent.internal.support.types.JsonTree;
import org.jspecify.annotations.Nullable;

/**
 * Describes how {@link TypedJson} stores the values of a declared type, for example as a map or field by field. The
 * shape is derived from the declared type alone, never from stored data.
 */
sealed interface Shape {

    /** A value that JSON-B writes and reads. */
    record Leaf(Type type) implements Shape {}

    /**
     * A value that can have one of several types, and is stored with the name of its type. The types are the subclasses
     * of a sealed type, or the JDK types that {@link OpenTypes} allows in place of {@code Object}.
     */
    record Choice(Map<String, Type> types) implements Shape {
        /**
         * Returns the name of the first listed type that the value is an instance of. If the value's class is only a
         * subclass of that type, {@link RoundTripCheck} rejects the value later.
         */
        Optional<String> nameOf(Object value) {
            for (Map.Entry<String, Type> each : types.entrySet()) {
                if (raw(each.getValue()).isInstance(value)) {
                    return Optional.of(each.getKey());
                }
            }
            return Optional.empty();
        }
    }

    /** An {@code Optional}, which is stored as a JSON array with no element or one element. */
    record Maybe(Type content) implements Shape {}

    record Array(Type element) implements Shape {}

    /** A collection. Its elements are read into the new collection that {@code empty} creates. */
    record Elements(Type element, Supplier<Collection<@Nullable Object>> empty) implements Shape {}

    /** A map. Its entries are read into the new map that {@code empty} creates. */
    record Entries(Type key, Type value, Supplier<Map<@Nullable Object, @Nullable Object>> empty) implements Shape {}

    /** A node of a Jackson or Gson JSON tree. */
    record Tree(JsonTree library, Class<?> type) implements Shape {}

    /** A record or class of the application, which is stored field by field. */
    record Fields(Class<?> type) implements Shape {}

    /**
     * Returns how the values of a declared type are stored. The result is a {@link Choice} if the type is sealed, or is
     * as general as {@code Object}.
     */
    static Shape of(Type type) {
        Class<?> raw = raw(type);
        if (OpenTypes.isOpen(raw)) {
            return new Choice(OpenTypes.within(raw));
        }
        return SealedTypes.hasVariants(raw) && !ResultClasses.isMappedByJsonb(raw)
                ? new Choice(SealedTypes.variants(type))
                : ofExactly(type);
    }

    /**
     * Returns how {@link TypedJson} stores values of exactly this type. Unlike {@link #of}, it never returns a
     * {@link Choice} among subtypes.
     */
    static Shape ofExactly(Type type) {
        Class<?> raw = raw(type);
        Optional<JsonTree> tree = JsonTree.of(raw);
        if (tree.isPresent()) {
            return new Tree(tree.get(), raw);
        }
        if (raw == Optional.class) {
            return new Maybe(argument(Optional.class, 0, type));
        }
        if (raw.isArray() && !raw.getComponentType().isPrimitive()) {
            return new Array(DeclaredTypes.element(type));
        }
        if (Iterable.class.isAssignableFrom(raw)) {
            return Stream.<Supplier<Collection<@Nullable Object>>>of(
                            ArrayList::new, LinkedHashSet::new, TreeSet::new, ArrayDeque::new)
                    .filter(empty -> raw.isInstance(empty.get()))
                    .<Shape>map(empty -> new Elements(argument(Iterable.class, 0, type), empty))
                    .findFirst()
                    .orElse(new Leaf(type));
        }
        if (Map.class.isAssignableFrom(raw)) {
            return Stream.<Supplier<Map<@Nullable Object, @Nullable Object>>>of(LinkedHashMap::new, TreeMap::new)
                    .filter(empty -> raw.isInstance(empty.get()))
                    .<Shape>map(empty -> new Entries(argument(Map.class, 0, type), argument(Map.class, 1, type), empty))
                    .findFirst()
                    .orElse(new Leaf(type));
        }
        return ResultClasses.isStoredByFields(raw) ? new Fields(raw) : new Leaf(type);
    }

    private static Type argument(Class<?> generic, int index, Type type) {
        return type instanceof ParameterizedType given && given.getRawType() == generic
                ? given.getActualTypeArguments()[index]
                : DeclaredTypes.resolved(generic.getTypeParameters()[index], type);
    }

    /**
     * Returns the raw class of a type. For {@code Optional<T>} that is {@code Optional}, whereas
     * {@link DeclaredTypes#raw} returns the class of {@code T}.
     */
    static Class<?> raw(Type type) {
        Type outer = type instanceof ParameterizedType generic ? generic.getRawType() : type;
        return outer instanceof Class<?> known ? known : DeclaredTypes.raw(type);
    }
}
