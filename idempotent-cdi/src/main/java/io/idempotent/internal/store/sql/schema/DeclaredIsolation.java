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

import io.idempotent.internal.protocol.store.Isolation;
import io.idempotent.internal.server.DeclaredDatasources.Declaration;
import io.idempotent.internal.store.sql.IsolationLevels;
import io.idempotent.internal.store.sql.RedactedSqlError;
import io.idempotent.internal.support.settings.ServerLookup;
import io.idempotent.internal.tx.ContainerTransactions;
import io.idempotent.internal.tx.OwnTransactions;

/**
 * Asks the datasources that the application declares for their isolation level, each until it has responded once. It
 * asks outside the caller's transaction, which could not take a second datasource without XA. Thread-safe.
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
        if (level != null) {
            return level;
        }
        try {
            Optional<DataSource> source = declaration.find(server, container);
            if (source.isEmpty()) {
                return Isolation.UNKNOWN;
            }
            level = IsolationLevels.of(readOutsideTransaction(source.get()), "datasource '" + declaration.name() + "'");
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
