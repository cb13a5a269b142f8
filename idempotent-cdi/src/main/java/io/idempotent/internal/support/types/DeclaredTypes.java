// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.support.types;

import java.lang.reflect.Field;
import java.lang.reflect.GenericArrayType;
import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.lang.reflect.WildcardType;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

/**
 * Reflection helpers for declared types, including generic types. If a declaration does not determine a type, the
 * methods return {@code Object}.
 */
public final class DeclaredTypes {
    /** Caches the declared methods of each class, because reflection copies all of them on every call. */
    private static final PerClass<List<Method>> DECLARED = new PerClass<>(type -> List.of(type.getDeclaredMethods()));

    private DeclaredTypes() {}

    /** A {@link ParameterizedType} that is constructed at run time instead of being read from a declaration. */
    private record Given(Class<?> raw, List<Type> arguments) implements ParameterizedType {
        @Override
        public Type[] getActualTypeArguments() {
            return arguments.toArray(Type[]::new);
        }

        @Override
        public Type getRawType() {
            return raw;
        }

        @Override
        public @Nullable Type getOwnerType() {
            return raw.getDeclaringClass();
        }

        @Override
        public String toString() {
            return raw.getTypeName()
                    + arguments.stream().map(Type::getTypeName).collect(Collectors.joining(", ", "<", ">"));
        }
    }

    /** Creates a parameterized type from a class and its type arguments. */
    public static Type generic(Class<?> raw, List<Type> arguments) {
        return new Given(raw, arguments);
    }

    /**
     * Returns a class, its superclasses except {@code Object}, and all their interfaces. Classes come before
     * interfaces, and nearer types come first.
     */
    public static Set<Class<?>> hierarchy(Class<?> type) {
        Set<Class<?>> types = new LinkedHashSet<>();
        for (Class<?> each = type; each != null && each != Object.class; each = each.getSuperclass()) {
            types.add(each);
        }
        List.copyOf(types).forEach(each -> addInterfaces(each, types));
        return types;
    }

    private static void addInterfaces(Class<?> type, Set<Class<?>> types) {
        for (Class<?> implemented : type.getInterfaces()) {
            types.add(implemented);
            addInterfaces(implemented, types);
        }
    }

    /** Returns a class and its superclasses except {@code Object}, with the nearest first. */
    public static List<Class<?>> superclasses(Class<?> type) {
        return hierarchy(type).stream().filter(each -> !each.isInterface()).toList();
    }

    /** Returns the {@link #methods} of each type in a class's {@link #hierarchy}, those of nearer types first. */
    public static Stream<Method> methodsInHierarchy(Class<?> type) {
        return hierarchy(type).stream().flatMap(each -> methods(each).stream());
    }

    /** Returns a method and all methods that it overrides or implements, also in a generic supertype. */
    public static Stream<Method> declarations(Method method) {
        Class<?> owner = method.getDeclaringClass();
        return hierarchy(owner).stream()
                .flatMap(type -> DECLARED.get(type).stream())
                .filter(other -> other.getName().equals(method.getName()))
                .filter(other -> Arrays.equals(other.getParameterTypes(), method.getParameterTypes())
                        || Arrays.equals(parameters(other, owner), method.getParameterTypes()));
    }

    /** Returns the parameter types of a method, with the type variables resolved as {@code owner} binds them. */
    public static Class<?>[] parameters(Method general, Class<?> owner) {
        return Arrays.stream(general.getGenericParameterTypes())
                .map(type -> raw(resolved(type, owner)))
                .toArray(Class<?>[]::new);
    }

    /** Returns the {@link #fields} of a class and of its {@link #superclasses}, those of nearer classes first. */
    public static Stream<Field> fieldsWithInherited(Class<?> type) {
        return superclasses(type).stream().flatMap(each -> fields(each).stream());
    }

    /** Returns the {@link #fields} of a class and of its superclasses, up to the first class of the JDK. */
    public static Stream<Field> fieldsBelowJdk(Class<?> type) {
        return superclasses(type).stream()
                .takeWhile(each -> !JdkClasses.contains(each))
                .flatMap(each -> fields(each).stream());
    }

    /**
     * Returns the non-synthetic methods that a class declares itself. Returns an empty list if one of them refers to a
     * class that is missing from the class path.
     */
    public static List<Method> methods(Class<?> type) {
        try {
            return Arrays.stream(type.getDeclaredMethods())
                    .filter(method -> !method.isSynthetic())
                    .toList();
        } catch (LinkageError optional) {
            return List.of();
        }
    }

    /**
     * Returns the fields that a class declares itself. Returns an empty list if the type of one of them is missing from
     * the class path.
     */
    public static List<Field> fields(Class<?> type) {
        try {
            return List.of(type.getDeclaredFields());
        } catch (LinkageError optional) {
            return List.of();
        }
    }

    /** Returns the raw class of a type. For an {@link Optional}, it returns the raw class of the content. */
    public static Class<?> raw(Type type) {
        if (type instanceof Class<?> known) {
            return known == Optional.class ? Object.class : known;
        }
        if (type instanceof ParameterizedType generic) {
            return generic.getRawType() == Optional.class
                    ? raw(generic.getActualTypeArguments()[0])
                    : (Class<?>) generic.getRawType();
        }
        if (type instanceof GenericArrayType array) {
            return raw(array.getGenericComponentType()).arrayType();
        }
        return raw(bound(type));
    }

    private static Type bound(Type type) {
        return type instanceof WildcardType wildcard
                ? wildcard.getUpperBounds()[0]
                : ((TypeVariable<?>) type).getBounds()[0];
    }

    /** Returns the element type of an array or a list, or the value type of a map. */
    public static Type element(Type container) {
        Type type = bare(container);
        if (type instanceof GenericArrayType array) {
            return array.getGenericComponentType();
        }
        Class<?> raw = raw(type);
        if (raw.isArray()) {
            return raw.getComponentType();
        }
        return Map.class.isAssignableFrom(raw)
                ? resolved(Map.class.getTypeParameters()[1], type)
                : resolved(List.class.getTypeParameters()[0], type);
    }

    /** Returns the key type of a map type. */
    public static Type key(Type map) {
        return resolved(Map.class.getTypeParameters()[0], map);
    }

    /** Returns the content type of an {@link Optional}, and any other type unchanged. */
    private static Type bare(Type type) {
        return type instanceof ParameterizedType generic && generic.getRawType() == Optional.class
                ? bare(generic.getActualTypeArguments()[0])
                : type;
    }

    /**
     * Replaces the type variables in a member's type with the type arguments of the member's owner. For example, in a
     * {@code Page<Order>}, {@code List<T>} becomes {@code List<Order>}.
     */
    public static Type resolved(Type type, Type owner) {
        if (type instanceof TypeVariable<?> variable) {
            return argument(variable, bare(owner)).orElseGet(() -> bound(type));
        }
        if (type instanceof WildcardType) {
            return resolved(bound(type), owner);
        }
        if (type instanceof ParameterizedType generic) {
            List<Type> arguments = new ArrayList<>();
            for (Type argument : generic.getActualTypeArguments()) {
                // An unresolved variable becomes Object instead of its bound. The bound may refer to the variable
                // itself, as in T extends Comparable<T>, and the recursion would never end.
                arguments.add(
                        argument instanceof TypeVariable<?> variable
                                ? argument(variable, bare(owner)).orElse(Object.class)
                                : resolved(argument, owner));
            }
            return new Given((Class<?>) generic.getRawType(), arguments);
        }
        return type instanceof GenericArrayType array
                ? raw(resolved(array.getGenericComponentType(), owner)).arrayType()
                : type;
    }

    private static Optional<Type> argument(TypeVariable<?> variable, Type owner) {
        Class<?> raw = raw(owner);
        if (raw == variable.getGenericDeclaration()) {
            int index = Arrays.asList(raw.getTypeParameters()).indexOf(variable);
            return owner instanceof ParameterizedType generic
                    ? Optional.of(generic.getActualTypeArguments()[index])
                    : Optional.empty();
        }
        List<Type> parents = new ArrayList<>(Arrays.asList(raw.getGenericInterfaces()));
        Optional.ofNullable(raw.getGenericSuperclass()).ifPresent(parents::add);
        return parents.stream()
                .filter(parent -> variable.getGenericDeclaration() instanceof Class<?> declaring
                        && declaring.isAssignableFrom(raw(parent)))
                .findFirst()
                .flatMap(parent -> argument(variable, resolved(parent, owner)));
    }
}
