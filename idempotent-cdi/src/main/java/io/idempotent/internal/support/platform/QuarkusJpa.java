// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.support.platform;

import java.util.stream.Stream;

import io.idempotent.internal.support.settings.ServerLookup;

/**
 * Reads the state of JPA on Quarkus, which closes its persistence units before it stops its message consumers. Hibernate
 * skips the flush of a closed unit without an error, and the transaction still commits.
 *
 * <p>Products: Quarkus 3.33, Hibernate 7.2, Narayana 7.3. Test: {@code ClosedJpaIT}.
 */
public final class QuarkusJpa {
    private static final String FACTORY = "jakarta.persistence.EntityManagerFactory";
    private static final String TRANSACTION = "com.arjuna.ats.internal.jta.transaction.arjunacore.TransactionImple";

    /** A Hibernate session registers a callback of this class when it joins a transaction. */
    private static final String SESSION_CALLBACK =
            "org.hibernate.resource.transaction.backend.jta.internal.synchronization.RegisteredSynchronization";

    private QuarkusJpa() {}

    /** Returns whether the application has the Quarkus extensions for Hibernate and for JTA. */
    public static boolean isPresent() {
        return Stream.of("io.quarkus.hibernate.orm.PersistenceUnit", FACTORY, TRANSACTION)
                .allMatch(ServerLookup::hasClass);
    }

    /** Returns the class {@code EntityManagerFactory}. Call this method only if {@link #isPresent} is true. */
    public static Class<?> loadFactoryType() {
        return Product.load(FACTORY, QuarkusJpa.class.getClassLoader()).orElseThrow();
    }

    /** Returns whether an {@code EntityManagerFactory} is open. A factory that fails to answer counts as closed. */
    public static boolean isOpen(Object factory) {
        try {
            return (Boolean) loadFactoryType().getMethod("isOpen").invoke(factory);
        } catch (ReflectiveOperationException failure) {
            return false;
        }
    }

    /** Returns false only if it is certain that no Hibernate session has joined the calling thread's transaction. */
    public static boolean mayHaveJoinedTransaction() {
        try {
            Class<?> type = Class.forName(TRANSACTION);
            Object transaction = type.getMethod("getTransaction").invoke(null);
            // Narayana exposes only a description of each callback, which contains the callback's class name.
            String callbacks =
                    type.getMethod("getSynchronizations").invoke(transaction).toString();
            return callbacks.contains(Class.forName(SESSION_CALLBACK).getName());
        } catch (ReflectiveOperationException otherVersion) {
            return true;
        }
    }
}
