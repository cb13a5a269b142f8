// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.internal.provider;

import java.io.InputStream;
import java.io.Reader;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.BaseStream;

import jakarta.json.JsonValue;
import jakarta.ws.rs.core.StreamingOutput;

import io.idempotent.jaxrs.internal.platform.Runtimes;

/**
 * Searches an entity's {@link EntityGraph} for application classes and for streams. A search runs for each request, so
 * it skips plain values, and does not read the fields that can hold nothing else.
 */
public final class EntitySearch {
    private static final Map<Class<?>, List<Field>> OPEN_FIELDS = new ConcurrentHashMap<>();

    private static final Map<Class<?>, Boolean> IS_PLAIN_VALUE = new ConcurrentHashMap<>();

    private static final List<Class<?>> CONTAINERS =
            List.of(Object[].class, Optional.class, Collection.class, Map.class);

    private static final List<Class<?>> STREAMS =
            List.of(BaseStream.class, Iterator.class, InputStream.class, Reader.class);

    private EntitySearch() {}

    /**
     * Returns the application's classes that occur in an entity: its own class, and the classes of all nested objects
     * that a serializer can write. If a collection cannot be inspected, for example a JPA collection, the result has
     * the collection's class instead of its elements' classes.
     */
    static Set<Class<?>> classes(Object entity) {
        Set<Class<?>> found = new HashSet<>();
        Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());
        Deque<Object> open = new ArrayDeque<>(List.of(entity));
        while (!open.isEmpty()) {
            Object value = open.remove();
            Class<?> type = value.getClass();
            List<Object> nested = List.of();
            if (type.isArray() || EntityGraph.isOfJdk(type)) {
                nested = nestedElements(value);
            } else if (!Runtimes.isOfPlatform(type)) {
                found.add(type);
                nested = nestedInFields(value, field -> !Modifier.isTransient(field.getModifiers()));
            } else if (EntityGraph.isCollectionOrMap(value) && !(value instanceof JsonValue)) {
                found.add(type);
            }
            if (!nested.isEmpty() && seen.add(value)) {
                open.addAll(nested);
            }
        }
        return found;
    }

    /**
     * Returns whether an entity can be serialized only once, because it is or contains a stream, iterator or the like.
     */
    public static boolean isWrittenOnce(Object entity) {
        return entity instanceof AutoCloseable
                || entity instanceof StreamingOutput
                || (entity instanceof Iterable<?> && !(entity instanceof Collection<?>))
                || hasStream(entity, Collections.newSetFromMap(new IdentityHashMap<>()));
    }

    private static boolean hasStream(Object value, Set<Object> seen) {
        if (isOneOf(STREAMS, value.getClass())) {
            return true;
        }
        List<Object> nested =
                EntityGraph.hasInspectedFields(value) ? nestedInFields(value, field -> true) : nestedElements(value);
        if (!nested.isEmpty() && seen.add(value)) {
            for (Object part : nested) {
                if (hasStream(part, seen)) {
                    return true;
                }
            }
        }
        return false;
    }

    /** Returns the elements of an array or a JDK container, except null and plain values. */
    private static List<Object> nestedElements(Object container) {
        List<Object> nested = new ArrayList<>();
        for (Object element : EntityGraph.parts(container).orElse(List.of())) {
            if (element != null && !isPlainValue(element.getClass())) {
                nested.add(element);
            }
        }
        return nested;
    }

    /** Returns the values of an object's chosen fields, except null and plain values. */
    private static List<Object> nestedInFields(Object owner, Predicate<Field> isChosen) {
        List<Object> nested = new ArrayList<>();
        for (Field field : OPEN_FIELDS.computeIfAbsent(owner.getClass(), EntitySearch::openFields)) {
            Object value = isChosen.test(field) ? EntityGraph.read(field, owner) : null;
            if (value != null && !isPlainValue(value.getClass())) {
                nested.add(value);
            }
        }
        return nested;
    }

    /** Returns the fields that can hold more than a plain value. A field of a final class, such as String, cannot. */
    private static List<Field> openFields(Class<?> type) {
        return EntityGraph.fields(type)
                .filter(field -> !isAlwaysPlainValue(field.getType()))
                .toList();
    }

    private static boolean isAlwaysPlainValue(Class<?> declared) {
        return Modifier.isFinal(declared.getModifiers()) && isPlainValue(declared);
    }

    /** Returns whether a class is one of the JDK that is neither a container nor a stream, such as a string or a date. */
    private static boolean isPlainValue(Class<?> type) {
        return IS_PLAIN_VALUE.computeIfAbsent(
                type, any -> EntityGraph.isOfJdk(any) && !isOneOf(CONTAINERS, any) && !isOneOf(STREAMS, any));
    }

    private static boolean isOneOf(List<Class<?>> kinds, Class<?> type) {
        for (Class<?> kind : kinds) {
            if (kind.isAssignableFrom(type)) {
                return true;
            }
        }
        return false;
    }
}
