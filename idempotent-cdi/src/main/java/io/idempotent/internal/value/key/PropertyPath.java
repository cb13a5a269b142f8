// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.value.key;

import java.lang.reflect.Array;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import io.idempotent.internal.support.types.DeclaredTypes;
import io.idempotent.internal.support.types.JsonTree;
import io.idempotent.internal.support.types.UnusableValueException;
import org.jspecify.annotations.Nullable;

/**
 * A path from an object to a value inside it, such as {@code customer.name}, {@code lines[0].article} or
 * {@code attributes['order-id']}. A path can pass through record components, getters, public fields, maps, lists,
 * arrays, Optionals, and the containers of {@link DataFormats}.
 *
 * @param steps the property names, indexes and {@link JmsProperty JMS properties} that make up the path
 */
record PropertyPath(List<Object> steps) {
    private static final PropertyPath NONE = new PropertyPath(List.of());
    private static final Pattern STEP = Pattern.compile(
            "\\G(?:(?:^|(?<!^)\\.)([\\p{L}_$][\\p{L}\\p{M}\\p{N}_$]*)|\\[(\\d{1,9})]|\\['([^']+)']|\\[\"([^\"]+)\"])");

    static PropertyPath none() {
        return NONE;
    }

    static PropertyPath parse(String text) {
        List<Object> steps = new ArrayList<>();
        Matcher matcher = STEP.matcher(text);
        int end = 0;
        while (matcher.find()) {
            steps.add(parseStep(matcher));
            end = matcher.end();
        }
        if (steps.isEmpty() || end < text.length()) {
            throw new UnusableValueException(
                    "is not a property path; key expressions only read properties, without operators or method calls");
        }
        return new PropertyPath(List.copyOf(steps));
    }

    private static Object parseStep(Matcher matcher) {
        if (matcher.group(2) != null) {
            return Integer.valueOf(matcher.group(2));
        }
        String name = matcher.group(1) != null ? matcher.group(1) : matcher.group(3);
        return name != null ? name : matcher.group(4);
    }

    PropertyPath withoutFirst() {
        return steps.size() == 1 ? NONE : new PropertyPath(steps.subList(1, steps.size()));
    }

    /**
     * Follows the path from an object, and returns the value at its end. Returns null if any value along the path is
     * null.
     */
    @Nullable
    Object read(@Nullable Object start) {
        Object value = start;
        for (int i = 0; i < steps.size(); i++) {
            Object bare = unwrapOwner(value, steps.get(i));
            if (bare == null) {
                return null;
            }
            value = readStep(bare, steps.get(i));
        }
        return value;
    }

    private static @Nullable Object unwrapOwner(@Nullable Object value, Object step) {
        if (value instanceof Optional<?> optional) {
            return unwrapOwner(optional.orElse(null), step);
        }
        return value != null && isTreeGetter(value.getClass(), step) ? value : CanonicalForms.bare(value);
    }

    /**
     * Returns whether an element of the path calls a getter of a JSON node, like {@code asString} in
     * {@code id.asString}. Normally an element names a member of the JSON object instead. But release 1.0 treated the
     * nodes of some JSON libraries as ordinary objects with getters, and keys that it read in that way must stay the
     * same.
     */
    private static boolean isTreeGetter(Class<?> type, Object step) {
        return CanonicalForms.isJsonNodeUnknownToFirstRelease(type)
                && step instanceof String name
                && name.startsWith("as")
                && Properties.of(type).names().contains(name);
    }

    /**
     * Returns whether the path reads an unset protobuf field through its getter, which then returns a default value.
     */
    boolean isUnset(@Nullable Object start) {
        Object value = start;
        for (int i = 0; i < steps.size(); i++) {
            Object owner = unwrapOwner(value, steps.get(i));
            if (owner == null) {
                return false;
            }
            if (steps.get(i) instanceof String name && DataFormats.isUnset(owner, name)) {
                return true;
            }
            value = i + 1 < steps.size() ? readStep(owner, steps.get(i)) : null;
        }
        return false;
    }

    /**
     * Returns a path that reads a JMS message property if this path ends in brackets on a JMS message, as in
     * {@code message['eventId']}. The last element then becomes a {@link JmsProperty}. Otherwise this path is returned.
     * The form {@code message.eventId} is not converted, and so fails deployment: a name after a dot is more likely a
     * typo, or meant as a field of the message body.
     */
    PropertyPath withJmsProperty(Type start, String text) {
        if (steps.isEmpty() || !text.endsWith("]") || !(steps.get(steps.size() - 1) instanceof String name)) {
            return this;
        }
        List<Object> resolved = new ArrayList<>(steps.subList(0, steps.size() - 1));
        Class<?> owner = DeclaredTypes.raw(new PropertyPath(resolved).follow(start));
        if (!JmsProperty.isMessage(owner)
                || !JmsProperty.isName(name)
                || Properties.of(owner).names().contains(name)) {
            return this;
        }
        resolved.add(new JmsProperty(name));
        return new PropertyPath(List.copyOf(resolved));
    }

    /** Returns whether the path ends at a property whose value the database generates, such as an entity's id. */
    boolean endsGenerated(@Nullable Object start) {
        if (steps.isEmpty()) {
            return false;
        }
        Object owner = CanonicalForms.bare(new PropertyPath(steps.subList(0, steps.size() - 1)).read(start));
        return owner != null
                && steps.get(steps.size() - 1) instanceof String name
                && Properties.of(owner.getClass()).isGenerated(name);
    }

    private static @Nullable Object readStep(Object value, Object step) {
        if (step instanceof JmsProperty property) {
            return property.read(value);
        }
        if (step instanceof Integer index) {
            return value instanceof List<?> list
                    ? index < list.size() ? list.get(index) : null
                    : index < Array.getLength(value) ? Array.get(value, index) : null;
        }
        String name = (String) step;
        if (value instanceof Map<?, ?> map) {
            return readEntry(map, name);
        }
        Properties properties = Properties.of(value.getClass());
        return !properties.names().contains(name) && DataFormats.hasSchema(value.getClass())
                ? DataFormats.field(value, name)
                : properties.read(value, name);
    }

    /**
     * Returns the map's value for a name. It also compares the name with keys of any {@link CharSequence} type, because
     * the keys of Avro's maps are not strings.
     */
    private static @Nullable Object readEntry(Map<?, ?> map, String name) {
        Object value = map.get(name);
        if (value != null) {
            return value;
        }
        for (Map.Entry<?, ?> entry : map.entrySet()) {
            if (entry.getKey() instanceof CharSequence key && name.contentEquals(key)) {
                return entry.getValue();
            }
        }
        return null;
    }

    /**
     * Returns the declared type at the end of the path, or {@code Object} if the type is known only at run time.
     *
     * @throws UnusableValueException if the path names a property or an index that the declared types do not have
     */
    Type follow(Type start) {
        Type type = start;
        for (Object step : steps) {
            Class<?> raw = DeclaredTypes.raw(type);
            if (step instanceof JmsProperty
                    || raw == Object.class
                    || CanonicalForms.isAnyJson(raw)
                    || (JsonTree.of(raw).isPresent() && !isTreeGetter(raw, step))) {
                return Object.class;
            }
            type = step instanceof Integer ? resolveElement(type, raw) : resolveProperty(type, raw, (String) step);
        }
        return type;
    }

    private static Type resolveElement(Type type, Class<?> raw) {
        if (raw.isArray() || List.class.isAssignableFrom(raw)) {
            return DeclaredTypes.element(type);
        }
        throw new UnusableValueException("has an index, but " + raw.getTypeName() + " is neither a list nor an array");
    }

    private static Type resolveProperty(Type type, Class<?> raw, String name) {
        if (Map.class.isAssignableFrom(raw)) {
            Class<?> key = DeclaredTypes.raw(DeclaredTypes.key(type));
            if (!key.isAssignableFrom(String.class)) {
                throw new UnusableValueException(
                        "names '" + name + "' in a map with keys of type " + key.getTypeName());
            }
            return DeclaredTypes.element(type);
        }
        Properties properties = Properties.of(raw);
        if (properties.names().contains(name)) {
            return properties.type(name, type);
        }
        if (DataFormats.mayHaveField(raw, name)) {
            return Object.class;
        }
        throw new UnusableValueException("names '" + name + "', but " + raw.getTypeName() + " has "
                + (properties.names().isEmpty()
                        ? "no properties"
                        : String.join(", ", new TreeSet<>(properties.names()))));
    }
}
