// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.server.jpa;

import java.util.List;

import io.idempotent.internal.server.Product;
import io.idempotent.internal.server.helidon.Helidon;
import io.idempotent.internal.server.payara.PayaraCallbacks;
import io.idempotent.internal.server.quarkus.Quarkus;

/**
 * Finds out whether a Hibernate session has joined the calling thread's transaction. A session registers a callback
 * when it joins, but Jakarta Transactions has no method that lists the callbacks. So this class can rule a session out
 * only on Payara, GlassFish, Quarkus and Helidon, whose transaction managers it knows.
 *
 * <p>Products: Hibernate 6.6 and 7.2, Narayana 7.3, Payara 7.2026. Tests: {@code TransactionEndsIT},
 * {@code ClosedJpaIT}.
 */
public final class HibernateSessions {
    private static final String NARAYANA = "com.arjuna.ats.internal.jta.transaction.arjunacore.TransactionImple";
    private static final String CALLBACK =
            "org.hibernate.resource.transaction.backend.jta.internal.synchronization.RegisteredSynchronization";
    private static final String CONSEQUENCE = "a call that outlasts a shutdown rolls back even if it uses only JDBC";

    private HibernateSessions() {}

    public static void checkNames(ClassLoader application) {
        List<String> names = List.of(NARAYANA + "#getTransaction", NARAYANA + "#getSynchronizations", CALLBACK);
        if (Quarkus.hasHibernateWithJta()) {
            new Product("Quarkus", CONSEQUENCE).expect(application, Quarkus.HIBERNATE_EXTENSION, names);
        } else if (Helidon.hasHibernateWithJta()) {
            new Product("Helidon", CONSEQUENCE).expect(application, HibernateFactories.MARKER, names);
        }
    }

    /**
     * Loads the classes that {@link #mayHaveJoined} needs. An undeployment on Payara closes the application's class
     * loader, and a call can commit after that.
     */
    public static void loadClasses() {
        PayaraCallbacks.load();
    }

    /**
     * Returns false only if it is certain that no session has joined.
     *
     * @param transactionKey the object by which the transaction registry identifies the transaction
     */
    public static boolean mayHaveJoined(Object transactionKey) {
        if (PayaraCallbacks.isOfPayara(transactionKey)) {
            return mayHaveJoinedOnPayara(transactionKey);
        }
        boolean hasPlainNarayana = Quarkus.hasHibernate() || Helidon.hasHibernateWithJta();
        return !hasPlainNarayana || mayHaveJoinedOnNarayana();
    }

    private static boolean mayHaveJoinedOnNarayana() {
        try {
            Class<?> type = Class.forName(NARAYANA);
            Object transaction = type.getMethod("getTransaction").invoke(null);
            // Narayana exposes only a description of each callback, which contains the callback's class name.
            String callbacks =
                    type.getMethod("getSynchronizations").invoke(transaction).toString();
            return callbacks.contains(Class.forName(CALLBACK).getName());
        } catch (ReflectiveOperationException warnedAtStartup) {
            return true;
        }
    }

    private static boolean mayHaveJoinedOnPayara(Object transaction) {
        return PayaraCallbacks.list(transaction, CONSEQUENCE)
                .map(callbacks -> callbacks.stream().anyMatch(HibernateSessions::isOfHibernate))
                .orElse(true);
    }

    private static boolean isOfHibernate(Object callback) {
        return callback.getClass().getName().startsWith("org.hibernate.");
    }
}
