// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.value.result;

import java.lang.annotation.Annotation;
import java.lang.invoke.MethodType;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Currency;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import io.idempotent.internal.support.types.DeclaredTypes;
import io.idempotent.internal.support.types.InstanceFields;
import io.idempotent.internal.support.types.JdkClasses;
import io.idempotent.internal.value.result.PlainValue.Place;
import io.idempotent.internal.value.result.PlainValue.Property;

/**
 * Finds the {@link PlainValue} of a declared type. A type is plain if it consists of simple values, lists, sets, maps
 * with string keys, records and JavaBeans, is not recursive, and has no annotation that changes its JSON.
 */
final class PlainTypes {
    private static final int LAST_YEAR = 9998;
    private static final Instant YEAR_9999 = Instant.parse("9999-01-01T00:00:00Z");

    /** The types without members, each with the range in which JSON is known to preserve it. */
    private static final Map<Class<?>, PlainValue> SINGLE = Map.ofEntries(
            immutable(String.class, any -> true),
            immutable(Boolean.class, any -> true),
            immutable(Byte.class, any -> true),
            immutable(Short.class, any -> true),
            immutable(Integer.class, any -> true),
            immutable(Long.class, any -> true),
            immutable(UUID.class, any -> true),
            immutable(Currency.class, any -> true),
            immutable(Double.class, PlainTypes::isOrdinary),
            immutable(
                    BigDecimal.class,
                    number -> number.precision() < 100 && number.scale() >= 0 && number.scale() < 100),
            immutable(Instant.class, time -> time.getEpochSecond() >= 0 && time.isBefore(YEAR_9999)),
            immutable(LocalDate.class, date -> isOrdinaryYear(date.getYear())),
            immutable(LocalDateTime.class, time -> isOrdinaryYear(time.getYear())),
            immutable(OffsetDateTime.class, time -> isOrdinaryYear(time.getYear())),
            single(byte[].class, any -> true, byte[]::clone),
            single(int[].class, any -> true, int[]::clone),
            single(long[].class, any -> true, long[]::clone),
            single(double[].class, all -> Arrays.stream(all).allMatch(PlainTypes::isOrdinary), double[]::clone));

    /** JSON-B writes and sets the properties of a superclass first, and those of one class by name. */
    private static final Comparator<Field> ORDER_OF_JSONB = Comparator.<Field>comparingInt(field ->
                    DeclaredTypes.superclasses(field.getDeclaringClass()).size())
            .thenComparing(Field::getName);

    private final Set<Class<?>> enclosing = new HashSet<>();

    private PlainTypes() {}

    /** Returns the place of the results that have this declared type, or empty if the type is not plain. */
    static Optional<Place> ofResult(Type type) {
        try {
            return new PlainTypes().place(DeclaredTypes.resolved(type, Object.class));
        } catch (RuntimeException | LinkageError unreadable) {
            // The real round trip reports what is wrong with such a class.
            return Optional.empty();
        }
    }

    /** Returns whether a value has no members, and JSON is known to preserve it under this declared type. */
    static boolean isOrdinarySingle(Object value, Type type) {
        return SINGLE.get(type) instanceof PlainValue.Single single
                && single.isPreserved().test(value);
    }

    private static <T> Map.Entry<Class<?>, PlainValue> immutable(Class<T> type, Predicate<T> isPreserved) {
        return single(type, isPreserved, UnaryOperator.identity());
    }

    private static <T> Map.Entry<Class<?>, PlainValue> single(
            Class<T> type, Predicate<T> isPreserved, UnaryOperator<T> copier) {
        return Map.entry(
                type,
                new PlainValue.Single(
                        value -> value.getClass() == type && isPreserved.test(type.cast(value)),
                        value -> copier.apply(type.cast(value))));
    }

    /** A provider may read a negative zero as zero. */
    private static boolean isOrdinary(double number) {
        return Double.isFinite(number) && Double.compare(number, -0.0) != 0;
    }

    private static boolean isOrdinaryYear(int year) {
        return year > 0 && year <= LAST_YEAR;
    }

    private Optional<Place> place(Type type) {
        Class<?> raw = MethodType.methodType(Shape.raw(type)).wrap().returnType();
        if (JdkClasses.contains(raw) && !raw.isEnum()) {
            return Optional.ofNullable(SINGLE.get(raw))
                    .or(() -> container(type))
                    .map(Place::new);
        }
        if (raw.isArray() || isCustomized(raw) || !enclosing.add(raw)) {
            return Optional.empty();
        }
        Optional<PlainValue> plain = raw.isEnum()
                ? Optional.of(new PlainValue.Single(raw::isInstance, UnaryOperator.identity()))
                : object(type, raw);
        enclosing.remove(raw);
        return plain.map(Place::new);
    }

    private Optional<PlainValue> container(Type type) {
        if (!(type instanceof ParameterizedType generic)) {
            return Optional.empty();
        }
        Type raw = generic.getRawType();
        Type first = generic.getActualTypeArguments()[0];
        if (raw == List.class) {
            return place(first).map(element -> new PlainValue.Elements(element, ArrayList::new));
        }
        // JSON-B gives a constructor or setter its sets and maps in the order of their hash codes.
        boolean losesOrder = !enclosing.isEmpty();
        if (raw == Set.class) {
            return place(first)
                    .map(element -> new PlainValue.Elements(element, losesOrder ? HashSet::new : LinkedHashSet::new));
        }
        if (raw == Map.class && first == String.class) {
            return place(generic.getActualTypeArguments()[1])
                    .map(entry -> new PlainValue.Entries(entry, losesOrder ? HashMap::new : LinkedHashMap::new));
        }
        return raw == Optional.class ? place(first).map(PlainValue.Maybe::new) : Optional.empty();
    }

    private Optional<PlainValue> object(Type type, Class<?> raw) {
        Optional<Constructor<?>> constructor =
                raw.isRecord() ? Optional.of(RoundTripCheck.canonical(raw)) : beanConstructor(raw);
        if (constructor.isEmpty()) {
            return Optional.empty();
        }
        List<Field> fields = new ArrayList<>(InstanceFields.of(raw).toList());
        if (!raw.isRecord()) {
            fields.sort(ORDER_OF_JSONB);
        }
        List<Property> properties = fields.stream()
                .flatMap(field -> property(field, type, raw).stream())
                .toList();
        long usedSetters = properties.stream()
                .filter(property -> property.writer() instanceof Method)
                .count();
        boolean isComplete = properties.size() == fields.size()
                && fields.stream().map(Field::getName).distinct().count() == fields.size()
                && usedSetters == methodsNamed(raw, "set.*", 1).size();
        return isComplete
                ? Optional.of(new PlainValue.Fields(constructor.get(), properties, Constants.of(raw)))
                : Optional.empty();
    }

    private static Optional<Constructor<?>> beanConstructor(Class<?> type) {
        boolean isBean = !Modifier.isAbstract(type.getModifiers())
                && !ResultFields.isManaged(type)
                && !Iterable.class.isAssignableFrom(type)
                && !Map.class.isAssignableFrom(type)
                && DeclaredTypes.superclasses(type).stream().noneMatch(JdkClasses::contains);
        return Stream.<Constructor<?>>of(type.getDeclaredConstructors())
                .filter(each -> isBean && each.getParameterCount() == 0 && each.trySetAccessible())
                .findFirst();
    }

    /** Returns the property of a field, unless JSON-B could reach the field in more than one way, or in none. */
    private Optional<Property> property(Field field, Type owner, Class<?> raw) {
        String name = field.getName();
        if (Modifier.isTransient(field.getModifiers()) || Visibility.isHidden(raw, name) || !field.trySetAccessible()) {
            return Optional.empty();
        }
        List<Method> getters = methodsNamed(raw, "(?:get|is)(?i)" + Pattern.quote(name), 0);
        List<Method> setters = methodsNamed(raw, "set(?i)" + Pattern.quote(name), 1);
        Optional<Place> place = place(DeclaredTypes.resolved(field.getGenericType(), owner));
        if (raw.isRecord()) {
            Method accessor = methodsNamed(raw, Pattern.quote(name), 0).get(0);
            return place.filter(any -> getters.isEmpty() && accessor.trySetAccessible())
                    .map(plain -> new Property(field, plain, accessor, field));
        }
        if (Modifier.isFinal(field.getModifiers())) {
            return Optional.empty();
        }
        if (getters.isEmpty() && setters.isEmpty() && Modifier.isPublic(field.getModifiers())) {
            return place.map(plain -> new Property(field, plain, field, field));
        }
        boolean hasAccessors = getters.size() == 1
                && setters.size() == 1
                && isAccessor(getters.get(0), getters.get(0).getGenericReturnType(), field)
                && isAccessor(setters.get(0), setters.get(0).getGenericParameterTypes()[0], field);
        return place.filter(any -> hasAccessors)
                .map(plain -> new Property(field, plain, getters.get(0), setters.get(0)));
    }

    private static boolean isAccessor(Method method, Type valueType, Field field) {
        String prefixless = method.getName().replaceFirst("^(?:get|set|is)", "");
        return Modifier.isPublic(method.getModifiers())
                && valueType.equals(field.getGenericType())
                && Visibility.property(method).equals(field.getName())
                // JavaBeans gives a property that begins with two capitals another name than its field.
                && !prefixless.matches("\\p{Lu}{2}.*")
                && method.trySetAccessible();
    }

    private static List<Method> methodsNamed(Class<?> type, String pattern, int parameters) {
        return DeclaredTypes.methodsInHierarchy(type)
                .filter(method -> !Modifier.isStatic(method.getModifiers())
                        && !Modifier.isAbstract(method.getModifiers())
                        && method.getParameterCount() == parameters
                        && method.getName().matches(pattern))
                .toList();
    }

    /**
     * Returns whether a class, one of its supertypes, or a member or package of these has a JSON annotation. That may set
     * a format which preserves some values and alters others.
     */
    private static boolean isCustomized(Class<?> type) {
        return DeclaredTypes.hierarchy(type).stream()
                .filter(each -> !JdkClasses.contains(each))
                .flatMap(PlainTypes::withMembers)
                .flatMap(element -> Stream.concat(
                        Stream.of(element), Stream.of(element.getAnnotations()).map(Annotation::annotationType)))
                .anyMatch(RoundTripCheck::hasJsonAnnotation);
    }

    private static Stream<AnnotatedElement> withMembers(Class<?> type) {
        Stream<AnnotatedElement> executables = Stream.<Executable[]>of(
                        type.getDeclaredConstructors(), type.getDeclaredMethods())
                .flatMap(Arrays::stream)
                .flatMap(each -> Stream.concat(Stream.of(each), Stream.of(each.getParameters())));
        return Stream.concat(
                Stream.concat(Stream.of(type, type.getPackage()), Stream.of(type.getDeclaredFields())), executables);
    }
}
