// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store.sql.schema;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import javax.sql.DataSource;

import jakarta.enterprise.inject.spi.BeanContainer;

import io.idempotent.internal.protocol.Transaction;
import io.idempotent.internal.protocol.store.Isolation;
import io.idempotent.internal.server.DeclaredDatasources.Declaration;
import io.idempotent.internal.server.payara.PayaraPool;
import io.idempotent.internal.store.sql.IsolationLevels;
import io.idempotent.internal.store.sql.RedactedSqlError;
import io.idempotent.internal.support.settings.ServerLookup;
import io.idempotent.internal.tx.CallingComponent;
import io.idempotent.internal.tx.ContainerTransactions;
import io.idempotent.internal.tx.OwnTransactions;
import io.idempotent.internal.tx.ServerTransactions;

/**
 * Asks the datasources that the application declares for their isolation level, and remembers their latest replies.
 * Thread-safe.
 */
public final class DeclaredIsolation {
    private final List<Declaration> declarations;
    private final ServerLookup server;
    private final BeanContainer container;
    private final Map<Declaration, Isolation> known = new ConcurrentHashMap<>();

    public DeclaredIsolation(List<Declaration> declarations, ServerLookup server, BeanContainer container) {
        this.declarations = declarations;
        this.server = server;
        this.container = container;
    }

    /**
     * Returns the least favourable level, because the library cannot see which datasource a caller uses. A datasource
     * that cannot be found counts only if no other one can.
     */
    public Isolation read() {
        List<Isolation> levels = declarations.stream().map(this::read).toList();
        return Stream.of(Isolation.Higher.class, Isolation.Unreachable.class, Isolation.ReadCommitted.class)
                .flatMap(kind -> levels.stream().filter(kind::isInstance))
                .findFirst()
                .orElse(Isolation.UNKNOWN);
    }

    private Isolation read(Declaration declaration) {
        Isolation level = known.get(declaration);
        return level != null ? level : askPool(declaration);
    }

    /** Returns whether a transaction may use any of several pools. Without XA, it could not take a second one. */
    public boolean hasSeveral() {
        return declarations.size() > 1;
    }

    /** Asks each datasource again, on a connection outside the transaction. One that fails keeps its latest level. */
    public void refresh() {
        declarations.forEach(this::askPool);
    }

    /**
     * Asks the connection that the calling thread's transaction has of the only datasource, or now gets. The level is
     * unknown if the transaction gets none, in which case it has no snapshot there either.
     */
    public Isolation readInTransaction() {
        try {
            for (Declaration only : declarations) {
                Optional<DataSource> source = only.find(server, container);
                if (source.isPresent()) {
                    return describe(only, readInTransaction(source.get()));
                }
            }
        } catch (Exception failure) {
            RedactedSqlError.log(System.Logger.Level.DEBUG, "A transaction has not shown its isolation level", failure);
        }
        return Isolation.UNKNOWN;
    }

    private int readInTransaction(DataSource source) throws Exception {
        Optional<Connection> enlisted = PayaraPool.isBehind(source) ? findOnPayara() : Optional.empty();
        return enlisted.isPresent()
                ? enlisted.get().getTransactionIsolation()
                : CallingComponent.joined(() -> readLevel(source));
    }

    private Optional<Connection> findOnPayara() {
        return ServerTransactions.of(server)
                .get()
                .map(Transaction::key)
                .flatMap(key -> PayaraPool.of(key).flatMap(pool -> pool.connectionOf(key)));
    }

    private static Isolation describe(Declaration declaration, int level) {
        return IsolationLevels.of(level, "datasource '" + declaration.name() + "'");
    }

    private Isolation askPool(Declaration declaration) {
        try {
            Optional<DataSource> source = declaration.find(server, container);
            if (source.isEmpty()) {
                return Isolation.UNKNOWN;
            }
            Isolation level = describe(declaration, readOutsideTransaction(source.get()));
            known.put(declaration, level);
            return level;
        } catch (Exception failure) {
            RedactedSqlError.log(System.Logger.Level.DEBUG, "A datasource has not shown its isolation level", failure);
            // Any other exception comes from a bean that does not exist here, such as an inactive one on Quarkus.
            return RedactedSqlError.databaseErrors(failure).isEmpty()
                    ? Isolation.UNKNOWN
                    : new Isolation.Unreachable(RedactedSqlError.redact(failure));
        }
    }

    private int readOutsideTransaction(DataSource source) throws Exception {
        OwnTransactions transactions =
                new OwnTransactions(server.bean(ContainerTransactions.class).orElseThrow());
        return transactions.suspending(() -> readLevel(source));
    }

    private static int readLevel(DataSource source) throws SQLException {
        try (Connection connection = source.getConnection()) {
            return connection.getTransactionIsolation();
        }
    }
}
