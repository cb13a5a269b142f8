// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package store;

import java.util.function.Function;

import jakarta.transaction.RollbackException;
import jakarta.transaction.Status;
import jakarta.transaction.SystemException;
import jakarta.transaction.TransactionManager;
import jakarta.transaction.TransactionSynchronizationRegistry;

import com.mongodb.MongoException;
import com.mongodb.client.ClientSession;
import com.mongodb.client.MongoClient;
import org.jspecify.annotations.Nullable;

/**
 * Gives each JTA transaction one MongoDB transaction, which the application and the store share. It enlists the session
 * with the {@code TransactionManager} at its first use, and keeps it in the {@code TransactionSynchronizationRegistry}.
 *
 * <p>On Quarkus, inject both. On an application server, look up {@code java:comp/TransactionSynchronizationRegistry} and
 * the server's own JNDI name for the manager, which on Payara is {@code java:appserver/TransactionManager}.
 */
public final class MongoTransactions {
    private static final int WRITE_CONFLICT = 112;

    private final MongoClient client;
    private final TransactionManager manager;
    private final TransactionSynchronizationRegistry registry;

    public MongoTransactions(
            MongoClient client, TransactionManager manager, TransactionSynchronizationRegistry registry) {
        this.client = client;
        this.manager = manager;
        this.registry = registry;
    }

    /**
     * Runs commands with the session of the thread's transaction. Do not keep the session, or a cursor, for later.
     *
     * @throws IllegalStateException if the thread has no transaction that can commit, for example after a timeout
     */
    public <T extends @Nullable Object> T call(Function<ClientSession, T> commands) {
        if (registry.getTransactionStatus() != Status.STATUS_ACTIVE) {
            throw new IllegalStateException(
                    "The transaction has ended or must roll back, or @Transactional is missing");
        }
        SessionResource resource = (SessionResource) registry.getResource(this);
        if (resource == null) {
            resource = enlist();
            registry.putResource(this, resource);
        }
        return resource.call(commands);
    }

    private SessionResource enlist() {
        SessionResource resource = new SessionResource(client.startSession());
        try {
            if (!manager.getTransaction().enlistResource(resource)) {
                throw new SystemException("The transaction manager has rejected the session");
            }
            return resource;
        } catch (RollbackException | SystemException | RuntimeException failure) {
            resource.close();
            throw new IllegalStateException("MongoDB could not join the transaction", failure);
        }
    }

    boolean isInTransaction() {
        return registry.getTransactionStatus() != Status.STATUS_NO_TRANSACTION;
    }

    /** Returns whether the thread's transaction has neither read nor written anything. */
    boolean isUnused() {
        return !(registry.getResource(this) instanceof SessionResource resource) || resource.isUnused();
    }

    /** Discards the snapshot and the writes of the thread's transaction, without ending its JTA transaction. */
    void restart() {
        ((SessionResource) registry.getResource(this)).restart();
    }

    /**
     * Looks for a write conflict among the causes. The driver's label TransientTransactionError would not do: a method
     * that catches a duplicate-key error gets that label at its next command, in every try.
     */
    static boolean isWriteConflict(Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof MongoException error && error.getCode() == WRITE_CONFLICT) {
                return true;
            }
        }
        return false;
    }
}
