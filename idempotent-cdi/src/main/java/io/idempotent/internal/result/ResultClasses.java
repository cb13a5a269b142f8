// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.result;

import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Array;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Parameter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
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

import io.idempotent.internal.platform.Weaving;
import io.idempotent.internal.types.DeclaredTypes;
import io.idempotent.internal.types.JdkClasses;
import io.idempotent.internal.types.PerClass;
import io.idempotent.internal.types.UnusableValueException;
import org.jspecify.annotations.Nullable;

/** Takes the records and classes of an application apart into their fields, and builds them again. */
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

    private static final Set<String> VALUE = Set.of("value", "id", "asString", "toString");

    private static final PerClass<Boolean> IS_MAPPED = new PerClass<>(ResultClasses::hasMapping);
    private static final PerClass<Map<Field, List<Method>>> ACCESSORS = new PerClass<>(ResultClasses::accessors);

    private ResultClasses() {}

    /**
     * Returns whether the application's annotations tell JSON-B how to store a class, or the class is a JSON-P value.
     */
    static boolean isMappedByJsonb(Class<?> type) {
        return IS_MAPPED.get(type);
    }

    private static boolean hasMapping(Class<?> type) {
        return JsonValue.class.isAssignableFrom(type)
                || annotations(type)
                        .anyMatch(annotation -> annotation.getPackageName().equals(JsonbProperty.class.getPackageName())
                                && !NEUTRAL.contains(annotation));
    }

    /** Returns whether an adapter or deserializer of the application reads the class, or one of its members. */
    static boolean hasAdapter(Class<?> type) {
        return annotations(type)
                .anyMatch(annotation ->
                        annotation == JsonbTypeAdapter.class || annotation == JsonbTypeDeserializer.class);
    }

    private static Stream<Class<?>> annotations(Class<?> type) {
        return DeclaredTypes.hierarchy(type).stream()
                .flatMap(each -> Stream.<List<? extends AnnotatedElement>>of(
                        List.of(each), DeclaredTypes.fields(each), DeclaredTypes.methods(each)))
                .flatMap(List::stream)
                .flatMap(element -> Arrays.stream(element.getAnnotations()))
                .map(Annotation::annotationType);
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
     * Returns the fields of a result that callers can read, with their values. A field that no accessor returns, or
     * that an annotation excludes from JSON, may hold a secret and is left out. {@link RoundTripCheck} then rejects the
     * result if its deserialized copy differs because of that.
     */
    static Map<Field, @Nullable Object> shown(Object result) {
        Map<Field, @Nullable Object> shown = new LinkedHashMap<>();
        ACCESSORS.get(result.getClass()).forEach((field, accessors) -> {
            if (Modifier.isPublic(field.getModifiers())
                    || accessors.stream().anyMatch(accessor -> returns(accessor, field, result))) {
                shown.put(field, Comparison.value(field, result));
            }
        });
        return shown;
    }

    /** Returns whether a field is public or has an accessor with its name, and is not hidden from JSON. */
    static boolean isShown(Field field, Class<?> type) {
        List<Method> accessors = ACCESSORS.get(type).get(field);
        return accessors != null
                && (Modifier.isPublic(field.getModifiers())
                        || accessors.stream().anyMatch(method -> Accessors.isNamedLike(method, field)));
    }

    /** Returns whether a field is public, or a method may return its value without converting it. */
    static boolean hasAccessorOfItsType(Field field) {
        return Modifier.isPublic(field.getModifiers())
                || ACCESSORS.get(field.getDeclaringClass()).getOrDefault(field, List.of()).stream()
                        .anyMatch(method ->
                                DeclaredTypes.raw(method.getGenericReturnType()).isAssignableFrom(field.getType()));
    }

    /**
     * Returns whether the accessor returns the field's value. The accessor is called before the field is read, because
     * the field of a lazy JPA relation gets its value only when its accessor is called.
     */
    private static boolean returns(Method accessor, Field field, Object owner) {
        if (!Accessors.isAccessor(accessor, field)) {
            return Comparison.value(field, owner) == null || Accessors.returnsField(accessor, field);
        }
        try {
            Object returned = accessor.invoke(owner);
            Object value = Comparison.value(field, owner);
            Object bare = returned instanceof Optional<?> optional && !(value instanceof Optional)
                    ? optional.orElse(null)
                    : returned;
            return value == null || new Comparison().isEqual(value, bare);
        } catch (ReflectiveOperationException failure) {
            throw new IllegalStateException("An accessor has failed", failure);
        }
    }

    /**
     * Finds the possible accessors of each field, except transient fields and those that an annotation excludes from
     * JSON. A field's possible accessors are the methods that are named after it. If a field has no such method, they
     * are the methods that return the field's type and are not named after another field.
     */
    private static Map<Field, List<Method>> accessors(Class<?> type) {
        List<Field> fields = List.of(Comparison.stateOf(type));
        List<Method> methods = Arrays.stream(type.getMethods())
                .filter(method -> method.getParameterCount() == 0
                        && method.getReturnType() != void.class
                        && !Modifier.isStatic(method.getModifiers())
                        && method.getDeclaringClass() != Object.class
                        && !Weaving.isWoven(method)
                        && !Visibility.isHidden(type, Visibility.property(method))
                        && method.trySetAccessible())
                .toList();
        Map<Field, List<Method>> accessors = new LinkedHashMap<>();
        for (Field field : fields) {
            List<Method> own = methods.stream()
                    .filter(method -> Accessors.isNamedLike(method, field))
                    .toList();
            List<Method> others = methods.stream()
                    .filter(method -> method.getReturnType() == field.getType()
                            && fields.stream().noneMatch(any -> Accessors.isNamedLike(method, any))
                            && mayShow(method, fields))
                    .toList();
            if (!Modifier.isTransient(field.getModifiers()) && !Visibility.isHidden(type, field.getName())) {
                accessors.put(field, own.isEmpty() ? others : own);
            }
        }
        return accessors;
    }

    /**
     * Returns whether a method may be the accessor of a field although it is not named after that field. Any getter may
     * be. In a class with only one field, so may other methods, if that field is immutable or the method's name is
     * typical for a value object's accessor.
     */
    private static boolean mayShow(Method method, List<Field> fields) {
        return Accessors.isGetter(method)
                || (fields.size() == 1 && (isImmutable(fields.get(0)) || VALUE.contains(method.getName())));
    }

    /**
     * Returns whether a field is final and has an immutable type. Being final is not enough, because a method such as
     * {@code drain()} can empty the list in a final field.
     */
    private static boolean isImmutable(Field field) {
        Class<?> type = field.getType();
        return Modifier.isFinal(field.getModifiers())
                && (type.isPrimitive()
                        || type.isEnum()
                        || (type != Object.class && RoundTripCheck.SINGLE_VALUES.containsKey(type)));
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
     * parameters comes first, followed by the others with the most parameters first.
     */
    private static List<Constructor<?>> constructors(Class<?> type) {
        return type.isRecord()
                ? List.of(RoundTripCheck.canonical(type))
                : Arrays.stream(type.getDeclaredConstructors())
                        .filter(constructor -> !constructor.isSynthetic())
                        .sorted(Comparator.<Constructor<?>, Boolean>comparing(
                                        constructor -> constructor.getParameterCount() > 0)
                                .thenComparing(constructor -> -constructor.getParameterCount())
                                .thenComparing(Constructor::toString))
                        .toList();
    }

    /**
     * Chooses the constructor's arguments from the stored field values. A parameter is matched to a field by name if
     * the class was compiled with parameter names. Otherwise it gets the first unused field of a suitable type.
     */
    private static @Nullable Object[] arguments(Constructor<?> constructor, Map<Field, @Nullable Object> values) {
        List<Field> unused = new ArrayList<>(List.of(Comparison.stateOf(constructor.getDeclaringClass())));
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
            if (!new Comparison().isEqual(value.getValue(), Comparison.value(value.getKey(), built))) {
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
        for (Field other : Comparison.stateOf(built.getClass())) {
            if (!stored.containsKey(other)
                    && !other.getType().isPrimitive()
                    && new Comparison().isEqual(value, Comparison.value(other, built))) {
                other.set(built, null);
            }
        }
    }
}
