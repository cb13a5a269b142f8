// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.server.jpa;

import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

import io.idempotent.internal.server.Product;
import io.idempotent.internal.server.liberty.LibertyCallbacks;
import io.idempotent.internal.server.payara.PayaraCallbacks;
import org.jspecify.annotations.Nullable;

/**
 * Blocks a second flush of EclipseLink during a commit. A query flushes first, and after the commit's own flush that
 * would insert the new rows again. So this class prepares each {@link EclipseLinkUnit} for queries, and restores it when
 * it is closed. Only the committing thread may use it.
 *
 * <p>No standard API lists the persistence contexts of a transaction. So the units of work come from the transaction's
 * callbacks on Payara, GlassFish and Open Liberty, and on any runtime from the lazy relations and change listeners of
 * loaded entities.
 *
 * <p>Products: EclipseLink 4.0 and 5.0. Test: {@code TransactionEndsIT}.
 */
public final class EclipseLinkFlush implements AutoCloseable {
    private static final String PACKAGE = "org.eclipse.persistence.";
    private static final String UNIT_OF_WORK = PACKAGE + "internal.sessions.RepeatableWriteUnitOfWork";
    private static final String CALLBACK = PACKAGE + "transaction.AbstractSynchronizationListener";
    private static final String LAZY_RELATION = PACKAGE + "internal.indirection.DatabaseValueHolder";
    private static final String CHANGE_LISTENER =
            PACKAGE + "internal.descriptors.changetracking.AttributeChangeListener";
    private static final String CONSEQUENCE =
            "a duplicate can get a returned entity with its values from before the flush, unless the method calls flush()";
    private static final Product ECLIPSELINK = new Product("EclipseLink", CONSEQUENCE);

    private final List<EclipseLinkUnit> units;
    private final boolean isQueryHarmless;

    private EclipseLinkFlush(List<EclipseLinkUnit> units, boolean isQueryHarmless) {
        this.units = units;
        this.isQueryHarmless = isQueryHarmless;
    }

    /**
     * Blocks the flush of each unit of work that can be found, and that the commit has already flushed.
     *
     * @param transactionKey the object by which the transaction registry identifies the transaction
     * @param inResult the objects of EclipseLink in the method's result
     */
    public static EclipseLinkFlush block(Object transactionKey, List<?> inResult) {
        return block(transactionKey, inResult, Set.of());
    }

    /** Lets the queries of the {@code connected} units use the transaction's connection, even if they flushed nothing. */
    static EclipseLinkFlush block(Object transactionKey, List<?> inResult, Set<Object> connected) {
        Optional<List<?>> callbacks = PayaraCallbacks.isOfPayara(transactionKey)
                ? PayaraCallbacks.list(transactionKey, CONSEQUENCE)
                : LibertyCallbacks.list(CONSEQUENCE);
        List<Object> holders = new ArrayList<>(inResult);
        callbacks.ifPresent(holders::addAll);
        Optional<List<EclipseLinkUnit>> found = findUnits(holders, connected);
        List<EclipseLinkUnit> units = found.orElse(List.of());
        units.forEach(EclipseLinkUnit::prepareForQueries);
        boolean areAllKnown = callbacks.isPresent() && found.isPresent();
        return new EclipseLinkFlush(units, areAllKnown || !units.isEmpty());
    }

    /** Returns empty if this version of EclipseLink hides its units of work. */
    private static Optional<List<EclipseLinkUnit>> findUnits(List<Object> holders, Set<Object> connected) {
        Set<Object> sessions = Collections.newSetFromMap(new IdentityHashMap<>());
        List<EclipseLinkUnit> units = new ArrayList<>();
        try {
            for (Object holder : holders) {
                Object unit = findUnit(holder);
                if (unit != null && sessions.add(unit)) {
                    EclipseLinkUnit.ifFlushedByCommit(unit, connected.contains(unit))
                            .ifPresent(units::add);
                }
            }
            return Optional.of(units);
        } catch (ReflectiveOperationException | RuntimeException | LinkageError otherVersion) {
            ECLIPSELINK.warnOfMissing("usable " + UNIT_OF_WORK);
            return Optional.empty();
        }
    }

    /** Returns the unit of work to which a callback, a lazy relation or a change listener belongs, if there is one. */
    static @Nullable Object findUnit(Object holder) throws ReflectiveOperationException {
        Object session = findSession(holder);
        return session != null && isInstance(session, UNIT_OF_WORK) ? session : null;
    }

    private static @Nullable Object findSession(Object holder) throws ReflectiveOperationException {
        if (isInstance(holder, CALLBACK)) {
            return Product.read(holder, "unitOfWork");
        }
        if (isInstance(holder, LAZY_RELATION)) {
            return Product.call(holder, "getSession");
        }
        return isInstance(holder, CHANGE_LISTENER) ? Product.call(holder, "getUnitOfWork") : null;
    }

    /** Compares names, because a server may hide EclipseLink's classes from the library. */
    static boolean isInstance(Object object, String className) {
        return Stream.<Class<?>>iterate(object.getClass(), Objects::nonNull, Class::getSuperclass)
                .anyMatch(type -> type.getName().equals(className));
    }

    /** Returns whether a query cannot flush again, because the commit has flushed no unit of work that is not blocked. */
    public boolean isQueryHarmless() {
        return isQueryHarmless;
    }

    @Override
    public void close() {
        units.forEach(EclipseLinkUnit::restore);
    }
}
