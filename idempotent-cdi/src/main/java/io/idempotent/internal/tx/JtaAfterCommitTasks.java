// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.tx;

import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.function.Supplier;

import jakarta.transaction.RollbackException;
import jakarta.transaction.Status;
import jakarta.transaction.Synchronization;
import jakarta.transaction.SystemException;
import jakarta.transaction.TransactionManager;
import jakarta.transaction.TransactionSynchronizationRegistry;

import io.idempotent.AfterCommitTasks;
import io.idempotent.internal.protocol.state.Transaction;
import io.idempotent.internal.support.settings.ServerLookup;
import org.jspecify.annotations.Nullable;

/**
 * Queues tasks in the calling thread's transaction, and runs them in its completion callback. Thread-safe.
 *
 * <p>An {@code AFTER_SUCCESS} observer would be shorter. But CDI notifies it before the commit if the container is not
 * integrated with the transaction manager, and it promises no order.
 */
final class JtaAfterCommitTasks implements AfterCommitTasks {
    private final TransactionSynchronizationRegistry registry;
    private final ServerLookup server;
    private final Supplier<Optional<Transaction>> transactions;
    private volatile @Nullable Services services;

    /** These are looked up for the first task, so that they cannot affect an application that has no tasks. */
    private record Services(OwnTransactions boundaries, Optional<TransactionManager> manager) {}

    JtaAfterCommitTasks(TransactionSynchronizationRegistry registry, ServerLookup server) {
        this.registry = registry;
        this.server = server;
        this.transactions = JtaTransaction.in(registry);
    }

    @Override
    public void run(Runnable task) {
        Objects.requireNonNull(task, "task");
        Optional<Transaction> transaction = transactions.get();
        if (registry.getTransactionStatus() == Status.STATUS_NO_TRANSACTION) {
            TaskFailures.runLogged(task);
        } else if (transaction.isEmpty()) {
            runSuspended(task);
        } else if (transaction.get().isActive()) {
            findQueue(transaction.get()).tasks.add(task);
        }
        // Any other transaction can only roll back.
    }

    private TaskQueue findQueue(Transaction transaction) {
        if (transaction.get(this).orElse(null) instanceof TaskQueue known) {
            return known;
        }
        TaskQueue queue = new TaskQueue();
        transaction.put(this, queue);
        if (!registerWithManager(queue)) {
            // Registering during the commit puts the queue behind the callbacks that the method has yet to cause.
            transaction.beforeCommit(() -> registry.registerInterposedSynchronization(queue));
        }
        return queue;
    }

    /**
     * Registers the queue as an ordinary callback, if possible. That runs after the interposed ones, in which the pool
     * takes its connection back, JPA updates its cache, and the library notes the commit.
     */
    private boolean registerWithManager(TaskQueue queue) {
        Optional<TransactionManager> manager = lookUpServices().manager();
        if (manager.isEmpty()) {
            return false;
        }
        try {
            manager.get().getTransaction().registerSynchronization(queue);
            return true;
        } catch (RollbackException | SystemException | IllegalStateException ending) {
            // A transaction that has begun to end, as in a JPA callback, accepts only interposed callbacks.
            return false;
        }
    }

    /** Suspends the committed transaction, because a method or a managed executor would join it and lose its writes. */
    private void runSuspended(Runnable task) {
        try {
            lookUpServices().boundaries().suspending(Executors.callable(() -> TaskFailures.runLogged(task)));
        } catch (Exception failure) {
            TaskFailures.log("a task may not have run, because the ended transaction could not be left.", failure);
        }
    }

    private Services lookUpServices() {
        Services known = services;
        if (known == null) {
            ContainerTransactions container =
                    server.bean(ContainerTransactions.class).orElseThrow();
            Optional<TransactionManager> manager = server.bean(TransactionManager.class)
                    .or(() -> server.jndi(TransactionManager.class, "java:appserver/TransactionManager"));
            known = new Services(new OwnTransactions(container), manager);
            services = known;
        }
        return known;
    }

    /** The tasks of one transaction share a callback, because some servers run callbacks in reverse order. */
    private final class TaskQueue implements Synchronization {
        private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();

        @Override
        public void beforeCompletion() {
            // The commit can still fail.
        }

        @Override
        public void afterCompletion(int status) {
            if (status == Status.STATUS_COMMITTED) {
                tasks.forEach(JtaAfterCommitTasks.this::runSuspended);
            } else if (status != Status.STATUS_ROLLEDBACK) {
                TaskFailures.log("tasks did not run, because it is unknown whether their transaction committed.", null);
            }
        }
    }
}
