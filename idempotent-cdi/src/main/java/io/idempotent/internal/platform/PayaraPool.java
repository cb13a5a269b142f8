// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.platform;

import java.lang.reflect.Method;
import java.sql.Connection;
import java.util.Optional;
import javax.sql.DataSource;

import org.jspecify.annotations.Nullable;

/**
 * A pool of Payara or GlassFish without XA. While JPA has the connection of a transaction open, the pool returns that same connection
 * only when it has another one idle. Transactions that fill the pool would all wait at their commit points. So the library takes
 * the connection from the transaction. No standard API does that.
 *
 * <p>Products: Payara 6.2025 and 7.2026, GlassFish 7.0. Tests: {@code callWithJpa_needsNoSecondConnection} and
 * {@code callFromAnObserverOfTheCommit_rollsBackWithIt} in {@code EnterpriseIT}. Startup warns if the server's classes have changed.
 *
 * @param identity what the server knows the pool by
 */
public record PayaraPool(Object identity) {

    public static boolean isBehind(DataSource source) {
        return source.getClass().getName().startsWith("com.sun.gjc.");
    }

    /**
     * The pool from which a transaction has its one connection without XA.
     *
     * @param transaction its key in the registry, which is the transaction itself
     * @throws IllegalStateException if the server's classes are not the known ones
     */
    public static Optional<PayaraPool> of(Object transaction) {
        return resource(transaction).flatMap(PayaraPool::ofResource);
    }

    private static Optional<PayaraPool> ofResource(Object resource) {
        return Optional.ofNullable(read(resource, "getResourceSpec"))
                .map(specification -> read(specification, "getPoolInfo"))
                .map(PayaraPool::new);
    }

    /** The connection that a transaction has from this pool. It is the transaction's to close. */
    public Optional<Connection> connectionOf(Object transaction) {
        return resource(transaction)
                .filter(resource -> ofResource(resource).equals(Optional.of(this)))
                .map(resource -> read(resource, "getResource"))
                .map(managed -> (Connection) read(managed, "getActualConnection"));
    }

    private static Optional<Object> resource(Object transaction) {
        return Optional.ofNullable(read(transaction, "getNonXAResource"));
    }

    /** One is not public. Others are inherited in pools that keep connections with threads. */
    private static Method method(Class<?> type, String getter) throws NoSuchMethodException {
        try {
            Method method = type.getDeclaredMethod(getter);
            method.setAccessible(true);
            return method;
        } catch (NoSuchMethodException inherited) {
            return type.getMethod(getter);
        }
    }

    private static @Nullable Object read(Object owner, String getter) {
        try {
            return method(owner.getClass(), getter).invoke(owner);
        } catch (ReflectiveOperationException other) {
            throw new IllegalStateException(owner.getClass().getName() + "." + getter + "() cannot be called", other);
        }
    }
}
