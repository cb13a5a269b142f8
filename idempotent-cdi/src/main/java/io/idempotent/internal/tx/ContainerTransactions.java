// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.tx;

import java.util.concurrent.Callable;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import jakarta.transaction.Transactional.TxType;

import org.jspecify.annotations.Nullable;

/**
 * Provides {@code @Transactional} methods for work that has no transactional method of the application around it. Such
 * work is the store's own SQL statements, and the task of an operation that is built in code instead of annotated. The
 * task rolls back by the same rules as an annotated method. Call this bean through {@link OwnTransactions}.
 */
@ApplicationScoped
public class ContainerTransactions {

    /**
     * Runs the store's statements in a new transaction, regardless of the calling thread's transaction. Checked
     * exceptions also cause a rollback, because every database error is a checked exception.
     *
     * @param work the work to run; all its database access takes part in the new transaction
     * @param <T> the type of the result
     * @return the work's result, after the commit
     * @throws Exception the work's exception, after the rollback; or the failure of the commit, in which case it is
     *     unknown whether the work was committed
     */
    @Transactional(value = TxType.REQUIRES_NEW, rollbackOn = Exception.class)
    public <T> T call(Callable<T> work) throws Exception {
        return work.call();
    }

    /**
     * Runs work while the caller's transaction is suspended. This is needed around {@code REQUIRES_NEW} on Payara,
     * which does not resume the caller's transaction if the new one fails to commit. The caller would then continue
     * without a transaction.
     *
     * @param work the work to run, which may begin its own transaction
     * @param <T> the type of the result
     * @return the work's result
     * @throws Exception the work's exception
     */
    @Transactional(TxType.NOT_SUPPORTED)
    public <T extends @Nullable Object> T suspending(Callable<T> work) throws Exception {
        return work.call();
    }

    /**
     * Runs a task in the caller's transaction, or in a new transaction if the caller has none.
     *
     * @param task the task to run
     * @return the task's result
     * @throws Exception the task's exception, or the failure of the commit
     */
    @Transactional(TxType.REQUIRED)
    public @Nullable Object required(Callable<@Nullable Object> task) throws Exception {
        return task.call();
    }

    /**
     * Runs a task in a new transaction.
     *
     * @param task the task to run
     * @return the task's result
     * @throws Exception the task's exception, or the failure of the commit
     */
    @Transactional(TxType.REQUIRES_NEW)
    public @Nullable Object requiresNew(Callable<@Nullable Object> task) throws Exception {
        return task.call();
    }
}
