// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.key;

import java.lang.reflect.Array;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

import io.idempotent.internal.types.UnusableValueException;
import org.jspecify.annotations.Nullable;

/** Computes the canonical forms of one call's payload. They are a stored format; see {@code docs/internals/digest.md}. */
final class PayloadForms {
    private static final int MAX_DEPTH = 32;

    /** Each path through a graph counts, so the work for objects that all refer to each other is exponential. */
    private static final int MAX_OBJECTS_IN_GRAPH = 100_000;

    /** The component that holds the name of an object's type. No field has this name. */
    private static final String TYPE = "";

    private final Rules rules;
    private final List<CollisionRisk> risks;

    /** The objects around the current value, the outermost first. */
    private final List<Object> enclosing = new ArrayList<>();

    private boolean dependsOnRules;
    private boolean isGraph;
    private int objects;

    private PayloadForms(Rules rules, List<CollisionRisk> risks) {
        this.rules = rules;
        this.risks = risks;
    }

    private enum Rules {
        /** Transient fields with an accessor count, as do the internals of amounts and of most JSON trees. */
        RELEASE_1_0,
        CURRENT
    }

    /**
     * The forms of one value for its two fingerprints. A call matches a record if either fingerprint does.
     *
     * @param first the form of release 1.0, if that accepted the value, so that its records and nodes still match
     */
    record Forms(CanonicalValue first, CanonicalValue byName) {}

    /**
     * Where a value is.
     *
     * @param name the path from the part of the payload, with a hash for the key of a map
     * @param namesRecords whether a record that is a variant counts with its type. Stored fingerprints rule that out, unless it
     *     is inside a structure that no earlier release accepted
     */
    private record Position(String name, int depth, boolean namesRecords) {
        Position inside(String inner) {
            if (depth + 1 == MAX_DEPTH) {
                throw new UnusableValueException("is cyclic, or nested more than " + MAX_DEPTH
                        + " levels deep: name the properties that identify it");
            }
            return new Position(name + '.' + inner, depth + 1, namesRecords);
        }

        Position inside() {
            return inside("");
        }

        Position namingRecords() {
            return new Position(name, depth, true);
        }
    }

    /** Adds what the forms omit to {@code risks}. */
    static Forms of(@Nullable Object value, String part, List<CollisionRisk> risks) {
        Position root = new Position(part, 0, false);
        PayloadForms current = new PayloadForms(Rules.CURRENT, risks);
        CanonicalValue form = current.of(value, root);
        if (!current.dependsOnRules || current.isGraph) {
            return new Forms(form, form);
        }
        try {
            return new Forms(new PayloadForms(Rules.RELEASE_1_0, new ArrayList<>()).of(value, root), form);
        } catch (RuntimeException neverStored) {
            return new Forms(form, form);
        }
    }

    private @Nullable Object bare(@Nullable Object value) {
        if (value instanceof Optional<?> optional) {
            return bare(optional.orElse(null));
        }
        if (value != null && (CanonicalForms.isLaterTree(value.getClass()) || DataFormats.isMoney(value.getClass()))) {
            dependsOnRules = true;
            if (rules == Rules.RELEASE_1_0) {
                return value;
            }
            return DataFormats.isMoney(value.getClass()) ? DataFormats.ofMoney(value) : CanonicalForms.bare(value);
        }
        return CanonicalForms.bare(value);
    }

    private CanonicalValue of(@Nullable Object value, Position position) {
        Object bare = bare(value);
        if (bare == null) {
            return CanonicalValue.ABSENT;
        }
        if (bare instanceof Enum<?> constant) {
            risks.add(CollisionRisk.OmittedType.of(position.name(), constant));
        }
        return CanonicalForms.find(bare).orElseGet(() -> structure(bare, position));
    }

    private CanonicalValue structure(Object value, Position position) {
        Class<?> type = value.getClass();
        if (value instanceof Record) {
            return record(value, position);
        }
        PayloadClasses.fieldBesideElements(type)
                .map(CollisionRisk.OmittedField::new)
                .ifPresent(risks::add);
        if (value instanceof List<?> list) {
            return sequence(list.toArray(), position.inside());
        }
        if (value instanceof Map<?, ?> map) {
            return map(map, position);
        }
        if (type.isArray()) {
            return sequence(value, position.inside());
        }
        Position naming = position.namingRecords();
        if (value instanceof Set<?> set) {
            return unordered('s', set.stream().map(element -> of(element, naming.inside())));
        }
        if (value instanceof Collection<?> others) {
            return sequence(others.toArray(), naming.inside());
        }
        boolean hasSchema = DataFormats.hasSchema(type);
        Set<String> transients = hasSchema ? Set.of() : PayloadClasses.transients(type);
        dependsOnRules |= !transients.isEmpty();
        Set<String> omitted = rules == Rules.CURRENT ? transients : Set.of();
        Map<String, @Nullable Object> fields =
                new TreeMap<>(hasSchema ? DataFormats.fields(value) : PayloadClasses.values(value, omitted));
        fields.put(TYPE, hasSchema ? DataFormats.schemaName(value) : PayloadClasses.name(type));
        return object(value, fields, naming);
    }

    private CanonicalValue record(Object value, Position position) {
        Class<?> type = value.getClass();
        Map<String, @Nullable Object> components = new LinkedHashMap<>();
        if (position.namesRecords() && ValueObjects.isVariant(type, Object.class)) {
            components.put(TYPE, PayloadClasses.name(type));
        }
        Properties properties = Properties.of(type);
        properties.components().forEach(name -> components.put(name, properties.read(value, name)));
        return object(value, components, position);
    }

    /** The way back in a two-way relation is the number of objects to go up. */
    private CanonicalValue object(Object value, Map<String, @Nullable Object> components, Position position) {
        if (isGraph && ++objects > MAX_OBJECTS_IN_GRAPH) {
            throw new UnusableValueException("has too many cyclic relations: name the properties that identify it");
        }
        for (int up = 1; rules == Rules.CURRENT && up <= enclosing.size(); up++) {
            if (enclosing.get(enclosing.size() - up) == value) {
                isGraph = true;
                return new CanonicalValue('^', Integer.toString(up));
            }
        }
        enclosing.add(value);
        CanonicalValue form = components(value.getClass(), components, position);
        enclosing.remove(enclosing.size() - 1);
        return form;
    }

    private CanonicalValue components(Class<?> type, Map<String, @Nullable Object> components, Position position) {
        DigestEncoder encoder = new DigestEncoder().number(components.size());
        // Like the fingerprint by name, the layout ignores order and nulls.
        long layout = Objects.hashCode(components.get(TYPE));
        for (Map.Entry<String, @Nullable Object> component : components.entrySet()) {
            String name = component.getKey();
            CanonicalValue form = of(component.getValue(), position.inside(name));
            form.writeTo(encoder.text(name));
            layout += form.equals(CanonicalValue.ABSENT) ? 0 : (long) name.hashCode() * form.tag();
        }
        if (!DataFormats.hasSchema(type)) {
            risks.add(new CollisionRisk.OmittedType(position.name(), layout, type.getName()));
        }
        return new CanonicalValue('O', encoder.toArray());
    }

    private CanonicalValue sequence(Object array, Position position) {
        int length = Array.getLength(array);
        DigestEncoder encoder = new DigestEncoder().number(length);
        for (int i = 0; i < length; i++) {
            of(Array.get(array, i), position).writeTo(encoder);
        }
        return new CanonicalValue('S', encoder.toArray());
    }

    private CanonicalValue map(Map<?, ?> map, Position position) {
        if (!map.keySet().stream().allMatch(CharSequence.class::isInstance)) {
            return unordered('k', map.entrySet().stream().map(entry -> pair(entry, position.namingRecords())));
        }
        TreeMap<String, CanonicalValue> sorted = new TreeMap<>();
        map.forEach((key, value) -> sorted.put(
                key.toString(),
                of(value, position.inside(Integer.toString(key.toString().hashCode())))));
        DigestEncoder encoder = new DigestEncoder().number(sorted.size());
        sorted.forEach((key, value) -> value.writeTo(encoder.text(key)));
        return new CanonicalValue('K', encoder.toArray());
    }

    /** The form of a list of the key and the value. */
    private CanonicalValue pair(Map.Entry<?, ?> entry, Position position) {
        DigestEncoder encoder = new DigestEncoder().number(2);
        of(entry.getKey(), position.inside("key")).writeTo(encoder);
        of(entry.getValue(), position.inside("value")).writeTo(encoder);
        return new CanonicalValue('S', encoder.toArray());
    }

    private static CanonicalValue unordered(char tag, Stream<CanonicalValue> elements) {
        return new CanonicalValue(
                tag,
                sorted(elements.map(
                                element -> element.writeTo(new DigestEncoder()).toArray())
                        .toList()));
    }

    /** Counts encoded values, and joins them in an order that every process agrees on. */
    static byte[] sorted(List<byte[]> elements) {
        DigestEncoder encoder = new DigestEncoder().number(elements.size());
        elements.stream().sorted(Arrays::compareUnsigned).forEachOrdered(encoder::raw);
        return encoder.toArray();
    }
}
