// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.value.result;

import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

import io.idempotent.internal.support.types.DeclaredTypes;
import io.idempotent.internal.support.types.InstanceFields;
import io.idempotent.internal.support.types.JdkClasses;
import io.idempotent.internal.support.types.PerClass;
import org.jspecify.annotations.Nullable;

/**
 * Finds the <em>constants</em> of a class: its instances in static final fields, such as {@code Status.OPEN} or a Kotlin
 * {@code object}. Callers may compare a constant by identity, so a replay must return the constant and not a copy.
 *
 * <p>The fields are searched in the class, in its supertypes, and in the classes that enclose these or are nested in
 * them. Stored data can only choose among those fields.
 */
final class Constants {
    private static final PerClass<Constants> OF = new PerClass<>(Constants::new);

    private final Class<?> type;
    private final List<Field> holders;

    private Constants(Class<?> type) {
        this.type = type;
        boolean mayHaveHolders = !JdkClasses.contains(type) && !Enum.class.isAssignableFrom(type);
        this.holders = mayHaveHolders
                ? fieldsAround(type).filter(this::mayHoldConstant).toList()
                : List.of();
    }

    /** Returns the fields of the application's classes in the type's hierarchy, and of their neighbours. */
    private static Stream<Field> fieldsAround(Class<?> type) {
        return DeclaredTypes.hierarchy(type).stream()
                .filter(each -> !JdkClasses.contains(each))
                .flatMap(Constants::withNeighbours)
                .distinct()
                .flatMap(each -> DeclaredTypes.fields(each).stream());
    }

    static Constants of(Class<?> type) {
        return OF.get(type);
    }

    static boolean isConstant(Object value) {
        return of(value.getClass()).nameOf(value).isPresent();
    }

    /**
     * Returns the singleton or constant of which a codec has read a copy. Returns the copy itself if it stands for
     * none, or for one of several.
     */
    static Object original(Object copy) {
        Constants constants = of(copy.getClass());
        return constants.singleton().orElseGet(() -> {
            List<Object> alike = constants.alike(copy);
            return alike.size() == 1 ? alike.get(0) : copy;
        });
    }

    private static Stream<Class<?>> withNeighbours(Class<?> type) {
        try {
            return Stream.concat(
                    Stream.<Class<?>>iterate(type, Objects::nonNull, Class::getEnclosingClass),
                    Arrays.stream(type.getDeclaredClasses()))
                    .toList()
                    .stream();
        } catch (LinkageError missingNeighbour) {
            return Stream.of(type);
        }
    }

    /** A field that is not final counts only for a singleton that is created on first use. */
    private boolean mayHoldConstant(Field field) {
        boolean isStaticOfType = Modifier.isStatic(field.getModifiers())
                && !JdkClasses.contains(field.getType())
                && field.getType().isAssignableFrom(type);
        if (!isStaticOfType) {
            return false;
        }
        boolean isOwnInstance = field.getDeclaringClass() == type && field.getType() == type;
        boolean isSetOnce = Modifier.isFinal(field.getModifiers()) || (isOwnInstance && hasSingletonShape());
        return isSetOnce && field.trySetAccessible();
    }

    private @Nullable Object valueOf(Field holder) {
        try {
            Object value = holder.get(null);
            return value != null && value.getClass() == type ? value : null;
        } catch (IllegalAccessException | LinkageError cannotBeInitialized) {
            return null;
        }
    }

    /** Returns each constant once, even if several fields hold it. */
    @SuppressWarnings("ReferenceEquality") // A constant is recognized by its identity.
    List<Object> all() {
        List<Object> all = new ArrayList<>();
        for (Field holder : holders) {
            Object value = valueOf(holder);
            if (value != null && all.stream().noneMatch(known -> known == value)) {
                all.add(value);
            }
        }
        return all;
    }

    /** Returns the name under which a constant is stored, or empty if the value is not a constant. */
    @SuppressWarnings("ReferenceEquality") // A constant is recognized by its identity.
    Optional<String> nameOf(Object value) {
        for (Field holder : holders) {
            if (valueOf(holder) == value) {
                return Optional.of(name(holder));
            }
        }
        return Optional.empty();
    }

    Optional<Object> named(String name) {
        return holders.stream()
                .filter(holder -> name(holder).equals(name))
                .flatMap(holder -> Stream.ofNullable(valueOf(holder)))
                .findFirst();
    }

    private static String name(Field holder) {
        return holder.getDeclaringClass().getSimpleName() + '.' + holder.getName();
    }

    /** Returns the only instance of a class that declares no state of its own, such as a Kotlin {@code object}. */
    Optional<Object> singleton() {
        if (holders.isEmpty() || !hasSingletonShape()) {
            return Optional.empty();
        }
        if (lacksSingleton()) {
            createSingleton();
        }
        List<Object> all = all();
        return all.size() == 1 ? Optional.of(all.get(0)) : Optional.empty();
    }

    /** Returns whether the class is a singleton that is created on first use, and this JVM has not used it yet. */
    boolean lacksSingleton() {
        return holders.stream().anyMatch(holder -> !Modifier.isFinal(holder.getModifiers())) && all().isEmpty();
    }

    /** Calls the class's {@code getInstance()}, whatever its name is, if there is exactly one such method. */
    private void createSingleton() {
        List<Method> factories = DeclaredTypes.methods(type).stream()
                .filter(method -> Modifier.isStatic(method.getModifiers())
                        && method.getParameterCount() == 0
                        && method.getReturnType() == type)
                .toList();
        try {
            if (factories.size() == 1 && factories.get(0).trySetAccessible()) {
                factories.get(0).invoke(null);
            }
        } catch (ReflectiveOperationException failure) {
            // The singleton is still missing, so TypedJson rejects the replay.
        }
    }

    private boolean hasSingletonShape() {
        return isClosed()
                && constructors().allMatch(constructor -> constructor.getParameterCount() == 0)
                && Arrays.stream(ResultFields.stateOf(type))
                        .allMatch(field -> field.getDeclaringClass() != type && Modifier.isFinal(field.getModifiers()));
    }

    /** Returns whether only the class itself can create instances, because all its constructors are private. */
    boolean isClosed() {
        return constructors().allMatch(constructor -> Modifier.isPrivate(constructor.getModifiers()));
    }

    private Stream<Constructor<?>> constructors() {
        return Arrays.stream(type.getDeclaredConstructors()).filter(constructor -> !constructor.isSynthetic());
    }

    /** Returns whether the class is compared by identity, because it has no {@code equals} of its own. */
    boolean isComparedByIdentity() {
        try {
            return type.getMethod("equals", Object.class).getDeclaringClass() == Object.class;
        } catch (NoSuchMethodException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    /**
     * Returns the constants that have the same state as the value, and can stand in for it. A mutable constant cannot,
     * because the caller of a replay could change it. Neither can a constant of a class that anyone may instantiate and
     * that has no {@code equals}: the value may be meant to differ from the constant.
     */
    List<Object> alike(Object value) {
        if (holders.isEmpty()
                || !Arrays.stream(ResultFields.stateOf(type)).allMatch(Constants::isImmutable)
                || (isComparedByIdentity() && !isClosed())) {
            return List.of();
        }
        return all().stream()
                .filter(constant -> haveEqualFields(constant, value))
                .toList();
    }

    private boolean haveEqualFields(Object constant, Object value) {
        return Arrays.stream(ResultFields.stateOf(type))
                .allMatch(field ->
                        Objects.equals(InstanceFields.read(field, constant), InstanceFields.read(field, value)));
    }

    private static boolean isImmutable(Field field) {
        Class<?> type = field.getType();
        return Modifier.isFinal(field.getModifiers())
                && (type.isPrimitive() || type.isEnum() || RoundTripCheck.isSingleValue(type));
    }
}
