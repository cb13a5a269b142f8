// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.value.result;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;

import io.idempotent.internal.support.types.InstanceFields;
import org.jspecify.annotations.Nullable;

/**
 * Finds the element of a deserialized set that corresponds to each element of the original set. Elements without an
 * {@code equals} method are looked up by a hash of their fields, because comparing each with all others would take
 * minutes for a large set. One thread uses one instance for one set.
 */
final class SetPartners {
    /** The number of nested objects of an element that count for its hash. The limit also ends cycles. */
    private static final int MAX_HASHED = 256;

    private final Map<@Nullable Object, @Nullable Object> unmatched = new LinkedHashMap<>();
    private final Map<Integer, Queue<Object>> byHash = new HashMap<>();

    SetPartners(Collection<?> deserialized) {
        deserialized.forEach(element -> unmatched.put(element, element));
    }

    /**
     * Returns the partner of an original element, which no other element can then get. It looks for an equal element
     * first, and then for one with equal fields. If there is neither, it takes any element, so that the comparison
     * reports a difference.
     */
    @Nullable
    Object take(@Nullable Object element) {
        if (unmatched.containsKey(element)) {
            return unmatched.remove(element);
        }
        Optional<Object> partner = takeWithSameHash(element).or(() -> findFirstMatch(element));
        if (partner.isPresent()) {
            return unmatched.remove(partner.get());
        }
        return unmatched.isEmpty()
                ? null
                : unmatched.remove(unmatched.keySet().iterator().next());
    }

    private Optional<Object> findFirstMatch(@Nullable Object element) {
        for (Object other : unmatched.keySet()) {
            if (other != null && Comparison.matches(element, other)) {
                return Optional.of(other);
            }
        }
        return Optional.empty();
    }

    private Optional<Object> takeWithSameHash(@Nullable Object element) {
        if (byHash.isEmpty()) {
            for (Object other : unmatched.keySet()) {
                if (other != null) {
                    byHash.computeIfAbsent(hash(other), any -> new ArrayDeque<>(1))
                            .add(other);
                }
            }
        }
        Queue<Object> candidates = byHash.get(hash(element));
        for (Iterator<Object> next = candidates == null ? List.of().iterator() : candidates.iterator();
                next.hasNext(); ) {
            Object other = next.next();
            if (unmatched.containsKey(other) && Comparison.matches(element, other)) {
                next.remove();
                return Optional.of(other);
            }
        }
        return Optional.empty();
    }

    /**
     * Hashes the single values in an element. Two matching elements almost always have the same hash. If they do not,
     * {@link #take} still finds the partner, only more slowly.
     */
    private static int hash(@Nullable Object element) {
        List<@Nullable Object> found = new ArrayList<>();
        found.add(element);
        int hash = 0;
        for (int i = 0; i < found.size(); i++) {
            Object value = found.get(i);
            if (value == null || Comparison.isEmpty(value)) {
                continue;
            }
            if (value instanceof Optional<?> || !Comparison.isValue(value)) {
                if (value instanceof Set<?> set) {
                    hash = 31 * hash + ofSingleValues(set);
                } else if (value instanceof Map<?, ?> map) {
                    hash = 31 * hash + ofSingleValues(map.keySet()) + ofSingleValues(map.values());
                } else if (found.size() < MAX_HASHED) {
                    found.addAll(parts(value));
                }
            } else {
                hash = 31 * hash + value.hashCode();
            }
        }
        return hash;
    }

    /** Hashes the single values in a collection regardless of their order. */
    private static int ofSingleValues(Collection<?> values) {
        return values.stream()
                .mapToInt(value -> value != null && Comparison.isValue(value) ? value.hashCode() : 0)
                .sum();
    }

    private static Collection<? extends @Nullable Object> parts(Object value) {
        if (value instanceof Optional<?> optional) {
            return optional.stream().toList();
        }
        if (value instanceof Collection<?> elements) {
            return elements;
        }
        if (value instanceof Object[] elements) {
            return Arrays.asList(elements);
        }
        if (value instanceof byte[] bytes) {
            return List.of(Arrays.hashCode(bytes));
        }
        List<@Nullable Object> values = new ArrayList<>();
        if (Comparison.isComparedByFields(value)) {
            for (Field field : ResultFields.state(value)) {
                if (!Modifier.isTransient(field.getModifiers())) {
                    values.add(InstanceFields.read(field, value));
                }
            }
        }
        return Collections.unmodifiableList(values);
    }
}
