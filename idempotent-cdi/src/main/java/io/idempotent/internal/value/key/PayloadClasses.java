// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.value.key;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import io.idempotent.internal.server.jpa.Weaving;
import io.idempotent.internal.support.types.DeclaredTypes;
import io.idempotent.internal.support.types.InstanceFields;
import io.idempotent.internal.support.types.JdkClasses;
import io.idempotent.internal.support.types.PerClass;
import io.idempotent.internal.support.types.Transients;
import io.idempotent.internal.support.types.UnusableValueException;
import org.jspecify.annotations.Nullable;

/**
 * Reads the state of an ordinary object in a payload. It compares fields instead of getters, because a getter may mask
 * its value or compute one from the clock.
 */
final class PayloadClasses {
    private static final Pattern CACHED_HASH = Pattern.compile("(?i)_*(?:cached|memoized)?hash(?:code)?");

    /** Kotlin stores a property that is declared with {@code by} in a field with this suffix. */
    private static final String DELEGATE = "$delegate";

    private static final PerClass<Optional<Map<String, Field>>> FIELDS = new PerClass<>(PayloadClasses::find);
    private static final PerClass<Set<String>> TRANSIENTS = new PerClass<>(PayloadClasses::findTransients);
    private static final PerClass<Optional<Field>> BESIDE_ELEMENTS = new PerClass<>(PayloadClasses::findBesideElements);

    private PayloadClasses() {}

    /** Returns the name of a class without its package. */
    static String name(Class<?> type) {
        return type.getName().substring(type.getName().lastIndexOf('.') + 1);
    }

    /** Returns the name of the property that a field stores. */
    static String name(Field field) {
        return field.getName().replace(DELEGATE, "");
    }

    /**
     * Returns the fields that make up the state of a class, sorted by name. Returns empty if that state cannot be read.
     */
    static Optional<Map<String, Field>> fields(Class<?> type) {
        return FIELDS.get(type);
    }

    /**
     * Returns the names of the transient {@link #fields} of a class. Release 1.0 included these fields in a payload's
     * fingerprint, whereas this release omits them.
     */
    static Set<String> transients(Class<?> type) {
        return TRANSIENTS.get(type);
    }

    /**
     * Finds the transient fields to omit from the fingerprint. If all fields are transient, none is omitted, because
     * all instances would then be equal.
     */
    private static Set<String> findTransients(Class<?> type) {
        Map<String, Field> all = fields(type).orElse(Map.of());
        Set<String> dropped = all.entrySet().stream()
                .filter(field -> Transients.isDropped(field.getValue(), type))
                .map(Map.Entry::getKey)
                .collect(Collectors.toUnmodifiableSet());
        return dropped.size() < all.size() ? dropped : Set.of();
    }

    /**
     * Returns a field that the class adds to a JDK map or collection that it extends, if there is one. The fingerprint
     * ignores such a field.
     */
    static Optional<Field> fieldBesideElements(Class<?> type) {
        return BESIDE_ELEMENTS.get(type);
    }

    private static Optional<Field> findBesideElements(Class<?> type) {
        return addedToCollection(type).stream()
                .flatMap(each -> DeclaredTypes.fields(each).stream())
                .filter(field ->
                        !Modifier.isStatic(field.getModifiers()) && !Weaving.isWoven(field) && !isInternal(field))
                .findFirst();
    }

    /**
     * Returns the class and its superclasses below the JDK map or collection that it extends. The list is empty for a
     * class that implements {@code size()} itself, because its fields probably hold the elements and no additional data.
     */
    static List<Class<?>> addedToCollection(Class<?> type) {
        if (JdkClasses.contains(type) || !ContentFields.hasElements(type)) {
            return List.of();
        }
        List<Class<?>> classes = DeclaredTypes.superclasses(type);
        List<Class<?>> added = classes.stream()
                .takeWhile(each -> !JdkClasses.contains(each)
                        && DeclaredTypes.methods(each).stream()
                                .noneMatch(method -> method.getName().equals("size")))
                .toList();
        Class<?> base = added.size() < classes.size() ? classes.get(added.size()) : Map.class;
        return JdkClasses.contains(base) && !Modifier.isAbstract(base.getModifiers()) ? added : List.of();
    }

    /** Returns the declared types of the components of a record, or of the fields of a class, by name. */
    static Map<String, Type> types(Type declared) {
        Map<String, Type> types = new LinkedHashMap<>();
        Class<?> raw = DeclaredTypes.raw(declared);
        Properties properties = Properties.of(raw);
        if (raw.isRecord()) {
            properties.components().forEach(name -> types.put(name, properties.type(name, declared)));
        } else {
            fields(raw)
                    .orElse(Map.of())
                    .forEach((name, field) -> types.put(
                            name,
                            isDelegate(field)
                                    ? properties.type(name, declared)
                                    : DeclaredTypes.resolved(field.getGenericType(), declared)));
        }
        return types;
    }

    static Map<String, @Nullable Object> values(Object owner, Set<String> omitted) {
        Map<String, @Nullable Object> values = new HashMap<>();
        fields(owner.getClass())
                .orElseThrow(
                        () -> new UnusableValueException.OfClass(CanonicalForms.rejectionMessage(owner.getClass())))
                .forEach((name, field) -> {
                    if (!omitted.contains(name)) {
                        values.put(name, value(owner, name, field));
                    }
                });
        return values;
    }

    static @Nullable Object value(Object owner, String name, Field field) {
        Properties properties = Properties.of(owner.getClass());
        if (isDelegate(field)) {
            return properties.read(owner, name);
        }
        if (properties.names().contains(name)) {
            load(owner, name, properties);
        }
        return InstanceFields.read(field, owner);
    }

    /**
     * Calls a property's getter before its field is read, because the getter may load the field lazily. An exception
     * from the getter is normally ignored, since a getter may throw for an unset field. If a JPA provider has enhanced
     * the class, the exception is rethrown, because it may mean that lazy loading has failed.
     */
    private static void load(Object owner, String name, Properties properties) {
        try {
            properties.read(owner, name);
        } catch (IllegalStateException failure) {
            if (DeclaredTypes.fields(owner.getClass()).stream()
                    .anyMatch(field -> !field.isSynthetic() && Weaving.isWoven(field))) {
                throw failure;
            }
        }
    }

    private static boolean isDelegate(Field field) {
        return field.getName().endsWith(DELEGATE);
    }

    private static Optional<Map<String, Field>> find(Class<?> type) {
        List<Class<?>> classes = DeclaredTypes.superclasses(type);
        if (classes.isEmpty()
                || classes.stream().anyMatch(JdkClasses::contains)
                || type.isSynthetic()
                || type.isAnonymousClass()
                || Weaving.isLazyProxy(type)
                || SupportedTypes.isContainerObject(type)) {
            return Optional.empty();
        }
        List<Field> all = classes.stream()
                .flatMap(each -> Arrays.stream(each.getDeclaredFields()))
                .filter(Weaving::isOwnField)
                .toList();
        Map<String, Field> state = new TreeMap<>();
        for (Field field : all) {
            String name = name(field);
            if (isState(field, type)) {
                while (state.containsKey(name)) {
                    name = "super." + name;
                }
                state.put(name, field);
            }
        }
        boolean isReadable =
                (all.isEmpty() || !state.isEmpty()) && state.values().stream().allMatch(Field::trySetAccessible);
        return isReadable ? Optional.of(state) : Optional.empty();
    }

    static boolean isState(Field field, Class<?> owner) {
        return Properties.of(owner).names().contains(name(field))
                ? !name(field).equals("hashCode")
                : !isInternal(field);
    }

    static boolean isInternal(Field field) {
        return Modifier.isTransient(field.getModifiers())
                || isDelegate(field)
                || (field.getType() == int.class
                        && CACHED_HASH.matcher(field.getName()).matches());
    }
}
