// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.tx;

import java.util.concurrent.Callable;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import jakarta.transaction.Transactional.TxType;

import org.jspecify.annotations.Nullable;

/**
 * The container's own transactions, for what no annotated method of the application holds: the task of a programmatic
 * operation, which rolls back as a method's does, and the steps of the store. Call it through {@link OwnTransactions}.
 */
@ApplicationScoped
public class ContainerTransactions {

    /**
     * Runs a step of the store in a transaction of its own, whatever transaction the calling thread is in. Rolls back after
     * checked exceptions, too: every database error is one.
     *
     * @param work what to do; all of its database work takes part
     * @param <T> the type of the result
     * @return what the work returned, after the commit
     * @throws Exception what the work threw, after the rollback; or that the commit failed, in which case it is not known
     *     whether the work is in force
     */
    @Transactional(value = TxType.REQUIRES_NEW, rollbackOn = Exception.class)
    public <T> T call(Callable<T> work) throws Exception {
        return work.call();
    }

    /**
     * Runs work while the caller's transaction is suspended. Payara's REQUIRES_NEW does not resume that transaction when its own commit
     * fails, and the caller would go on without one.
     *
     * @param work begins a transaction of its own
     * @param <T> the type of the result
     * @return what the work returned
     * @throws Exception what the work threw
     */
    @Transactional(TxType.NOT_SUPPORTED)
    public <T extends @Nullable Object> T suspending(Callable<T> work) throws Exception {
        return work.call();
    }

    /**
     * Runs a task in the caller's transaction, or else in a new one.
     *
     * @param task what to run
     * @return its result
     * @throws Exception what it threw, or why its transaction did not commit
     */
    @Transactional(TxType.REQUIRED)
    public @Nullable Object required(Callable<@Nullable Object> task) throws Exception {
        return task.call();
    }

    /**
     * Runs a task in a new transaction.
     *
     * @param task what to run
     * @return its result
     * @throws Exception what it threw, or why its transaction did not commit
     */
    @Transactional(TxType.REQUIRES_NEW)
    public @Nullable Object requiresNew(Callable<@Nullable Object> task) throws Exception {
        return task.call();
    }
}
