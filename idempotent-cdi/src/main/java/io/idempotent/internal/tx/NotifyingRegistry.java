// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.tx;

import java.util.concurrent.atomic.AtomicBoolean;

import jakarta.transaction.RollbackException;
import jakarta.transaction.Synchronization;
import jakarta.transaction.SystemException;
import jakarta.transaction.TransactionManager;
import jakarta.transaction.TransactionSynchronizationRegistry;

import org.jspecify.annotations.Nullable;

/**
 * A transaction registry whose callbacks learn of the end of their transaction even if another callback throws. Some
 * runtimes call all interposed callbacks in one loop, which the first exception ends. The library would then go on
 * renewing the lease of a call that is over.
 *
 * <p>So each callback is also registered with the transaction itself. The transaction manager calls those callbacks one
 * by one, after the interposed ones.
 */
record NotifyingRegistry(TransactionSynchronizationRegistry registry, TransactionManager manager)
        implements TransactionSynchronizationRegistry {

    @Override
    public void registerInterposedSynchronization(Synchronization callback) {
        AtomicBoolean isNotified = new AtomicBoolean();
        registry.registerInterposedSynchronization(new Relay(callback::beforeCompletion, callback, isNotified));
        try {
            manager.getTransaction().registerSynchronization(new Relay(() -> {}, callback, isNotified));
        } catch (RollbackException | SystemException | IllegalStateException ending) {
            // A transaction that has begun to end accepts only interposed callbacks.
            System.getLogger("io.idempotent").log(System.Logger.Level.DEBUG, "A transaction was joined during its end");
        }
    }

    /** Passes the end of the transaction on, unless the callback's other relay has done so. */
    private record Relay(Runnable beforeCommit, Synchronization callback, AtomicBoolean isNotified)
            implements Synchronization {
        @Override
        public void beforeCompletion() {
            beforeCommit.run();
        }

        @Override
        public void afterCompletion(int status) {
            if (isNotified.compareAndSet(false, true)) {
                callback.afterCompletion(status);
            }
        }
    }

    @Override
    public @Nullable Object getTransactionKey() {
        return registry.getTransactionKey();
    }

    @Override
    public void putResource(Object key, Object value) {
        registry.putResource(key, value);
    }

    @Override
    public @Nullable Object getResource(Object key) {
        return registry.getResource(key);
    }

    @Override
    public int getTransactionStatus() {
        return registry.getTransactionStatus();
    }

    @Override
    public void setRollbackOnly() {
        registry.setRollbackOnly();
    }

    @Override
    public boolean getRollbackOnly() {
        return registry.getRollbackOnly();
    }
}
