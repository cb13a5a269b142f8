// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.tx;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;

import jakarta.transaction.RollbackException;
import jakarta.transaction.Status;
import jakarta.transaction.Synchronization;
import jakarta.transaction.SystemException;
import jakarta.transaction.Transaction;
import jakarta.transaction.TransactionManager;

import io.idempotent.internal.server.payara.PayaraApi;
import io.idempotent.internal.server.payara.PayaraScope;
import org.jspecify.annotations.Nullable;

/**
 * Payara stores three things with the current servlet or EJB instead of the thread: a transaction, the open connections,
 * and the permission to use {@code UserTransaction}. Its {@code @Transactional} gets each of them wrong:
 *
 * <ul>
 *   <li>It sets the transaction only for a servlet, and clears it before the commit. Without it, each SQL statement
 *       commits by itself.
 *   <li>It moves open connections into each new transaction, which then commits or rolls back the caller's writes.
 *   <li>It saves the permission in a field that all threads share.
 * </ul>
 *
 * <p>This class sets those three values correctly while a piece of work runs, and restores them afterwards.
 *
 * <p>Products: Payara 7.2026, GlassFish 8.0. Test: {@code ServerGuaranteeIT}.
 */
final class PayaraComponents implements CallingComponent.Server {
    private final PayaraApi api;
    private final TransactionManager manager;
    private final Map<Transaction, Completion> completions = new ConcurrentHashMap<>();

    PayaraComponents(PayaraApi api) {
        this.api = api;
        this.manager = (TransactionManager) api.manager;
    }

    @Override
    public boolean hasOpenConnection() {
        Object component = api.currentComponent();
        return component != null && !api.connections(component).isEmpty();
    }

    @Override
    public boolean isInTransaction() throws SystemException {
        return ofThread() != null;
    }

    @Override
    public <T extends @Nullable Object> T joined(Callable<T> work) throws Exception {
        leaveEndedTransaction();
        Object component = api.currentComponent();
        if (component == null) {
            return work.call();
        }
        Object permission = api.permission.get(component);
        try {
            return hasOrGetsTransaction(component) ? work.call() : apart(work);
        } finally {
            api.permission.set(component, permission);
        }
    }

    @Override
    public <T extends @Nullable Object> T apart(Callable<T> work) throws Exception {
        Object component = api.currentComponent();
        if (component == null) {
            return work.call();
        }
        Transaction present = ofThread();
        PayaraScope scope = new PayaraScope(api, component, present);
        try {
            return work.call();
        } finally {
            scope.close();
            // Payara's REQUIRES_NEW does not resume the caller's transaction if the new one fails to commit.
            if (ifOpen(present) != null && manager.getTransaction() == null) {
                manager.resume(present);
            }
        }
    }

    /**
     * Detaches the thread from a transaction that has already committed or rolled back, because such a transaction
     * cannot be resumed later. This state occurs in observers that run after the end of an XA transaction. A timed-out
     * transaction is never detached by mistake, because on Payara a timeout only marks the transaction for rollback.
     */
    private void leaveEndedTransaction() throws SystemException {
        int status = manager.getStatus();
        if (status == Status.STATUS_COMMITTED || status == Status.STATUS_ROLLEDBACK) {
            manager.suspend();
        }
    }

    /**
     * Tries to attach the thread's transaction to the current servlet or EJB, and returns whether that component now
     * has the same transaction as the thread. Returns false, for example, if Payara has already cleared the component's
     * transaction for a commit, or if no callback can be registered to detach the transaction at its end.
     */
    private boolean hasOrGetsTransaction(Object component) throws SystemException {
        Transaction own = ifOpen(api.transaction.get(component));
        Transaction present = ofThread();
        Completion completion = present == null ? null : getOrRegisterCompletion(present);
        api.transaction.set(component, own);
        if (Objects.equals(own, present)) {
            return true;
        }
        if (own != null || completion == null || api.isServlet(component)) {
            return false;
        }
        completion.undo.push(() -> api.transaction.set(component, null));
        api.enlistCurrentComponent();
        return true;
    }

    private @Nullable Completion getOrRegisterCompletion(Transaction transaction) throws SystemException {
        if (!completions.containsKey(transaction) && transaction.getStatus() == Status.STATUS_ACTIVE) {
            Completion completion = new Completion(transaction);
            try {
                transaction.registerSynchronization(completion);
            } catch (RollbackException | IllegalStateException timedOut) {
                return null;
            }
            completions.put(transaction, completion);
        }
        return completions.get(transaction);
    }

    private @Nullable Transaction ofThread() throws SystemException {
        return ifOpen(manager.getTransaction());
    }

    /**
     * Returns the candidate if it is a transaction that has not ended, and null otherwise. The check is needed because
     * Payara stores a resumed transaction with the current servlet or EJB, and may leave it there after the transaction
     * has ended.
     */
    private static @Nullable Transaction ifOpen(@Nullable Object candidate) throws SystemException {
        return candidate instanceof Transaction transaction
                        && (transaction.getStatus() == Status.STATUS_ACTIVE
                                || transaction.getStatus() == Status.STATUS_MARKED_ROLLBACK)
                ? transaction
                : null;
    }

    /**
     * Attaches the transaction to the current servlet or EJB just before the commit. Writes that JPA and observers make
     * during the commit then take part in the transaction. After the transaction has ended, this callback detaches it
     * from all servlets and EJBs that it was attached to.
     */
    private final class Completion implements Synchronization {
        private final Transaction transaction;
        private final Deque<Runnable> undo = new ArrayDeque<>();

        Completion(Transaction transaction) {
            this.transaction = transaction;
        }

        @Override
        public void beforeCompletion() {
            Object component = api.currentComponent();
            if (component != null && !transaction.equals(api.transaction.get(component))) {
                undo.push(new PayaraScope(api, component, transaction)::close);
            }
        }

        @Override
        public void afterCompletion(int status) {
            if (completions.remove(transaction) != null) {
                undo.forEach(Runnable::run);
            }
        }
    }
}
