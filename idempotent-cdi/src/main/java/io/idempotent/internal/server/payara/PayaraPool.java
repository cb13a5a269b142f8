// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.server.payara;

import java.lang.reflect.Method;
import java.sql.Connection;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import javax.sql.DataSource;

import org.jspecify.annotations.Nullable;

/**
 * Identifies a non-XA connection pool of Payara or GlassFish, and takes a transaction's connection directly from the
 * transaction. No standard API does that.
 *
 * <p>This avoids a deadlock. Before the commit, the library must write its record on the transaction's connection,
 * which JPA may still hold open. The pool hands out a connection that is already open only if it also has an idle one,
 * and blocks otherwise. So if running transactions held all of the pool's connections, each of them would block when
 * the library asks the pool.
 *
 * <p>Products: Payara 7.2026, GlassFish 8.0. Tests: {@code callWithJpa_needsNoSecondConnection} and
 * {@code callFromAnObserverOfTheCommit_rollsBackWithIt} in {@code EjbTransactionsIT}. Startup warns if the server's classes
 * have changed.
 *
 * @param identity the object by which the server identifies the pool
 */
public record PayaraPool(Object identity) {
    private static final Map<Getter, Method> METHODS = new ConcurrentHashMap<>();

    private record Getter(Class<?> owner, String name) {}

    public static boolean isBehind(DataSource source) {
        return source.getClass().getName().startsWith("com.sun.gjc.");
    }

    /**
     * Returns the pool of the transaction's single non-XA connection, or empty if the transaction has no such
     * connection.
     *
     * @param transaction the key from {@code TransactionSynchronizationRegistry}, which on these servers is the
     *     transaction itself
     * @throws IllegalStateException if the server's classes lack the expected methods
     */
    public static Optional<PayaraPool> of(Object transaction) {
        return resource(transaction).flatMap(PayaraPool::ofResource);
    }

    private static Optional<PayaraPool> ofResource(Object resource) {
        return Optional.ofNullable(read(resource, "getResourceSpec"))
                .map(specification -> read(specification, "getPoolInfo"))
                .map(PayaraPool::new);
    }

    /**
     * Returns the connection that the transaction holds from this pool, if any. The caller must not close the
     * connection, because the transaction owns it.
     */
    public Optional<Connection> connectionOf(Object transaction) {
        return resource(transaction)
                .filter(resource -> ofResource(resource).equals(Optional.of(this)))
                .map(resource -> read(resource, "getResource"))
                .map(managed -> (Connection) read(managed, "getActualConnection"));
    }

    private static Optional<Object> resource(Object transaction) {
        return Optional.ofNullable(read(transaction, "getNonXAResource"));
    }

    /**
     * Finds a getter that the class declares or inherits. One of the server's getters is not public, and others are
     * inherited if the pool associates connections with threads.
     */
    private static Method find(Getter getter) throws NoSuchMethodException {
        try {
            Method method = getter.owner().getDeclaredMethod(getter.name());
            method.setAccessible(true);
            return method;
        } catch (NoSuchMethodException inherited) {
            return getter.owner().getMethod(getter.name());
        }
    }

    private static @Nullable Object read(Object owner, String name) {
        Getter getter = new Getter(owner.getClass(), name);
        try {
            Method method = METHODS.get(getter);
            if (method == null) {
                method = find(getter);
                METHODS.put(getter, method);
            }
            return method.invoke(owner);
        } catch (ReflectiveOperationException other) {
            throw new IllegalStateException(owner.getClass().getName() + "." + name + "() cannot be called", other);
        }
    }
}
