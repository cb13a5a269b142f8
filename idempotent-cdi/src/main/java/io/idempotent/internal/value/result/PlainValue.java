// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.value.result;

import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.util.Collection;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

import io.idempotent.internal.support.types.InstanceFields;
import io.idempotent.internal.support.types.JdkClasses;
import org.jspecify.annotations.Nullable;

/**
 * A declared type whose values JSON-B maps one to one, as {@link PlainTypes} finds it. Such a value can be copied in
 * memory as JSON-B would copy it: through its accessors, constructors and setters. The copy shows what the
 * application's own code would change in a replay, and costs much less than parsing the JSON. Thread-safe.
 */
sealed interface PlainValue {
    /** Stands for the copy of a value of which only a real round trip can tell whether JSON preserves it. */
    Object UNKNOWN = new Object();

    /**
     * Returns a deep copy of a value, or {@link #UNKNOWN}.
     *
     * @param hasPassed whether this value has just come back unchanged from its JSON
     */
    Object copy(Object value, boolean hasPassed) throws ReflectiveOperationException;

    /** Returns whether a copy has the same state as its original. */
    boolean isSame(Object original, Object copy);

    /**
     * A property, the elements of a collection, or a whole result. JSON-B is trusted with a place only after it has
     * restored a value there. Nulls count separately, because a provider may skip them.
     */
    final class Place {
        private final PlainValue type;
        private volatile boolean restoresNull;
        private volatile boolean restoresValues;

        Place(PlainValue type) {
            this.type = type;
        }

        /** Returns whether a replay of a whole result is certain to equal it. */
        boolean survives(Object result) {
            Object copy = tryCopy(result, /* hasPassed= */ false);
            return copy != UNKNOWN && isSame(result, copy);
        }

        /** Notes that a whole result has come back unchanged from its JSON. */
        void learnFrom(Object result) {
            tryCopy(result, /* hasPassed= */ true);
        }

        private @Nullable Object tryCopy(Object result, boolean hasPassed) {
            try {
                return copy(result, hasPassed);
            } catch (ReflectiveOperationException | IllegalArgumentException rejected) {
                return UNKNOWN;
            }
        }

        private @Nullable Object copy(@Nullable Object value, boolean hasPassed) throws ReflectiveOperationException {
            if (hasPassed && value == null) {
                restoresNull = true;
            } else if (hasPassed) {
                restoresValues = true;
            }
            if (value == null) {
                return restoresNull ? null : UNKNOWN;
            }
            return restoresValues ? type.copy(value, hasPassed) : UNKNOWN;
        }

        @SuppressWarnings("ReferenceEquality") // At least one of the two is null.
        private boolean isSame(@Nullable Object original, @Nullable Object copy) {
            return (original == null || copy == null) ? original == copy : type.isSame(original, copy);
        }
    }

    /** A value without members, or an array of numbers, for which {@code copier} makes a copy. */
    record Single(Predicate<Object> isPreserved, UnaryOperator<Object> copier) implements PlainValue {
        @Override
        public Object copy(Object value, boolean hasPassed) {
            return isPreserved.test(value) ? copier.apply(value) : UNKNOWN;
        }

        @Override
        public boolean isSame(Object original, Object copy) {
            return Objects.deepEquals(original, copy);
        }
    }

    /** An {@code Optional}. An empty one is written as null, so it needs a real round trip. */
    record Maybe(Place content) implements PlainValue {
        @Override
        public Object copy(Object value, boolean hasPassed) throws ReflectiveOperationException {
            Object copy = value instanceof Optional<?> optional && optional.isPresent()
                    ? content.copy(optional.get(), hasPassed)
                    : UNKNOWN;
            return copy == UNKNOWN ? UNKNOWN : Optional.ofNullable(copy);
        }

        @Override
        public boolean isSame(Object original, Object copy) {
            return content.isSame(((Optional<?>) original).orElse(null), ((Optional<?>) copy).orElse(null));
        }
    }

    /** A list or a set, which is copied into the collection that {@code empty} creates. */
    record Elements(Place element, Supplier<Collection<@Nullable Object>> empty) implements PlainValue {
        @Override
        public Object copy(Object value, boolean hasPassed) throws ReflectiveOperationException {
            if (!(value instanceof Collection<?> elements) || !JdkClasses.contains(value.getClass())) {
                return UNKNOWN;
            }
            Collection<@Nullable Object> copies = empty.get();
            for (Object each : elements) {
                Object copy = element.copy(each, hasPassed);
                if (copy == UNKNOWN) {
                    return UNKNOWN;
                }
                copies.add(copy);
            }
            return copies;
        }

        @Override
        public boolean isSame(Object original, Object copy) {
            Collection<?> originals = (Collection<?>) original;
            Collection<?> copies = (Collection<?>) copy;
            boolean isSame = JdkClasses.contains(copy.getClass()) && originals.size() == copies.size();
            if (isSame && copy instanceof Set && element.type instanceof Single) {
                return new HashSet<>(originals).equals(new HashSet<>(copies));
            }
            Iterator<?> nextCopy = copies.iterator();
            for (Iterator<?> next = originals.iterator(); isSame && next.hasNext(); ) {
                isSame = element.isSame(next.next(), nextCopy.next());
            }
            return isSame;
        }
    }

    /** A map whose keys are strings, which is copied into the map that {@code empty} creates. */
    record Entries(Place entry, Supplier<Map<Object, @Nullable Object>> empty) implements PlainValue {
        @Override
        public Object copy(Object value, boolean hasPassed) throws ReflectiveOperationException {
            if (!(value instanceof Map<?, ?> entries) || !JdkClasses.contains(value.getClass())) {
                return UNKNOWN;
            }
            Map<Object, @Nullable Object> copies = empty.get();
            for (Map.Entry<?, ?> each : entries.entrySet()) {
                Object copy = entry.copy(each.getValue(), hasPassed);
                if (copy == UNKNOWN || !(each.getKey() instanceof String)) {
                    return UNKNOWN;
                }
                copies.put(each.getKey(), copy);
            }
            return copies;
        }

        @Override
        public boolean isSame(Object original, Object copy) {
            Map<?, ?> originals = (Map<?, ?>) original;
            Map<?, ?> copies = (Map<?, ?>) copy;
            return JdkClasses.contains(copy.getClass())
                    && originals.size() == copies.size()
                    && originals.entrySet().stream()
                            .allMatch(each -> each.getKey() != null
                                    && copies.containsKey(each.getKey())
                                    && entry.isSame(each.getValue(), copies.get(each.getKey())));
        }
    }

    /** A field, with the method or field through which JSON-B reads it, and the one through which it is set. */
    record Property(Field field, Place place, Member reader, Member writer) {
        private @Nullable Object read(Object owner) throws ReflectiveOperationException {
            return reader instanceof Method getter ? getter.invoke(owner) : field.get(owner);
        }

        private void write(Object owner, @Nullable Object value) throws ReflectiveOperationException {
            if (writer instanceof Method setter) {
                setter.invoke(owner, value);
            } else {
                field.set(owner, value);
            }
        }
    }

    /** A record, whose constructor takes the properties, or a JavaBean, whose properties are set in this order. */
    record Fields(Constructor<?> constructor, List<Property> properties, Constants constants) implements PlainValue {
        @Override
        public Object copy(Object value, boolean hasPassed) throws ReflectiveOperationException {
            if (value.getClass() != constructor.getDeclaringClass()
                    || constants.nameOf(value).isPresent()) {
                return UNKNOWN;
            }
            @Nullable Object[] copies = new Object[properties.size()];
            for (int index = 0; index < copies.length; index++) {
                Property property = properties.get(index);
                copies[index] = property.place().copy(property.read(value), hasPassed);
                if (copies[index] == UNKNOWN) {
                    return UNKNOWN;
                }
            }
            if (value instanceof Record) {
                return constructor.newInstance(copies);
            }
            Object bean = constructor.newInstance();
            for (int index = 0; index < copies.length; index++) {
                properties.get(index).write(bean, copies[index]);
            }
            return bean;
        }

        @Override
        public boolean isSame(Object original, Object copy) {
            boolean isSame =
                    original.getClass() == constructor.getDeclaringClass() && copy.getClass() == original.getClass();
            for (int index = 0; isSame && index < properties.size(); index++) {
                Field field = properties.get(index).field();
                isSame = properties
                        .get(index)
                        .place()
                        .isSame(InstanceFields.read(field, original), InstanceFields.read(field, copy));
            }
            return isSame;
        }
    }
}
