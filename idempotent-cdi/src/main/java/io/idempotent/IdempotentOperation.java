// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent;

import java.util.List;
import java.util.function.Function;

import org.jspecify.annotations.Nullable;

/**
 * An idempotent operation defined with {@link Idempotency}. Thread-safe, but not serializable: do not store it in a
 * session-scoped or view-scoped bean.
 *
 * @param <T> the type of the result
 */
public interface IdempotentOperation<T> {

    /**
     * The operation's name.
     *
     * @return its stable name
     */
    String name();

    /**
     * Sets the key of a call.
     *
     * @param parts the key's parts in their order, at least one: strings, numbers, times, enums and other single
     *     values, or records of them, normalised as those of an annotated method are; a {@link KeyPart}
     *     adds options to one
     * @return a call to run
     */
    KeyedCall<T> key(@Nullable Object... parts);

    /**
     * Runs a batch, such as the records of one Kafka poll, in one transaction: claims the keys of all items, and then passes each new
     * item to the callback, in the order of the list. The records are those of single calls.
     *
     * <pre>{@code
     * book.runBatch(payments, payment -> book.key(payment.id()).payload(payment.amount()), ledger::add);
     * }</pre>
     *
     * <p>Duplicates of completed calls, and of earlier items in the list, are left out. Any exception, checked or not, rolls the whole
     * transaction back. That is the caller's, if there is one and the operation is not {@link TransactionBoundary#REQUIRES_NEW}.
     * If one item caused the exception, a suppressed {@link BatchItemException} has its index.
     *
     * @param items the items
     * @param key returns {@link #key} of this operation for an item, with or without a payload
     * @param work what to run for a new item
     * @param <E> the type of the items
     * @return the items that were passed to the callback, in their order
     * @throws OperationInProgressException if a key is in progress elsewhere, whatever {@link OperationBuilder#whenInProgress} says;
     *     retry the batch
     * @throws KeyReusedException if a key is known with another payload
     * @throws IllegalStateException if the operation was defined with a result
     * @throws Exception what the callback threw, or another {@link IdempotencyException}. That has {@link Refusal#INVALID_OPERATION} for
     *     an operation with {@code replayOn}, {@link Recovery#RECONCILE} or {@link TransactionBoundary#NOT_SUPPORTED}
     */
    default <E> List<E> runBatch(
            List<? extends E> items, Function<? super E, KeyedCall<T>> key, ItemAction<? super E> work)
            throws Exception {
        throw new UnsupportedOperationException(
                getClass().getName() + " runs no batches; get the operation from Idempotency, or override runBatch");
    }

    /**
     * Runs a batch whose items can fail independently. It first tries all items in one transaction, at the cost of {@link #runBatch}.
     * If that fails, it rolls back and runs each item in a transaction of its own. <b>The callback can therefore run twice for an
     * item</b>; at most one run commits, and only the last fires an {@link IdempotencyEvent}. A rollback does not restore Java objects,
     * so create entities inside the callback.
     *
     * <p>An item fails if its key is unusable or reused, if the key function or the callback throws an exception, or if its
     * transaction cannot commit, for example after {@link IdempotencyContext#markNotDone()}. Later items still run, also those
     * with the same key. But a key does not run again if a timeout rolled the transaction back during its callback:
     * some pools commit what is written then.
     *
     * <p>A failure that is no item's fault ends the batch with an exception, as does an {@link Error} or an interrupt. Some items may
     * have committed by then. Retry the whole batch: they are duplicates, unless they have no key.
     *
     * @param items the items, all of the caller's tenant
     * @param key returns {@link #key} of this operation for an item, with or without a payload; called once for each item
     * @param work what to run for a new item
     * @param <E> the type of the items
     * @return one result for each item, in their order
     * @throws StoreUnavailableException if the store is unavailable, or a database connection has failed
     * @throws TransactionLostException if it is not known whether a transaction has committed
     * @throws IllegalStateException if the operation was defined with a result
     * @throws Exception after an interrupt, or another {@link IdempotencyException}. That has {@link Refusal#INVALID_OPERATION} if
     *     the caller is in a transaction, and for the operations that {@link #runBatch} rejects
     */
    default <E> List<CallResult<E>> runEach(
            List<? extends E> items, Function<? super E, KeyedCall<T>> key, ItemAction<? super E> work)
            throws Exception {
        throw new UnsupportedOperationException(
                getClass().getName() + " runs no batches; get the operation from Idempotency, or override runEach");
    }

    /**
     * Business logic for one item of a batch.
     *
     * @param <E> the type of the items
     */
    @FunctionalInterface
    interface ItemAction<E> {
        /**
         * Runs it.
         *
         * @param item a new item
         * @throws Exception whatever it throws
         */
        void run(E item) throws Exception;
    }
}
