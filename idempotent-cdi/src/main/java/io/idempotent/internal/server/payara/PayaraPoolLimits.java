// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.server.payara;

import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

import io.idempotent.internal.server.Product;

/**
 * The limits of a connection pool of Payara or GlassFish, with or without XA. No standard API shows them.
 *
 * <p>Products: Payara 7.2026, GlassFish 8.0. Test: {@code FullPoolIT}.
 *
 * @param size how many connections the pool opens at most
 * @param maxWait how long the pool lets a thread wait for a connection. It is empty if there is no limit
 */
public record PayaraPoolLimits(int size, Optional<Duration> maxWait) {
    private static final String RUNTIME = "com.sun.enterprise.connectors.ConnectorRuntime";
    private static final Product PAYARA = new Product(
            "Payara", "as many concurrent calls as the pool has connections can wait for each other until its timeout");

    /** Reads the limits of one pool. An operator can change them while the application runs. */
    public record Reader(Object manager, Object pool) {
        public Optional<PayaraPoolLimits> read() {
            try {
                Object running = Product.findMethod(manager.getClass(), "getPool", pool.getClass())
                        .invoke(manager, pool);
                return running == null ? Optional.empty() : Optional.of(of(running));
            } catch (ReflectiveOperationException | RuntimeException otherVersion) {
                PAYARA.warnOfMissing("readable limits of a pool");
                return Optional.empty();
            }
        }
    }

    private static PayaraPoolLimits of(Object running) throws ReflectiveOperationException {
        Duration maxWait = Duration.ofMillis((Integer) Product.read(running, "maxWaitTime"));
        return new PayaraPoolLimits(
                (Integer) Product.call(running, "getMaxPoolSize"),
                Optional.of(maxWait).filter(Duration::isPositive));
    }

    /** Returns the objects by which the server identifies the pools of which one of its transactions has a connection. */
    public static List<?> poolsOf(Object transaction) {
        try {
            return List.copyOf((Collection<?>) Product.call(transaction, "getAllParticipatingPools"));
        } catch (ReflectiveOperationException | RuntimeException otherVersion) {
            PAYARA.warnOfMissing("list of a transaction's pools");
            return List.of();
        }
    }

    /** Returns the reader for one of the {@linkplain #poolsOf pools of the transaction}. */
    public static Optional<Reader> findReader(Object transaction, Object pool) {
        try {
            Collection<?> handles =
                    (Collection<?>) Product.findMethod(transaction.getClass(), "getResources", Object.class)
                            .invoke(transaction, pool);
            // The server's modules have their own class loaders, and only a connection's loader finds the runtime.
            ClassLoader connectors = handles.iterator().next().getClass().getClassLoader();
            Object runtime =
                    connectors.loadClass(RUNTIME).getMethod("getRuntime").invoke(null);
            return Optional.of(new Reader(Product.call(runtime, "getPoolManager"), pool));
        } catch (ReflectiveOperationException | RuntimeException otherVersion) {
            PAYARA.warnOfMissing("usable " + RUNTIME);
            return Optional.empty();
        }
    }
}
