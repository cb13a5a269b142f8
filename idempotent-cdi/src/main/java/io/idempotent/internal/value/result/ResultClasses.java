// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.value.result;

import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Array;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.lang.reflect.Parameter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

import jakarta.json.JsonValue;
import jakarta.json.bind.annotation.JsonbCreator;
import jakarta.json.bind.annotation.JsonbNillable;
import jakarta.json.bind.annotation.JsonbProperty;
import jakarta.json.bind.annotation.JsonbPropertyOrder;
import jakarta.json.bind.annotation.JsonbTransient;
import jakarta.json.bind.annotation.JsonbTypeAdapter;
import jakarta.json.bind.annotation.JsonbTypeDeserializer;

import io.idempotent.internal.support.types.DeclaredTypes;
import io.idempotent.internal.support.types.InstanceFields;
import io.idempotent.internal.support.types.JdkClasses;
import io.idempotent.internal.support.types.PerClass;
import io.idempotent.internal.support.types.UnusableValueException;
import org.jspecify.annotations.Nullable;

/** Decides which classes of an application are stored by their fields, and builds their objects again. */
final class ResultClasses {
    /**
     * The JSON-B annotations that do not change the stored value. Any other annotation, such as an adapter, may mask or
     * encrypt the value.
     */
    private static final Set<Class<?>> NEUTRAL = Set.of(
            JsonbProperty.class,
            JsonbPropertyOrder.class,
            JsonbNillable.class,
            JsonbTransient.class,
            JsonbCreator.class);

    private static final PerClass<Boolean> IS_MAPPED = new PerClass<>(ResultClasses::hasMapping);

    private ResultClasses() {}

    /**
     * Returns whether the application's annotations tell JSON-B how to store a class, or the class is a JSON-P value.
     */
    static boolean isMappedByJsonb(Class<?> type) {
        return IS_MAPPED.get(type);
    }

    private static boolean hasMapping(Class<?> type) {
        return JsonValue.class.isAssignableFrom(type) || annotations(type).anyMatch(ResultClasses::isMapping);
    }

    /** Returns whether an annotation tells JSON-B to change a value. */
    static boolean isMapping(Class<?> annotation) {
        return annotation.getPackageName().equals(JsonbProperty.class.getPackageName())
                && !NEUTRAL.contains(annotation);
    }

    /** Returns whether an adapter or deserializer of the application reads the class, or one of its members. */
    static boolean hasAdapter(Class<?> type) {
        return annotations(type)
                .anyMatch(annotation ->
                        annotation == JsonbTypeAdapter.class || annotation == JsonbTypeDeserializer.class);
    }

    private static Stream<Class<?>> annotations(Class<?> type) {
        return DeclaredTypes.hierarchy(type).stream()
                .flatMap(each -> withMembers(each).stream())
                .flatMap(element -> Arrays.stream(element.getAnnotations()))
                .map(Annotation::annotationType);
    }

    private static List<AnnotatedElement> withMembers(Class<?> type) {
        List<AnnotatedElement> elements = new ArrayList<>();
        elements.add(type);
        elements.addAll(DeclaredTypes.fields(type));
        elements.addAll(DeclaredTypes.methods(type));
        return elements;
    }

    /**
     * Returns whether {@link TypedJson} stores a class by its fields. That excludes an inner class, whose enclosing
     * object would be lost.
     */
    static boolean isStoredByFields(Class<?> type) {
        int modifiers = type.getModifiers();
        return !JdkClasses.contains(type)
                && !type.isEnum()
                && !Modifier.isAbstract(modifiers)
                && (type.getEnclosingClass() == null || Modifier.isStatic(modifiers))
                && !isMappedByJsonb(type);
    }

    /**
     * Rebuilds an object from the stored values of its fields. It calls one of the class's constructors, and then sets
     * the fields that the constructor has not set to those values.
     *
     * @param values the stored values; any other field keeps the value that the constructor gives it
     * @throws UnusableValueException if no constructor accepts the values
     */
    static Object build(Class<?> type, Map<Field, @Nullable Object> values) {
        for (Constructor<?> constructor : constructors(type)) {
            try {
                constructor.setAccessible(true);
                Object built = constructor.newInstance(arguments(constructor, values));
                if (!type.isRecord()) {
                    set(built, values);
                }
                return built;
            } catch (ReflectiveOperationException rejected) {
                // Try the next constructor. The exception is not reported, because its message could reveal a value of
                // the result.
            }
        }
        throw new UnusableValueException(
                "no constructor of " + type.getTypeName() + " accepts the values of its fields");
    }

    /**
     * Returns the constructors in the order in which they are tried, which is the same on every node. The one without
     * parameters comes first, followed by the others with the most parameters first. A constructor that the compiler has
     * generated counts only if it is the class's only one, as in a Kotlin value class.
     */
    private static List<Constructor<?>> constructors(Class<?> type) {
        if (type.isRecord()) {
            return List.of(RoundTripCheck.canonical(type));
        }
        Constructor<?>[] declared = type.getDeclaredConstructors();
        Comparator<Constructor<?>> noParametersFirst = Comparator.comparing(each -> each.getParameterCount() > 0);
        Comparator<Constructor<?>> longestFirst = Comparator.comparingInt(each -> -each.getParameterCount());
        return Arrays.stream(declared)
                .filter(constructor -> !constructor.isSynthetic() || declared.length == 1)
                .sorted(noParametersFirst.thenComparing(longestFirst).thenComparing(Constructor::toString))
                .toList();
    }

    /**
     * Chooses the constructor's arguments from the stored field values. A parameter is matched to a field by name if
     * the class was compiled with parameter names. Otherwise it gets the first unused field of a suitable type.
     */
    private static @Nullable Object[] arguments(Constructor<?> constructor, Map<Field, @Nullable Object> values) {
        List<Field> unused = new ArrayList<>(List.of(ResultFields.stateOf(constructor.getDeclaringClass())));
        Parameter[] parameters = constructor.getParameters();
        @Nullable Object[] arguments = new Object[parameters.length];
        for (int i = 0; i < parameters.length; i++) {
            Parameter parameter = parameters[i];
            Optional<Field> field = unused.stream()
                    .filter(each -> parameter.getType().isAssignableFrom(each.getType()))
                    .min(Comparator.comparing(each -> !each.getName().equals(parameter.getName())));
            field.ifPresent(unused::remove);
            Object value = field.map(values::get).orElse(null);
            arguments[i] = value != null ? value : Array.get(Array.newInstance(parameter.getType(), 1), 0);
        }
        return arguments;
    }

    private static void set(Object built, Map<Field, @Nullable Object> values) throws IllegalAccessException {
        for (Map.Entry<Field, @Nullable Object> value : values.entrySet()) {
            // Leave a field alone if the constructor has already given it an equal value. That value may be an
            // unmodifiable copy, which should not be replaced.
            if (!new Comparison().isEqual(value.getValue(), InstanceFields.read(value.getKey(), built))) {
                clearMisplaced(built, value.getValue(), values);
                value.getKey().set(built, value.getValue());
            }
        }
    }

    /**
     * Removes a value that the constructor has put into the wrong field of a rebuilt object. A field is set to null if
     * it holds the given value although nothing was stored for that field. This can happen if stored values are matched
     * to the constructor's parameters by their types, and the parameters are in a different order than the fields.
     */
    private static void clearMisplaced(Object built, @Nullable Object value, Map<Field, @Nullable Object> stored)
            throws IllegalAccessException {
        for (Field other : ResultFields.stateOf(built.getClass())) {
            if (!stored.containsKey(other)
                    && !other.getType().isPrimitive()
                    && new Comparison().isEqual(value, InstanceFields.read(other, built))) {
                other.set(built, null);
            }
        }
    }
}
