// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.value.result;

import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

import io.idempotent.internal.support.types.InstanceFields;
import io.idempotent.internal.support.types.PerClass;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the fields of a result that {@link TypedJson} stores. A field that callers cannot read may hold a secret, so
 * as few such fields as possible are stored. {@link RoundTripCheck} rejects a result whose copy differs because a field
 * was left out. One thread uses one instance for one result.
 */
final class StoredFields {
    private static final PerClass<Map<Field, Readers>> READERS = new PerClass<>(StoredFields::findReaders);

    private final Reach reach;
    private final Set<String> computedFrom = new LinkedHashSet<>();

    /** Describes how much callers can learn about the value of a field, from most to least. */
    enum Reach {
        /** The field is public, or an accessor returns its value. */
        RETURNED,
        /** No accessor returns the value, but a public method may compute something from it. */
        COMPUTED_FROM,
        /** No public method can read the value, or its accessor masks it. Such a field is never stored. */
        NONE
    }

    /**
     * The public methods that may read a field.
     *
     * @param areOwn whether the methods are named after the field; otherwise they are named after no field at all
     */
    private record Readers(List<Method> methods, boolean areOwn) {}

    /** Begins to choose the fields of one result. It chooses those that callers can reach at least as well as given. */
    StoredFields(Reach reach) {
        this.reach = reach;
    }

    /** Names the chosen fields that no accessor returns and that could be secrets, each with its class. */
    Set<String> computedFrom() {
        return computedFrom;
    }

    /** Returns the fields to store for one object of the result, with their values. */
    Map<Field, @Nullable Object> of(Object owner) {
        Map<Field, Readers> readers = READERS.get(owner.getClass());
        // Call the fields' own getters before reading any field, because a getter may load a lazy JPA relation.
        Map<Method, @Nullable Object> returned = new HashMap<>();
        readers.values().stream()
                .filter(Readers::areOwn)
                .flatMap(own -> own.methods().stream())
                .forEach(accessor -> returned.put(accessor, call(accessor, owner)));
        Map<Field, @Nullable Object> stored = new LinkedHashMap<>();
        readers.forEach((field, its) -> {
            Reach found = reach(field, its, owner, returned);
            boolean isComputedFrom = found == Reach.COMPUTED_FROM;
            boolean isWholeValue = isComputedFrom && isValueOf(owner.getClass(), field, its);
            if (found.compareTo(reach) <= 0 || isWholeValue) {
                Object value = InstanceFields.read(field, owner);
                stored.put(field, value);
                if (isComputedFrom && (isWholeValue ? value instanceof String : value != null)) {
                    computedFrom.add(ResultFields.place(field, owner));
                }
            }
        });
        return stored;
    }

    /**
     * Returns whether the field is the only one of a value object, which has a method of the field's type. That field
     * is the result itself, and is always stored.
     */
    private static boolean isValueOf(Class<?> type, Field field, Readers readers) {
        return ResultFields.stateOf(type).length == 1
                && readers.methods().stream().anyMatch(method -> hasTypeOf(field, method));
    }

    private static @Nullable Object call(Method accessor, Object owner) {
        try {
            return Accessors.isGetter(accessor) ? accessor.invoke(owner) : Accessors.peek(accessor, owner);
        } catch (ReflectiveOperationException failure) {
            throw new IllegalStateException("An accessor has failed", failure);
        }
    }

    private static Reach reach(Field field, Readers readers, Object owner, Map<Method, @Nullable Object> returned) {
        if (Modifier.isPublic(field.getModifiers())) {
            return Reach.RETURNED;
        }
        Class<?> type = owner.getClass();
        for (Method method : readers.methods()) {
            boolean isObserved = readers.areOwn() || (hasTypeOf(field, method) && Accessors.isCallable(method, type));
            if (isObserved) {
                Object shown = readers.areOwn() ? returned.get(method) : Accessors.peekOrNull(method, owner);
                if (reveals(shown, InstanceFields.read(field, owner))) {
                    return Reach.RETURNED;
                }
            }
        }
        // A string that none of its accessors has revealed is masked, for example a card number.
        boolean isComputedFrom = readers.methods().stream()
                .anyMatch(method -> field.getType() != String.class
                        || (readers.areOwn() ? !hasTypeOf(field, method) : !Accessors.isCallable(method, type)));
        if (!isComputedFrom) {
            return Reach.NONE;
        }
        // A time is no secret, and must be stored even if the constructor of a copy happens to read the same time from
        // the clock.
        return InitializedFields.isTime(field) ? Reach.RETURNED : Reach.COMPUTED_FROM;
    }

    private static boolean hasTypeOf(Field field, Method method) {
        return method.getReturnType() == field.getType();
    }

    /** Returns whether an accessor has returned all of a value. A string may be trimmed, recased or part of another. */
    private static boolean reveals(@Nullable Object returned, @Nullable Object value) {
        Object bare = returned instanceof Optional<?> optional && !(value instanceof Optional)
                ? optional.orElse(null)
                : returned;
        if (value instanceof String text && bare instanceof String shown) {
            return shown.equals(text)
                    || shown.toUpperCase(Locale.ROOT).contains(text.strip().toUpperCase(Locale.ROOT));
        }
        return value == null || new Comparison().isEqual(value, bare);
    }

    /** Returns whether a field is public or has an accessor with its name, and is not hidden from JSON. */
    static boolean isShown(Field field, Class<?> type) {
        Readers readers = READERS.get(type).get(field);
        return readers != null && (Modifier.isPublic(field.getModifiers()) || readers.areOwn());
    }

    /** Returns whether a field is public or has a method that may read it, and is not hidden from JSON. */
    static boolean mayBeStored(Field field, Class<?> type) {
        Readers readers = READERS.get(type).get(field);
        return readers != null
                && (Modifier.isPublic(field.getModifiers())
                        || !readers.methods().isEmpty());
    }

    /** Finds the readers of each field, except transient fields and those that an annotation excludes from JSON. */
    private static Map<Field, Readers> findReaders(Class<?> type) {
        List<Method> others = Accessors.others(type);
        Map<Field, Readers> readers = new LinkedHashMap<>();
        for (Field field : ResultFields.stateOf(type)) {
            if (!Modifier.isTransient(field.getModifiers()) && !Visibility.isHidden(type, field.getName())) {
                List<Method> own = Accessors.namedAfter(field, type).stream()
                        .filter(method -> !isHidden(method, type))
                        .toList();
                // A hidden getter may return this field under another name. Then only a method that is seen to return
                // the field, or that has the field's type, may count as its reader.
                boolean mayBeHidden =
                        others.stream().anyMatch(method -> isHidden(method, type) && hasTypeOf(field, method));
                List<Method> shown = others.stream()
                        .filter(method -> !isHidden(method, type) && (!mayBeHidden || hasTypeOf(field, method)))
                        .toList();
                readers.put(field, own.isEmpty() ? new Readers(shown, false) : new Readers(own, true));
            }
        }
        return readers;
    }

    private static boolean isHidden(Method method, Class<?> type) {
        return Visibility.isHidden(type, Visibility.property(method));
    }
}
