// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.value.key;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

import io.idempotent.internal.server.jpa.Weaving;
import io.idempotent.internal.support.types.DeclaredTypes;
import io.idempotent.internal.support.types.InstanceFields;
import io.idempotent.internal.support.types.JdkClasses;
import io.idempotent.internal.support.types.PerClass;
import org.jspecify.annotations.Nullable;

/**
 * Unwraps value objects, so that a wrapper such as {@code record OrderId(UUID value)} gives the same key as the value
 * inside it. A value object is a record or class of the application with exactly one field, so that nothing else can
 * distinguish two instances.
 */
final class ValueObjects {
    /**
     * The maximum number of nested wrappers that are unwrapped. The limit is needed because an object can wrap itself.
     */
    private static final int MAX_DEPTH = 8;

    private static final PerClass<Optional<Field>> FIELD = new PerClass<>(ValueObjects::findOnlyField);

    private ValueObjects() {}

    /** A value with its declared type. */
    record Typed(@Nullable Object value, Type type) {}

    /**
     * Unwraps nested value objects, and returns the innermost value with its declared type. Any other value is returned
     * as it is. Each value object is passed to {@code wrappers}.
     */
    static Typed unwrap(@Nullable Object value, Type declared, Consumer<Typed> wrappers) {
        Object inner = CanonicalForms.bare(value);
        Type type = declared;
        for (int depth = 0; inner != null && depth < MAX_DEPTH; depth++) {
            Optional<Field> field = FIELD.get(inner.getClass());
            if (field.isEmpty() || !isKey(inner.getClass(), DeclaredTypes.raw(type))) {
                break;
            }
            wrappers.accept(new Typed(inner, type));
            type = DeclaredTypes.resolved(field.get().getGenericType(), type);
            inner = CanonicalForms.bare(InstanceFields.read(field.get(), inner));
        }
        return new Typed(inner, type);
    }

    /** Returns whether the class is a record with several components, each of which becomes a part of the key. */
    static boolean isComposite(Class<?> type, Class<?> declared) {
        return type.isRecord()
                && Properties.of(type).components().size() > 1
                && !CharSequence.class.isAssignableFrom(type)
                && isKey(type, declared);
    }

    /**
     * Returns whether an object of this class may be replaced in a key by the values of its fields. The key then lacks
     * the class name, so objects of two classes with equal fields would be the same key. It is therefore allowed only
     * if the class is exactly the declared type. If {@code Object} is declared, the class must have no sealed supertype
     * and no superclass outside the JDK, since either suggests that sibling classes exist. A non-sealed interface is
     * tolerated, because it is often just a marker interface. As a precaution, the call's fingerprint then includes the
     * class name.
     */
    private static boolean isKey(Class<?> type, Class<?> declared) {
        return declared == Object.class
                ? DeclaredTypes.hierarchy(type).stream()
                        .allMatch(each ->
                                !each.isSealed() && (each == type || each.isInterface() || JdkClasses.contains(each)))
                : declared == type;
    }

    /**
     * Returns whether another class could be passed in place of this one, for example another implementation of the
     * same interface. The class name then matters: {@code Paid("7")} and {@code Refunded("7")} must not count as the
     * same call.
     */
    static boolean isVariant(Class<?> type, Class<?> declared) {
        return declared == Object.class
                ? DeclaredTypes.hierarchy(type).stream()
                        .anyMatch(each -> each.isSealed() || (each != type && !JdkClasses.contains(each)))
                : declared != type;
    }

    /** Returns the declared type inside all nested value objects, or the type itself if it is not a value object. */
    static Type unwrapType(Type declared) {
        Type inner = declared;
        for (int depth = 0; depth < MAX_DEPTH; depth++) {
            Optional<Field> field = FIELD.get(DeclaredTypes.raw(inner));
            if (field.isEmpty()) {
                break;
            }
            inner = DeclaredTypes.resolved(field.get().getGenericType(), inner);
        }
        return inner;
    }

    private static Optional<Field> findOnlyField(Class<?> type) {
        if (!mayWrap(type)) {
            return Optional.empty();
        }
        List<Field> state = DeclaredTypes.fieldsWithInherited(type)
                .filter(Weaving::isOwnField)
                .toList();
        // A class whose only field is a generated id is not a value object, because all entities that are not persisted
        // yet have the same id.
        return state.size() == 1
                        && !Properties.of(type).isGenerated(state.get(0).getName())
                ? Optional.of(state.get(0)).filter(Field::trySetAccessible)
                : Optional.empty();
    }

    private static boolean mayWrap(Class<?> type) {
        return !JdkClasses.contains(type)
                && !type.isSynthetic()
                && !Modifier.isAbstract(type.getModifiers())
                && !type.isAnonymousClass()
                && !Iterable.class.isAssignableFrom(type)
                && !Map.class.isAssignableFrom(type)
                && !CanonicalForms.isSingle(type)
                && !Weaving.isLazyProxy(type);
    }
}
