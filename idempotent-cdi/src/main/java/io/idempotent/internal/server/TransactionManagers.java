// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.server;

import java.util.Optional;

import io.idempotent.internal.support.settings.ServerLookup;

/**
 * Finds the server's transaction manager, for which Jakarta EE has no standard name.
 *
 * <p>Products: Payara 7.2026, GlassFish 8.0, Open Liberty 26. Test: {@code RetriesIT}.
 */
public final class TransactionManagers {
    private TransactionManagers() {}

    /** The type is a parameter, because this package must load without Jakarta Transactions. */
    public static <T> Optional<T> find(ServerLookup server, Class<T> type) {
        return server.bean(type)
                .or(() -> findInLiberty(type))
                .or(() -> server.jndi(type, "java:appserver/TransactionManager"));
    }

    private static <T> Optional<T> findInLiberty(Class<T> type) {
        try {
            Class<?> factory = Class.forName("com.ibm.tx.jta.TransactionManagerFactory");
            Object manager = factory.getMethod("getTransactionManager").invoke(null);
            return Optional.ofNullable(manager).filter(type::isInstance).map(type::cast);
        } catch (ReflectiveOperationException otherServer) {
            return Optional.empty();
        }
    }
}
