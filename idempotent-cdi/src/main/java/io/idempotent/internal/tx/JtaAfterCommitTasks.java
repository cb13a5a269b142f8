// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.tx;

import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;

import jakarta.transaction.RollbackException;
import jakarta.transaction.Status;
import jakarta.transaction.Synchronization;
import jakarta.transaction.SystemException;
import jakarta.transaction.TransactionManager;
import jakarta.transaction.TransactionSynchronizationRegistry;

import io.idempotent.AfterCommitTasks;
import io.idempotent.internal.server.TransactionManagers;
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
    private volatile @Nullable Services services;

    /** These are looked up for the first task, so that they cannot affect an application that has no tasks. */
    private record Services(OwnTransactions boundaries, Optional<TransactionManager> manager) {}

    JtaAfterCommitTasks(TransactionSynchronizationRegistry registry, ServerLookup server) {
        this.registry = registry;
        this.server = server;
    }

    @Override
    public void run(Runnable task) {
        Objects.requireNonNull(task, "task");
        switch (registry.getTransactionStatus()) {
            case Status.STATUS_ACTIVE -> findQueue().tasks.add(task);
            case Status.STATUS_NO_TRANSACTION -> runApart(task);
            case Status.STATUS_COMMITTED -> runSuspended(task);
            case Status.STATUS_MARKED_ROLLBACK, Status.STATUS_ROLLING_BACK, Status.STATUS_ROLLEDBACK -> {
                // No task runs after a rollback.
            }
            default -> logUnknownOutcome();
        }
    }

    private static void logUnknownOutcome() {
        TaskFailures.log("a task did not run, because it is unknown whether its transaction committed.", null);
    }

    private TaskQueue findQueue() {
        if (registry.getResource(this) instanceof TaskQueue known) {
            return known;
        }
        TaskQueue queue = new TaskQueue();
        if (!registerWithManager(queue)) {
            registry.registerInterposedSynchronization(queue);
        }
        // The pools of Payara, GlassFish and Open Liberty take a connection back in an ordinary callback.
        // They register that callback when they hand the connection out, which can be as late as JPA's flush.
        new JtaTransaction(registry, registry.getTransactionKey()).lastBeforeCommit(queue::registerAgain);
        registry.putResource(this, queue);
        return queue;
    }

    /**
     * Registers the queue as an ordinary callback, if possible. That runs after the interposed ones, in which some pools
     * take their connection back, and the library notes the commit.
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

    /**
     * An observer of a {@code REQUIRES_NEW} method can have no transaction while its servlet still has the caller's. A
     * transaction of the task must not displace that one, or the caller's later writes would commit by themselves.
     */
    private static void runApart(Runnable task) {
        try {
            CallingComponent.apart(Executors.callable(() -> TaskFailures.runLogged(task)));
        } catch (Exception failure) {
            TaskFailures.log("a task may not have run, because it could not be separated from its caller.", failure);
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
            Optional<TransactionManager> manager = TransactionManagers.find(server, TransactionManager.class);
            known = new Services(new OwnTransactions(container), manager);
            services = known;
        }
        return known;
    }

    /** The tasks of one transaction share a callback, because some servers run callbacks in reverse order. */
    private final class TaskQueue implements Synchronization {
        private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();
        private final AtomicInteger registrations = new AtomicInteger(1);

        /**
         * Registers the queue again, behind the callbacks that have been added since the first task. One of them may
         * update JPA's shared cache, from which a task would otherwise read the old entities.
         */
        @Override
        public void beforeCompletion() {
            if (registrations.get() == 1) {
                registerAgain();
            }
        }

        /** The tasks run when the last registration is notified. */
        void registerAgain() {
            if (registerWithManager(this)) {
                registrations.incrementAndGet();
            }
        }

        @Override
        public void afterCompletion(int status) {
            if (registrations.decrementAndGet() > 0) {
                return;
            }
            if (status == Status.STATUS_COMMITTED) {
                tasks.forEach(JtaAfterCommitTasks.this::runSuspended);
            } else if (status != Status.STATUS_ROLLEDBACK) {
                logUnknownOutcome();
            }
        }
    }
}
