// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store.sql.innodb;

import java.lang.reflect.Method;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

import io.idempotent.internal.store.sql.RedactedSqlError;

/**
 * Asks MySQL Connector/J whether a connection is in an XA branch, which takes no round trip. JDBC has no such question,
 * so this class uses reflection. It is tested with Connector/J 9.6. Any other driver counts as not being in a branch.
 * Thread-safe.
 */
final class MySqlXaState {
    private static final String DRIVERS_CONNECTION = "com.mysql.cj.jdbc.JdbcConnection";

    private final Map<Class<?>, Optional<Getters>> gettersByHandle = new ConcurrentHashMap<>();

    private record Getters(Method isInGlobalTx, Method session, Method serverSession, Method inTransactionOnServer) {}

    /**
     * Returns true if the driver has started a branch on this connection, and the server's latest reply has confirmed
     * an open transaction. The second condition fails if the driver has reconnected, and so has lost the branch.
     */
    boolean isInBranch(Connection handle) {
        Getters getters = gettersByHandle
                .computeIfAbsent(handle.getClass(), any -> findGetters(handle))
                .orElse(null);
        if (getters == null) {
            return false;
        }
        try {
            Object own = handle.unwrap(getters.isInGlobalTx().getDeclaringClass());
            if (!Boolean.TRUE.equals(getters.isInGlobalTx().invoke(own))) {
                return false;
            }
            Object session = getters.session().invoke(own);
            Object serverSession = getters.serverSession().invoke(session);
            return Boolean.TRUE.equals(getters.inTransactionOnServer().invoke(serverSession));
        } catch (ReflectiveOperationException | SQLException | RuntimeException hidden) {
            log(hidden);
            return false;
        }
    }

    /**
     * Loads the driver's interface with the driver's own class loader, because a server may hide the driver from the
     * application. An empty blob leads to that class loader, since pools wrap connections but not blobs.
     */
    private static Optional<Getters> findGetters(Connection handle) {
        try {
            Class<?> connection = Class.forName(
                    DRIVERS_CONNECTION, false, handle.createBlob().getClass().getClassLoader());
            Method session = connection.getMethod("getSession");
            Method serverSession = session.getReturnType().getMethod("getServerSession");
            return Optional.of(new Getters(
                    connection.getMethod("isInGlobalTx"),
                    session,
                    serverSession,
                    serverSession.getReturnType().getMethod("inTransactionOnServer")));
        } catch (ReflectiveOperationException | SQLException | RuntimeException hidden) {
            log(hidden);
            return Optional.empty();
        }
    }

    private static void log(Exception failure) {
        RedactedSqlError.log(System.Logger.Level.DEBUG, "The driver does not expose its XA state", failure);
    }
}
