// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent;

import java.util.concurrent.Callable;

import org.jspecify.annotations.Nullable;

/**
 * A call of an {@link IdempotentOperation}: its key, its payload, and then the code to run. Immutable.
 *
 * @param <T> the type of the result
 */
public interface KeyedCall<T> {

    /**
     * Sets the payload: what must not change between retries with one key.
     *
     * @param values values of any shape that {@link Idempotent#payload()} takes, in their order; none compares nothing
     * @return the same call with this payload
     */
    KeyedCall<T> payload(@Nullable Object... values);

    /**
     * Runs the code once for the key, or replays the first result, as a call of an {@link Idempotent} method does.
     *
     * @param work what to run; within its transaction by the rules of {@code @Transactional}: an unchecked
     *     exception rolls back, and so does an I/O, SQL, messaging, timeout or interruption failure in a transaction of
     *     its own, or any exception there with {@code idempotent.defaults=1.1}. Other checked exceptions commit, unless
     *     {@link OperationBuilder#rollbackOn} lists them
     * @return the result of this or of the first call
     * @throws Exception what the code threw, or an {@link IdempotencyException} with the reason why it did not run or
     *     was not recorded
     */
    @Nullable
    T call(Callable<? extends @Nullable T> work) throws Exception;

    /**
     * As {@link #call} for an operation without a result; a duplicate of a successful call returns normally.
     *
     * @param work what to run
     * @throws IllegalStateException if the operation was defined with a result, which its duplicates would miss
     * @throws Exception as {@link #call}
     */
    void run(Action work) throws Exception;

    /**
     * As {@link #call}, and reports whether this call ran, was replayed, or was skipped under {@link WhenInProgress#SKIP}. Calls
     * within the code do not change that. A call that ran is still undone by {@link IdempotencyContext#markNotDone()}, or by the
     * rollback of a transaction that it has joined.
     *
     * @param work what to run
     * @return the status and the result
     * @throws Exception as {@link #call}, also for rejected calls and replayed exceptions
     */
    default CallResult<@Nullable T> callWithStatus(Callable<? extends @Nullable T> work) throws Exception {
        throw new UnsupportedOperationException(getClass().getName() + " does not implement callWithStatus()");
    }

    /**
     * As {@link #callWithStatus} for an operation without a result.
     *
     * @param work what to run
     * @return the status
     * @throws Exception as {@link #run}
     */
    default CallResult.Status runWithStatus(Action work) throws Exception {
        throw new UnsupportedOperationException(getClass().getName() + " does not implement runWithStatus()");
    }

    /** Business logic without a result. */
    @FunctionalInterface
    interface Action {
        /**
         * Runs it.
         *
         * @throws Exception whatever it throws
         */
        void run() throws Exception;
    }
}
