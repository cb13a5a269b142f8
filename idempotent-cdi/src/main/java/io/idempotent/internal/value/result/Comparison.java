// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.value.result;

import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Calendar;
import java.util.Collection;
import java.util.Date;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedSet;
import java.util.TimeZone;
import java.util.function.UnaryOperator;

import io.idempotent.internal.server.jpa.Weaving;
import io.idempotent.internal.support.settings.ServerLookup;
import io.idempotent.internal.support.types.DeclaredTypes;
import io.idempotent.internal.support.types.InstanceFields;
import io.idempotent.internal.support.types.JdkClasses;
import io.idempotent.internal.support.types.JsonTree;
import io.idempotent.internal.support.types.Kotlin;
import io.idempotent.internal.support.types.NotThreadSafe;
import io.idempotent.internal.support.types.PerClass;
import org.jspecify.annotations.Nullable;

import static io.idempotent.internal.value.result.ResultFields.place;
import static io.idempotent.internal.value.result.ResultFields.state;

/**
 * Compares a result with its deserialized copy, field by field and regardless of {@code equals}. Collections and maps
 * are compared by their content, since a caller may rely only on the declared type, and not on the implementation. One
 * thread uses one instance for one result.
 */
@NotThreadSafe
public final class Comparison {
    /**
     * The class {@code JsonValue}, if it is present. JSON-P is optional, since an application with its own codec does
     * not need it.
     */
    private static final Optional<Class<?>> JSON_VALUE = ServerLookup.findClass("jakarta.json.JsonValue");

    /**
     * These types are compared by {@code equals}, because their fields hold caches that differ between equal objects.
     */
    private static final Set<String> WITH_VALUE_EQUALITY =
            Set.of(ProtobufResults.MESSAGE, "javax.money.MonetaryAmount");

    private static final PerClass<Boolean> HAS_VALUE_EQUALITY = new PerClass<>(type -> JsonTree.of(type)
                    .isPresent()
            || DeclaredTypes.hierarchy(type).stream().anyMatch(each -> WITH_VALUE_EQUALITY.contains(each.getName())));

    private static final PerClass<List<Field>> VISIBLE_TRANSIENTS = new PerClass<>(Comparison::visibleTransients);

    /**
     * Caches the properties that each class hides from JSON. This is a lambda, because a method reference would load
     * {@link Visibility} and JSON-B even if the application has no JSON-B.
     */
    private static final PerClass<Set<String>> IGNORED = new PerClass<>(type -> Visibility.ignored(type));

    private static final PerClass<Boolean> EXTENDS_FOREIGN_STATE = new PerClass<>(Comparison::extendsForeignState);

    private final boolean isStoredAsJson;
    private final IdentityHashMap<Object, Object> compared = new IdentityHashMap<>();
    private final List<String> deviations = new ArrayList<>();
    private final List<String> doubts = new ArrayList<>();

    private boolean metCopiedConstant;
    private boolean metEntity;
    private boolean metTimestampAsDate;
    private boolean metInitializedField;

    Comparison() {
        this(false);
    }

    /**
     * Begins the comparison of one result.
     *
     * @param isStoredAsJson whether the codec writes JSON, so that a field that is hidden from JSON counts as a difference
     */
    Comparison(boolean isStoredAsJson) {
        this.isStoredAsJson = isStoredAsJson;
    }

    /**
     * Returns a description of a difference that {@code equals} may overlook, such as a null that came back as an
     * empty list. Such a copy must not be replayed to a duplicate.
     */
    Optional<String> deviation() {
        return deviations.stream().findFirst();
    }

    /**
     * Returns a description of a difference that callers may never notice, such as a constant that came back as a copy.
     * The copy is replayed, because a correct program may rely on that, and the log warns.
     */
    Optional<String> doubt() {
        return doubts.stream().findFirst();
    }

    /** Returns whether one of the {@link Constants} came back as a copy, which {@link TypedJson} may avoid. */
    boolean metCopiedConstant() {
        return metCopiedConstant;
    }

    /**
     * Returns whether the result has a field that its class sets itself, for example from the clock. Such a field can
     * be equal in the deserialized copy by coincidence; see {@link InitializedFields}.
     */
    boolean metInitializedField() {
        return metInitializedField;
    }

    /** Returns whether a {@code Timestamp} came back as a plain {@code Date}, which {@link TypedJson} may avoid. */
    boolean metTimestampAsDate() {
        return metTimestampAsDate;
    }

    /** Returns whether the result holds a JPA entity, which can still change at the commit. */
    boolean metEntity() {
        return metEntity;
    }

    /**
     * Describes the first difference between a result and the copy that was deserialized from it.
     *
     * @param first the result
     * @param again the copy that was read back
     * @return the place and kind of the difference, without any value; null if the two are equal
     */
    @Nullable
    String difference(Object first, Object again) {
        return at("it", compareValues(first, again));
    }

    /** Returns whether two values are equal in all their fields. */
    boolean isEqual(@Nullable Object first, @Nullable Object again) {
        return (first == null) == (again == null) && compareValues(first, again) == null;
    }

    /**
     * Prefixes the description of a difference with the place where it was found, such as a field's name. A description
     * that has no place yet begins with a space. Any other description already names a more deeply nested place, and is
     * returned unchanged.
     */
    private static @Nullable String at(String place, @Nullable String difference) {
        return difference != null && difference.startsWith(" ") ? place + difference : difference;
    }

    @SuppressWarnings(
            "ReferenceEquality") // Identity shows cycles and constants, and calls no equals method of the application.
    private @Nullable String compareValues(@Nullable Object first, @Nullable Object again) {

        if (first == again) {
            return null;
        }
        if (first == null && isEmpty(again)) {
            deviations.add("a null would come back as an empty value");
            return null;
        }
        if (first == null || again == null) {
            return again == null ? " would come back as null" : " is null, and would come back with a value";
        }
        if (first instanceof Optional<?> some && again instanceof Optional<?> other) {
            return compareValues(some.orElse(null), other.orElse(null));
        }
        if (isValue(first)) {
            if (isAltered(first, again)) {
                boolean isTolerable = isTimestampAsDate(first, again);
                metTimestampAsDate |= isTolerable;
                (isTolerable ? doubts : deviations).add("a value" + describeMismatch(first, again));
            }
            return isSame(first, again) ? null : describeMismatch(first, again);
        }
        if (first instanceof Collection<?> some && again instanceof Collection<?> others) {
            return compareElements(some, others);
        }
        if (first instanceof Map<?, ?> some && again instanceof Map<?, ?> others) {
            return compareEntries(some, others);
        }
        return first.getClass().isArray() && first.getClass() == again.getClass()
                ? compareArrays(first, again)
                : compareFields(first, again);
    }

    /** Hibernate loads a {@code Date} attribute as a {@code Timestamp}, which a date format reads back as a {@code Date}. */
    private static boolean isTimestampAsDate(Object first, Object again) {
        return first.getClass().getName().equals("java.sql.Timestamp") && again.getClass() == Date.class;
    }

    private static boolean isAltered(Object first, Object again) {
        if (first instanceof TimeZone zone && again instanceof TimeZone other) {
            return !zone.getID().equals(other.getID());
        }
        return (first instanceof Date || first instanceof Calendar)
                && (first.getClass() != again.getClass() || !first.equals(again));
    }

    /**
     * Returns whether the value is an empty collection, map or {@code Optional}. A getter may return such a value for a
     * field that is null.
     */
    static boolean isEmpty(@Nullable Object again) {
        return (again instanceof Collection<?> some && some.isEmpty())
                || (again instanceof Map<?, ?> map && map.isEmpty())
                || Optional.empty().equals(again)
                || OptionalInt.empty().equals(again)
                || OptionalLong.empty().equals(again)
                || OptionalDouble.empty().equals(again);
    }

    /**
     * Compares two single values. Dates, calendars and time zones are compared by their time and rules instead of
     * {@code equals}, because their subclasses vary, for example if a JDBC driver creates them.
     */
    @SuppressWarnings("JavaUtilDate") // The application's results can contain java.util.Date.
    private static boolean isSame(Object first, Object again) {
        if (first instanceof Date date && again instanceof Date other) {
            return date.compareTo(other) == 0;
        }
        if (first instanceof Calendar date && again instanceof Calendar other) {
            return date.compareTo(other) == 0 && date.getTimeZone().hasSameRules(other.getTimeZone());
        }
        return (first instanceof TimeZone zone && again instanceof TimeZone other)
                ? zone.hasSameRules(other)
                : first.equals(again);
    }

    static boolean isValue(Object object) {
        return object instanceof Enum
                || JSON_VALUE.filter(type -> type.isInstance(object)).isPresent()
                || (JdkClasses.contains(object.getClass())
                        && !(object instanceof Collection)
                        && !(object instanceof Map)
                        && !object.getClass().isArray());
    }

    private static String nameOf(Object object) {
        return object.getClass().getTypeName();
    }

    private @Nullable String compareArrays(Object first, Object again) {
        int length = Array.getLength(first);
        if (length != Array.getLength(again)) {
            return " would come back with another length";
        }
        if (first.getClass().getComponentType().isPrimitive() && Objects.deepEquals(first, again)) {
            return null;
        }
        String difference = null;
        for (int i = 0; i < length && difference == null; i++) {
            difference = at("an element", compareValues(Array.get(first, i), Array.get(again, i)));
        }
        return difference;
    }

    private @Nullable String compareElements(Collection<?> first, Collection<?> again) {
        if (first instanceof Set != again instanceof Set) {
            return describeMismatch(first, again);
        }
        if (first.size() != again.size()) {
            return " would come back with other elements";
        }
        boolean isOrdered = !(first instanceof Set) || (first instanceof SortedSet && again instanceof SortedSet);
        Iterator<?> next = again.iterator();
        UnaryOperator<@Nullable Object> partner = isOrdered ? any -> next.next() : new SetPartners(again)::take;
        for (Object element : first) {
            String difference = compareValues(element, partner.apply(element));
            if (difference != null) {
                return at("an element", difference);
            }
        }
        return compareOwnFields(first, again);
    }

    /** Returns whether an object is compared by its fields, and not by {@code equals} or by its elements. */
    static boolean isComparedByFields(Object object) {
        return !isValue(object)
                && !JdkClasses.contains(object.getClass())
                && !HAS_VALUE_EQUALITY.get(object.getClass())
                && !EXTENDS_FOREIGN_STATE.get(object.getClass());
    }

    /** Returns whether a value that was deserialized may stand for the original. */
    static boolean matches(@Nullable Object first, @Nullable Object again) {
        return new Comparison().compareValues(first, again) == null;
    }

    private @Nullable String compareEntries(Map<?, ?> first, Map<?, ?> again) {
        String difference = compareElements(first.keySet(), again.keySet());
        for (Map.Entry<?, ?> entry : first.entrySet()) {
            difference = difference == null
                    ? at("a value", compareValues(entry.getValue(), again.get(entry.getKey())))
                    : difference;
        }
        return difference == null ? compareOwnFields(first, again) : difference;
    }

    /** Compares the fields that an application's own collection or map class declares in addition to its elements. */
    private @Nullable String compareOwnFields(Object first, Object again) {
        return JdkClasses.contains(again.getClass()) ? null : compareFields(first, again);
    }

    private static String describeMismatch(Object first, Object again) {
        return first.getClass() == again.getClass()
                ? " would come back as another " + nameOf(again)
                : " is a " + nameOf(first) + ", and would come back as a " + nameOf(again);
    }

    @SuppressWarnings(
            "ReferenceEquality") // Identity shows cycles and constants, and calls no equals method of the application.
    private @Nullable String compareFields(Object first, Object again) {
        Class<?> type = first.getClass();
        if (type != again.getClass()) {
            return describeMismatch(first, again);
        }
        if (HAS_VALUE_EQUALITY.get(type)) {
            return first.equals(again) ? null : describeMismatch(first, again);
        }
        if (EXTENDS_FOREIGN_STATE.get(type)) {
            return " is a " + nameOf(first) + ", which has fields that cannot be compared";
        }
        if (compared.put(first, again) == again) {
            return null;
        }
        compareIdentity(first, again);
        metEntity |= ResultFields.isEntity(first);
        metInitializedField |= isStoredAsJson && InitializedFields.areIn(first);
        for (Field field : VISIBLE_TRANSIENTS.get(type)) {
            if (!Objects.equals(readVisible(field, first), readVisible(field, again))) {
                deviations.add(place(field, first) + " is transient");
            }
        }
        String difference = null;
        for (Field field : state(first)) {
            if (difference == null) {
                difference = isStoredAsJson && isIgnored(field, first)
                        ? " is hidden from JSON"
                        : compareField(field, first, again);
                difference = difference == null ? null : at(place(field, first), difference);
            }
        }
        for (Field field : ResultFields.cachesOf(type)) {
            if (difference == null && InstanceFields.read(field, first) != null) {
                difference = at(
                        place(field, first),
                        Kotlin.isLazy(field) ? compareLazy(field, first, again) : compareDropped(field, first, again));
            }
        }
        return difference;
    }

    /** Notes it if only one of two distinct objects is one of the {@link Constants}, or if they are two constants. */
    @SuppressWarnings(
            "ReferenceEquality") // Identity shows cycles and constants, and calls no equals method of the application.
    private void compareIdentity(Object first, Object again) {
        Constants constants = Constants.of(first.getClass());
        Optional<String> name = constants.nameOf(first).or(() -> constants.nameOf(again));
        if (name.isEmpty()) {
            return;
        }
        if (first.equals(again)) {
            metCopiedConstant |= Constants.original(again) == first;
        } else {
            metCopiedConstant = true;
            String difference = "the constant " + name.get() + " would be confused with a copy of it";
            (constants.singleton().isPresent() ? deviations : doubts).add(difference);
        }
    }

    /** Compares a Kotlin property that is declared with {@code by lazy}, if the original has computed its value. */
    private @Nullable String compareLazy(Field field, Object first, Object again) {
        try {
            Method isInitialized = field.getType().getMethod("isInitialized");
            Method getValue = field.getType().getMethod("getValue");
            return Boolean.TRUE.equals(isInitialized.invoke(InstanceFields.read(field, first)))
                    ? compareValues(
                            getValue.invoke(InstanceFields.read(field, first)),
                            getValue.invoke(InstanceFields.read(field, again)))
                    : null;
        } catch (ReflectiveOperationException failure) {
            return " cannot be computed again";
        }
    }

    /**
     * Checks that callers do not miss a transient field that has no accessor of its own. A method with another name may
     * return the field, and is harmless only if it computes the same value again for the copy.
     */
    private @Nullable String compareDropped(Field field, Object first, Object again) {
        Object value = InstanceFields.read(field, first);
        List<Method> readers = Accessors.others(first.getClass()).stream()
                .filter(method -> method.getReturnType().isAssignableFrom(field.getType()))
                .toList();
        if (readers.isEmpty() || Objects.equals(value, InstanceFields.read(field, again))) {
            return null;
        }
        for (Method reader : readers) {
            if (!Accessors.isCallable(reader, first.getClass())) {
                doubts.add(place(field, first) + " is transient, and " + reader.getName() + "() may return it");
            } else if (Objects.equals(value, Accessors.peekOrNull(reader, first))) {
                return compareValues(value, Accessors.peekOrNull(reader, again));
            }
        }
        return null;
    }

    /** Returns a field's value as callers see it, which a getter may compute on first use. */
    private static @Nullable Object readVisible(Field field, Object owner) {
        Optional<Method> getter = findGetter(field).filter(Method::trySetAccessible);
        return getter.isEmpty() || Modifier.isPublic(field.getModifiers())
                ? InstanceFields.read(field, owner)
                : Accessors.peekOrNull(getter.get(), owner);
    }

    private @Nullable String compareField(Field field, Object first, Object again) {
        if (Modifier.isTransient(field.getModifiers())) {
            // Call the accessor first, because a transient field may be a cache that its accessor fills.
            findGetter(field).ifPresent(getter -> List.of(first, again).forEach(owner -> read(getter, owner)));
            if (InstanceFields.read(field, first) != null && !Modifier.isPublic(field.getModifiers())) {
                Accessors.namedAfter(field, again.getClass()).stream()
                        .filter(accessor -> !Accessors.isGetter(accessor))
                        .forEach(accessor -> read(accessor, again));
            }
        }
        Object value = InstanceFields.read(field, first);
        Object copy = InstanceFields.read(field, again);
        // Accept a field that is null in the original result, but an empty collection, map or Optional in the
        // deserialized copy. That is no difference to callers if the getter returns an empty value for null anyway.
        if (value == null
                && isEmpty(copy)
                && !(first instanceof Record)
                && !Modifier.isPublic(field.getModifiers())
                && findGetter(field)
                        .filter(getter -> isEmpty(read(getter, first)))
                        .isPresent()) {
            return null;
        }
        if (isStoredAsJson && value != null && copy == null && Visibility.isHidden(first.getClass(), field.getName())) {
            return " would come back as null, because an annotation such as @JsonbTransient or @XmlTransient hides it";
        }
        return compareValues(value, copy);
    }

    private static Optional<Method> findGetter(Field field) {
        return DeclaredTypes.methods(field.getDeclaringClass()).stream()
                .filter(method -> method.getParameterCount() == 0
                        && Modifier.isPublic(method.getModifiers())
                        && method.getName().equalsIgnoreCase("get" + field.getName()))
                .findFirst();
    }

    private static @Nullable Object read(Method getter, Object owner) {
        try {
            return getter.trySetAccessible() ? getter.invoke(owner) : null;
        } catch (ReflectiveOperationException failure) {
            return null;
        }
    }

    /**
     * Returns the transient {@code int} fields that callers can read. They need a separate comparison, because
     * {@link ResultFields} takes every transient {@code int} for a cached hash code and skips it.
     */
    private static List<Field> visibleTransients(Class<?> type) {
        return DeclaredTypes.fieldsBelowJdk(type)
                .filter(Comparison::isVisibleTransientInt)
                .filter(Field::trySetAccessible)
                .toList();
    }

    private static boolean isVisibleTransientInt(Field field) {
        boolean isTransientInt = Modifier.isTransient(field.getModifiers()) && field.getType() == int.class;
        if (!isTransientInt || Weaving.isWoven(field)) {
            return false;
        }
        return Modifier.isPublic(field.getModifiers()) || findGetter(field).isPresent();
    }

    /**
     * Returns whether an inherited field has a value although the object's class lists the field in
     * {@code @JsonIgnoreProperties}. JSON-B would write such a field against the application's intent, since it looks
     * only at the superclass that declares the field.
     */
    private static boolean isIgnored(Field field, Object owner) {
        return field.getDeclaringClass() != owner.getClass()
                && IGNORED.get(owner.getClass()).contains(field.getName())
                && InstanceFields.read(field, owner) != null;
    }

    /** Returns whether a field of the first object is null or zero, while the other object has a value there. */
    public static boolean lacks(Object object, Object other) {
        return Arrays.stream(state(object))
                .filter(field -> hasDefaultValue(field, object))
                .anyMatch(field -> new Comparison()
                                .compareValues(InstanceFields.read(field, object), InstanceFields.read(field, other))
                        != null);
    }

    /** Returns whether the field is null, zero or false, as an element of a new array is. */
    private static boolean hasDefaultValue(Field field, Object object) {
        return Objects.equals(InstanceFields.read(field, object), Array.get(Array.newInstance(field.getType(), 1), 0));
    }

    /**
     * Returns whether a class inherits fields from a JDK class, which reflection cannot read and so cannot compare. The
     * result is false for records, collections and maps, since their components and elements are compared instead.
     */
    private static boolean extendsForeignState(Class<?> type) {
        return DeclaredTypes.superclasses(type).stream()
                .filter(JdkClasses::contains)
                .findFirst()
                .filter(parent -> parent != Record.class
                        && !Collection.class.isAssignableFrom(parent)
                        && !Map.class.isAssignableFrom(parent))
                .isPresent();
    }
}
