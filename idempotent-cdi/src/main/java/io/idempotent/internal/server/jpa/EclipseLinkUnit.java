// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.server.jpa;

import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.Optional;

import io.idempotent.internal.server.Product;

/**
 * A unit of work of EclipseLink that the commit has flushed. It can be put into the state that it has during a flush. A
 * query then does not flush again. If the unit has written, the query also reads through the transaction's connection,
 * and leaves the shared cache alone. Without a query, that state has no effect.
 *
 * <p>Products: EclipseLink 4.0 and 5.0. Test: {@code TransactionEndsIT}.
 */
final class EclipseLinkUnit {
    private final Object unit;
    private final Field isWithinFlush;
    private final Method setHasWritten;

    /**
     * A unit that has only read may have no connection in the transaction, and must not get one. Without XA, a second
     * connection would roll the transaction back.
     */
    private final boolean hasWritten;

    /** The unit's session reads through the transaction's connection while this lock is held. */
    private final Object transactionLock;

    private final Method acquire;
    private final Method release;

    /** Looks every member up first, so that another version of EclipseLink fails before anything has changed. */
    private EclipseLinkUnit(Object unit, boolean isConnected) throws ReflectiveOperationException {
        this.unit = unit;
        this.isWithinFlush = Product.findField(unit.getClass(), "isWithinFlush");
        this.setHasWritten = Product.findMethod(unit.getClass(), "setWasTransactionBegunPrematurely", boolean.class);
        Object changes = Product.call(unit, "getUnitOfWorkChangeSet");
        this.hasWritten = isConnected || (changes != null && (Boolean) Product.call(changes, "hasChanges"));
        this.transactionLock = Product.call(Product.call(unit, "getParent"), "getTransactionMutex");
        this.acquire = Product.findMethod(transactionLock.getClass(), "acquire");
        this.release = Product.findMethod(transactionLock.getClass(), "release");
    }

    /**
     * Returns empty for the unit of work of an earlier transaction, to which a detached entity still leads.
     *
     * @param isConnected whether the unit used the transaction's connection before the commit, as for a native statement
     */
    static Optional<EclipseLinkUnit> ifFlushedByCommit(Object unit, boolean isConnected)
            throws ReflectiveOperationException {
        boolean isFlushed = (Boolean) Product.call(unit, "isMergePending");
        return isFlushed ? Optional.of(new EclipseLinkUnit(unit, isConnected)) : Optional.empty();
    }

    void prepareForQueries() {
        change(acquire, true);
    }

    void restore() {
        change(release, false);
    }

    private void change(Method locking, boolean isFlushing) {
        try {
            isWithinFlush.setBoolean(unit, isFlushing);
            if (hasWritten) {
                locking.invoke(transactionLock);
                setHasWritten.invoke(unit, isFlushing);
            }
        } catch (ReflectiveOperationException failure) {
            throw new IllegalStateException("EclipseLink's unit of work could not be changed", failure);
        }
    }
}
