// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.result;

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

import io.idempotent.internal.types.DeclaredTypes;
import io.idempotent.internal.types.JsonTree;
import org.jspecify.annotations.Nullable;

/**
 * Describes how {@link TypedJson} stores the values of a declared type. It follows from that type, never from stored
 * data.
 */
sealed interface Shape {

    /** A value that JSON-B writes and reads. */
    record Leaf(Type type) implements Shape {}

    /**
     * A value that has one of several named types: a variant of a sealed type, or a type that is allowed for an open
     * type such as {@code Object}.
     */
    record Choice(Map<String, Type> types) implements Shape {
        /**
         * Returns the name of the first type that the value is an instance of. A subclass fails the round-trip check
         * later.
         */
        Optional<String> nameOf(Object value) {
            return types.entrySet().stream()
                    .filter(each -> raw(each.getValue()).isInstance(value))
                    .map(Map.Entry::getKey)
                    .findFirst();
        }
    }

    /** An {@code Optional}. */
    record Maybe(Type content) implements Shape {}

    record Array(Type element) implements Shape {}

    /** A collection. Its elements are read into the new collection that {@code empty} creates. */
    record Elements(Type element, Supplier<Collection<@Nullable Object>> empty) implements Shape {}

    /** A map. Its entries are read into the new map that {@code empty} creates. */
    record Entries(Type key, Type value, Supplier<Map<@Nullable Object, @Nullable Object>> empty) implements Shape {}

    /** A node of Jackson or Gson. */
    record Tree(JsonTree library, Class<?> type) implements Shape {}

    /** A record or class of the application, which is stored field by field. */
    record Fields(Class<?> type) implements Shape {}

    /** Returns the shape of a declared type, which is a {@link Choice} if the type is open or sealed. */
    static Shape of(Type type) {
        Class<?> raw = raw(type);
        if (OpenTypes.isOpen(raw)) {
            return new Choice(OpenTypes.within(raw));
        }
        return SealedTypes.hasVariants(raw) && !ResultClasses.isMappedByJsonb(raw)
                ? new Choice(SealedTypes.variants(type))
                : ofExactly(type);
    }

    /** Returns the shape of the values of exactly this type, without its subtypes. */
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

    /** Returns the class of a type. Unlike {@link DeclaredTypes#raw}, it does not look into an {@code Optional}. */
    static Class<?> raw(Type type) {
        Type outer = type instanceof ParameterizedType generic ? generic.getRawType() : type;
        return outer instanceof Class<?> known ? known : DeclaredTypes.raw(type);
    }
}
