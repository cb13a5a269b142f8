// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.server.payara;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

import io.idempotent.internal.server.Product;

/**
 * Lists the callbacks of a transaction on Payara or GlassFish. Jakarta Transactions has no method for that, so this class
 * reads private fields.
 *
 * <p>Products: Payara 7.2026, GlassFish 8.0. Test: {@code TransactionEndsIT}.
 */
public final class PayaraCallbacks {
    private static final String TRANSACTION = "com.sun.enterprise.transaction.JavaEETransactionImpl";

    private PayaraCallbacks() {}

    /** Makes the JVM load and link this class. */
    public static void load() {}

    /**
     * Returns whether Payara or GlassFish manages the transaction.
     *
     * @param transactionKey the object by which the transaction registry identifies the transaction
     */
    public static boolean isOfPayara(Object transactionKey) {
        return transactionKey.getClass().getName().equals(TRANSACTION);
    }

    /**
     * Returns the ordinary and the interposed callbacks. If they cannot be read, this method warns and returns empty.
     *
     * @param consequence what follows for the application if the callbacks cannot be read, as a clause
     */
    public static Optional<List<?>> list(Object transaction, String consequence) {
        try {
            Stream<?> callbacks = readCallbacks(transaction);
            // A transaction that gets an XA connection hands its callbacks to another transaction manager, which also
            // gets all later ones. But it retains them if its commit has begun, as when JPA's flush takes that
            // connection.
            if (!(Boolean) Product.call(transaction, "isLocalTx")) {
                Object xaState = Product.read(Product.read(transaction, "jtsTx"), "tranState");
                callbacks = Stream.concat(callbacks, readCallbacks(Product.read(xaState, "syncImpl")));
            }
            return Optional.of(callbacks.distinct().toList());
        } catch (ReflectiveOperationException | RuntimeException otherVersion) {
            new Product("Payara", consequence).warnOfMissing("readable callbacks in " + TRANSACTION);
            return Optional.empty();
        }
    }

    private static Stream<?> readCallbacks(Object holder) throws ReflectiveOperationException {
        List<?> ordinary = (List<?>) Product.read(holder, "syncs");
        List<?> interposed = (List<?>) Product.read(holder, "interposedSyncs");
        return Stream.concat(ordinary.stream(), interposed.stream());
    }
}
