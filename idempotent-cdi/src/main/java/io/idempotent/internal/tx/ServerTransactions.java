// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.tx;

import java.lang.annotation.Annotation;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

import jakarta.transaction.TransactionManager;
import jakarta.transaction.TransactionScoped;
import jakarta.transaction.TransactionSynchronizationRegistry;

import io.idempotent.AfterCommitTasks;
import io.idempotent.internal.protocol.Transaction;
import io.idempotent.internal.server.quarkus.Quarkus;
import io.idempotent.internal.support.settings.ServerLookup;

/** Looks up the server's {@link TransactionSynchronizationRegistry}, and the calling thread's transaction in it. */
public final class ServerTransactions {
    private static final String REGISTRY = "java:comp/TransactionSynchronizationRegistry";

    private ServerTransactions() {}

    /**
     * Returns access to the current transaction, for operations that store nothing in the database. It also works on a
     * server without Jakarta Transactions, where it never finds a transaction.
     *
     * @param server looks up the transaction registry
     * @return a supplier of the calling thread's transaction, which supplies empty if the thread has none
     */
    public static Supplier<Optional<Transaction>> of(ServerLookup server) {
        try {
            return registry(server).map(JtaTransaction::in).orElse(Optional::empty);
        } catch (NoClassDefFoundError noTransactions) {
            return Optional::empty;
        }
    }

    /**
     * Returns a test of whether the calling thread is still associated with a transaction that has committed. That is
     * the case in an observer that runs after the commit.
     */
    public static BooleanSupplier afterCommit(ServerLookup server) {
        try {
            return registry(server).map(JtaTransaction::afterCommit).orElse(() -> false);
        } catch (NoClassDefFoundError noTransactions) {
            return () -> false;
        }
    }

    /** Returns the implementation of {@link AfterCommitTasks}. Without Jakarta Transactions, it runs each task at once. */
    public static AfterCommitTasks afterCommitTasks(ServerLookup server) {
        if (!exist(server)) {
            return TaskFailures::runLogged;
        }
        return new JtaAfterCommitTasks(registry(server).orElseThrow(), server);
    }

    /** Returns the scope {@code @TransactionScoped}. Call this method only if the server has Jakarta Transactions. */
    public static Class<? extends Annotation> loadScope() {
        return TransactionScoped.class;
    }

    /** Returns whether the server has Jakarta Transactions. A servlet container may lack even the API classes. */
    public static boolean exist(ServerLookup server) {
        return ServerLookup.hasClass("jakarta.transaction.Transactional")
                && registry(server).isPresent();
    }

    /**
     * Looks up the transaction registry as a CDI bean, and then in JNDI. Both are needed: some servers have no JNDI,
     * and most have no such bean.
     */
    public static Optional<TransactionSynchronizationRegistry> registry(ServerLookup server) {
        Optional<TransactionSynchronizationRegistry> found = server.bean(TransactionSynchronizationRegistry.class)
                .or(() -> server.jndi(TransactionSynchronizationRegistry.class, REGISTRY));
        if (found.isEmpty() || !Quarkus.maySkipCompletionCallbacks()) {
            return found;
        }
        Optional<TransactionManager> manager = server.bean(TransactionManager.class);
        return manager.isEmpty() ? found : Optional.of(new NotifyingRegistry(found.get(), manager.get()));
    }
}
