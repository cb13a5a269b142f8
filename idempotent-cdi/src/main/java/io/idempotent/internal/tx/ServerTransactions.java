// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.tx;

import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

import jakarta.transaction.TransactionSynchronizationRegistry;

import io.idempotent.internal.settings.ServerLookup;
import io.idempotent.internal.state.Transaction;

/** Finds the server's transactions. */
public final class ServerTransactions {
    private static final String REGISTRY = "java:comp/TransactionSynchronizationRegistry";

    private ServerTransactions() {}

    /**
     * The server's transactions, for operations that store nothing in the database: a server without Jakarta Transactions
     * has none.
     *
     * @param server where to look
     * @return supplies the transaction of the calling thread, if it is in one
     */
    public static Supplier<Optional<Transaction>> of(ServerLookup server) {
        try {
            return registry(server).map(JtaTransaction::in).orElse(Optional::empty);
        } catch (NoClassDefFoundError noTransactions) {
            return Optional::empty;
        }
    }

    /** Returns a test of whether the calling thread is still in a transaction that has committed, as its observers are. */
    public static BooleanSupplier afterCommit(ServerLookup server) {
        try {
            return registry(server).map(JtaTransaction::afterCommit).orElse(() -> false);
        } catch (NoClassDefFoundError noTransactions) {
            return () -> false;
        }
    }

    /** Whether the server has Jakarta Transactions. A servlet container may lack even the API. */
    public static boolean exist(ServerLookup server) {
        return ServerLookup.hasClass("jakarta.transaction.Transactional")
                && registry(server).isPresent();
    }

    /** CDI first: some servers have no JNDI; then JNDI: most have no such bean. */
    public static Optional<TransactionSynchronizationRegistry> registry(ServerLookup server) {
        return server.bean(TransactionSynchronizationRegistry.class)
                .or(() -> server.jndi(TransactionSynchronizationRegistry.class, REGISTRY));
    }
}
