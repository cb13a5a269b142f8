// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.server.jpa;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

import io.idempotent.internal.server.Product;
import io.idempotent.internal.support.settings.ServerLookup;
import io.idempotent.internal.support.types.CollectionViews;
import io.idempotent.internal.support.types.DeclaredTypes;
import io.idempotent.internal.support.types.InstanceFields;
import io.idempotent.internal.support.types.JdkClasses;
import io.idempotent.internal.support.types.NotThreadSafe;
import io.idempotent.internal.support.types.PerClass;
import org.jspecify.annotations.Nullable;

/**
 * The lazy relations in a result that an open unit of work of EclipseLink has not loaded yet. A serializer would load
 * them, and before the flush they lack the rows that the method has added. EclipseLink would also put such an outdated
 * list into its shared cache. This class calls no getter, and looks behind views, so that it loads no relation.
 *
 * <p>Products: EclipseLink 4.0 and 5.0. Test: {@code DuplicateMomentsIT}.
 */
@NotThreadSafe
public final class UnloadedRelations {
    private static final String VALUE_HOLDER = "org.eclipse.persistence.indirection.ValueHolderInterface";
    private static final String HOLDER_IN_UNIT = "org.eclipse.persistence.internal.indirection.UnitOfWorkValueHolder";
    private static final Product ECLIPSELINK = new Product(
            "EclipseLink",
            "a lazy relation of a returned entity can lack the method's changes, unless the method calls flush()");

    private static final PerClass<List<Field>> DATA_FIELDS = new PerClass<>(UnloadedRelations::findDataFields);
    private static final PerClass<List<Field>> HOLDER_FIELDS = new PerClass<>(UnloadedRelations::findHolderFields);

    /** The allowance for the objects of a result that its serializer omits. */
    private static final int MAX_UNSTORED_PARTS = 100_000;

    private final List<Object> relations = new ArrayList<>();

    /** The units of work that already use the transaction's connection. Their commit forgets that. */
    private final Set<Object> connectedUnits = newIdentitySet();

    /** The flush deletes the rows of a removed entity's relations, so the result must be loaded before it. */
    private boolean isOfRemovedEntity;

    private UnloadedRelations() {}

    /**
     * Returns whether a search can find anything. A server that hides EclipseLink's other classes still shows the value
     * holder to the application, because woven entities refer to it. Ask once, at startup.
     *
     * @param modules the class loaders of the application's modules
     */
    public static boolean isEclipseLinkPresent(List<ClassLoader> modules) {
        return hasValueHolder(UnloadedRelations.class.getClassLoader())
                || modules.stream().anyMatch(UnloadedRelations::hasValueHolder);
    }

    private static boolean hasValueHolder(@Nullable ClassLoader loader) {
        return loader != null && ServerLookup.findClass(VALUE_HOLDER, loader).isPresent();
    }

    /**
     * Looks through a result that is stored as data, and whose fields therefore do not lead to the server's objects.
     *
     * @param maxResult the size of the largest stored result. Each object takes at least two bytes of it, so the search
     *     ends at the number of objects that no stored result has
     */
    public static Optional<UnloadedRelations> findIn(Object result, int maxResult) {
        int mostParts = maxResult / 2 + MAX_UNSTORED_PARTS;
        Set<Object> parts = newIdentitySet();
        parts.add(result);
        Deque<Object> open = new ArrayDeque<>(parts);
        while (!open.isEmpty()) {
            try {
                Iterator<?> members = readNestedObjects(open.remove()).iterator();
                while (parts.size() <= mostParts && members.hasNext()) {
                    Object nested = members.next();
                    if (nested != null && mayHaveRelations(nested) && parts.add(nested)) {
                        open.add(nested);
                    }
                }
            } catch (IllegalAccessException | RuntimeException | LinkageError unreadable) {
                // The serialization meets the same failure, and reports it.
            }
        }
        return findAmong(parts);
    }

    private static boolean mayHaveRelations(Object value) {
        return !(value instanceof String) && !(value instanceof Number && JdkClasses.contains(value.getClass()));
    }

    /** Looks at the given objects of a result, such as its entities and their collections. */
    public static Optional<UnloadedRelations> findAmong(Collection<?> parts) {
        UnloadedRelations found = new UnloadedRelations();
        try {
            for (Object part : parts) {
                for (Field holder : HOLDER_FIELDS.get(part.getClass())) {
                    found.addIfUnloaded(holder.get(part));
                }
            }
        } catch (ReflectiveOperationException | RuntimeException | LinkageError otherVersion) {
            ECLIPSELINK.warnOfMissing("usable " + VALUE_HOLDER);
            return Optional.empty();
        }
        return found.relations.isEmpty() || found.isOfRemovedEntity ? Optional.empty() : Optional.of(found);
    }

    private void addIfUnloaded(@Nullable Object holder) throws ReflectiveOperationException {
        Object unit = holder == null ? null : EclipseLinkFlush.findUnit(holder);
        if (holder == null || unit == null || isTrue(holder, "isInstantiated") || !isTrue(unit, "isActive")) {
            return;
        }
        relations.add(holder);
        isOfRemovedEntity |= belongsToRemovedEntity(holder, unit);
        if (isTrue(unit, "wasTransactionBegunPrematurely")) {
            connectedUnits.add(unit);
        }
    }

    private static boolean belongsToRemovedEntity(Object holder, Object unit) throws ReflectiveOperationException {
        if (!EclipseLinkFlush.isInstance(holder, HOLDER_IN_UNIT)) {
            return false;
        }
        Object entity = Product.read(holder, "relationshipSourceObject");
        return (Boolean)
                unit.getClass().getMethod("isObjectDeleted", Object.class).invoke(unit, entity);
    }

    private static boolean isTrue(Object target, String getter) throws ReflectiveOperationException {
        return (Boolean) Product.call(target, getter);
    }

    /** Lets the relations be loaded during the commit, after its flush. The caller must close the returned object. */
    public EclipseLinkFlush prepareForLoading(Object transactionKey) {
        return EclipseLinkFlush.block(transactionKey, relations, connectedUnits);
    }

    private static Collection<?> readNestedObjects(Object owner) throws IllegalAccessException {
        if (owner instanceof Object[] array) {
            return Arrays.asList(array);
        }
        return JdkClasses.contains(owner.getClass()) ? readElements(owner) : readDataFields(owner);
    }

    private static Collection<?> readElements(Object container) {
        Optional<Object> backing = CollectionViews.findBacking(container);
        if (backing.isPresent()) {
            return List.of(backing.get());
        }
        if (container instanceof Map<?, ?> map) {
            return map.values();
        }
        if (container instanceof Optional<?> optional) {
            return optional.stream().toList();
        }
        return container instanceof Collection<?> collection ? collection : List.of();
    }

    private static List<@Nullable Object> readDataFields(Object owner) throws IllegalAccessException {
        List<@Nullable Object> values = new ArrayList<>();
        for (Field field : DATA_FIELDS.get(owner.getClass())) {
            values.add(field.get(owner));
        }
        return values;
    }

    /** Of a JPA provider's own fields, only those are followed in which a collection has its loaded elements. */
    private static List<Field> findDataFields(Class<?> type) {
        return InstanceFields.of(type)
                .filter(field -> !Modifier.isTransient(field.getModifiers()))
                .filter(field -> !field.getType().isPrimitive() && !Weaving.isWoven(field))
                .filter(field -> !Weaving.isOfProvider(field) || field.getName().equals("delegate"))
                .filter(Field::trySetAccessible)
                .toList();
    }

    /** A lazy collection has a value holder, and a woven entity has one for each lazy relation to a single entity. */
    private static List<Field> findHolderFields(Class<?> type) {
        return InstanceFields.of(type)
                .filter(field -> field.getType().getName().startsWith("org.eclipse.persistence."))
                .filter(field -> DeclaredTypes.hierarchy(field.getType()).stream()
                        .anyMatch(each -> each.getName().equals(VALUE_HOLDER)))
                .filter(Field::trySetAccessible)
                .toList();
    }

    private static Set<Object> newIdentitySet() {
        return Collections.newSetFromMap(new IdentityHashMap<>());
    }
}
