// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store.sql;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import javax.sql.DataSource;

import jakarta.transaction.TransactionSynchronizationRegistry;

import io.idempotent.internal.server.payara.PayaraCallbacks;
import io.idempotent.internal.server.payara.PayaraPoolLimits;
import io.idempotent.internal.tx.JtaTransaction;

/**
 * Opens the connections of callers' transactions, and on Payara and GlassFish leaves a part of the pool free. Thread-safe.
 *
 * <p>A claim or a rollback marker takes the transaction's connection before the method has used it. On these servers,
 * EclipseLink reads through another connection of the same pool until its first write. If such calls held the whole pool,
 * each would wait for the others. Making EclipseLink read through the transaction's connection would avoid that, too, but
 * the method would then see a snapshot where it has seen the latest rows.
 */
final class SpareConnections {
    /** Several datasources and tenants can have the same pool. */
    private static final Map<Object, PoolShare> SHARES = new ConcurrentHashMap<>();

    private final DataSource source;
    private final TransactionSynchronizationRegistry registry;

    /** The checks at startup open the first connection, which shows the pool even if a bean hides it. */
    private volatile Optional<PayaraPoolLimits.Reader> known = Optional.empty();

    SpareConnections(DataSource source, TransactionSynchronizationRegistry registry) {
        this.source = source;
        this.registry = registry;
    }

    Connection open() throws SQLException {
        Object transaction = registry.getTransactionKey();
        if (transaction == null || !PayaraCallbacks.isOfPayara(transaction)) {
            return source.getConnection();
        }
        List<?> pools = PayaraPoolLimits.poolsOf(transaction);
        Optional<PayaraPoolLimits.Reader> reader = known;
        if (reader.isEmpty()) {
            return pools.isEmpty() ? openAndFindPool(transaction) : source.getConnection();
        }
        Object pool = reader.get().pool();
        Optional<PayaraPoolLimits> limits =
                pools.contains(pool) ? Optional.empty() : reader.get().read();
        return limits.isPresent() ? openWithin(limits.get(), pool, transaction) : source.getConnection();
    }

    private Connection openAndFindPool(Object transaction) throws SQLException {
        Connection connection = source.getConnection();
        known = PayaraPoolLimits.poolsOf(transaction).stream()
                .findFirst()
                .flatMap(pool -> PayaraPoolLimits.findReader(transaction, pool));
        return connection;
    }

    private Connection openWithin(PayaraPoolLimits limits, Object pool, Object transaction) throws SQLException {
        PoolShare share = SHARES.computeIfAbsent(pool, _ -> new PoolShare());
        share.enter(transaction, limits);
        try {
            return source.getConnection();
        } finally {
            // The pool may have failed, or a routing datasource may have chosen another one.
            if (PayaraPoolLimits.poolsOf(transaction).contains(pool)) {
                new JtaTransaction(registry, transaction).onEnd(_ -> share.leave(transaction));
            } else {
                share.leave(transaction);
            }
        }
    }
}
