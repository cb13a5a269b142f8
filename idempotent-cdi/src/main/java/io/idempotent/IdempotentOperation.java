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
     * Returns the operation's name.
     *
     * @return the stable name that the operation was defined with
     */
    String name();

    /**
     * Prepares a call of this operation with the given key.
     *
     * @param parts one or more parts of the key, in order. A part is a single value, such as a string, number, time or
     *     enum, or a record of such values. Values are normalised as for an annotated method. Wrap a part in a
     *     {@link KeyPart} to add options
     * @return the call, which has not run yet
     */
    KeyedCall<T> key(@Nullable Object... parts);

    /**
     * Runs a batch, such as the records of one Kafka poll, in one transaction. The library first locks the keys of all
     * items, and then passes each new item to the callback, in the order of the list. Each item gets the same record as
     * a single call with its key would.
     *
     * <pre>{@code
     * book.runBatch(payments, payment -> book.key(payment.id()).payload(payment.amount()), ledger::add);
     * }</pre>
     *
     * <p>An item is skipped if its key belongs to a completed call, or to an earlier item in the list. Any exception,
     * checked or not, rolls back the whole transaction. The batch joins the caller's transaction if there is one,
     * unless the operation is {@link TransactionBoundary#REQUIRES_NEW}. So that such a caller does not go on, a checked
     * exception becomes the cause of a {@link TransactionLostException}, unless {@link OperationBuilder#rollbackOn}
     * lists it. If one item caused the exception, a suppressed
     * {@link BatchItemException} has the item's index. Retry the batch after an {@link OperationInProgressException} or
     * a {@link TransactionLostException}.
     *
     * <p>All items must belong to one tenant, and the operation cannot have {@code dontRollbackOn}.
     * {@link WhenSucceeded#REJECT} does not apply to a batch. Under {@link WhenSucceeded#RUN_AGAIN}, an item runs even
     * if an earlier item has the same key. These rules also hold for {@link #runEach}.
     *
     * @param items the items
     * @param key a function that calls {@link #key} on this operation for an item, with or without a payload
     * @param work the callback, which runs for each item that is not a duplicate
     * @param <E> the type of the items
     * @return the items that were passed to the callback, in their order
     * @throws OperationInProgressException if a key is in progress elsewhere, regardless of
     *     {@link OperationBuilder#whenInProgress}; retry the batch
     * @throws KeyReusedException if a key was already used with another payload
     * @throws IllegalArgumentException if there are more than 25,000 items
     * @throws IllegalStateException if the operation was defined with a result
     * @throws Exception what the callback threw, or another {@link IdempotencyException}. The reason is
     *     {@link Refusal#INVALID_OPERATION} if the operation has {@code replayOn}, {@link Recovery#RECONCILE} or
     *     {@link TransactionBoundary#NOT_SUPPORTED}
     */
    default <E> List<E> runBatch(
            List<? extends E> items, Function<? super E, KeyedCall<T>> key, ItemAction<? super E> work)
            throws Exception {
        throw new UnsupportedOperationException(
                getClass().getName() + " runs no batches; get the operation from Idempotency, or override runBatch");
    }

    /**
     * Runs a batch whose items can fail independently. The items commit in their order, and up to 1,000 of them share a
     * transaction, which is as fast as {@link #runBatch}. If an item fails, the library rolls back, runs the items before
     * it again, and then runs that item alone. If PostgreSQL's lock table has no room for the keys, fewer items share a
     * transaction from then on. After any other failure, each item of the transaction runs alone.
     * <b>The callback can therefore run more than once for an item</b>; at most one run commits, and only the last fires
     * an {@link IdempotencyEvent}. A rollback does not restore Java objects, so create entities inside the callback.
     *
     * <p>An item fails if its key is unusable or reused, if the key function or the callback throws an exception, or if
     * its transaction cannot commit, for example after {@link IdempotencyContext#markNotDone()}. Later items still run,
     * even if they have the same key. The exception is a key whose transaction timed out during the callback. That key
     * does not run again, because some connection pools commit the writes that follow a timeout.
     *
     * <p>An item that loses to another call is {@link CallResult.Status#IN_PROGRESS}, and must be delivered again: a
     * nested call has found its key taken or has lost the transaction, or the database has reported a deadlock or a lock
     * timeout. After an SQL error that may be a lost connection, the item runs once more before it fails.
     *
     * <p>If a key occurs twice in one batch, the second item is {@link CallResult.Status#REPLAYED}, or
     * {@link CallResult.Status#FAILED} if its payload differs.
     *
     * <p>A failure that no item caused ends the batch with an exception, as does an {@link Error} or an interrupt. Some
     * items may have committed by then. Retry the whole batch: the committed items are then skipped as duplicates,
     * unless they have no key.
     *
     * <p>With {@code idempotent.store=custom}, an item is reported as failed only after its second failure, because the
     * first may be a failover of the database. A failed commit counts at once if the item leaves no record that could
     * show its outcome. A write conflict that the store reports is retried for ten seconds, and then this method throws
     * {@link StoreUnavailableException}.
     *
     * @param items the items, all of the caller's tenant
     * @param key a function that calls {@link #key} on this operation for an item, with or without a payload; called
     *     once for each item
     * @param work the callback, which runs for each item that is not a duplicate
     * @param <E> the type of the items
     * @return one result for each item, in their order
     * @throws StoreUnavailableException if the store is unavailable, or a database connection has failed
     * @throws TransactionLostException if it is not known whether a transaction has committed
     * @throws IllegalStateException if the operation was defined with a result
     * @throws Exception after an interrupt, or another {@link IdempotencyException}. The reason is
     *     {@link Refusal#INVALID_OPERATION} if the caller is in a transaction, or if {@link #runBatch} would reject the
     *     operation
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
         * Processes one item.
         *
         * @param item an item that is not a duplicate
         * @throws Exception if the business logic fails
         */
        void run(E item) throws Exception;
    }
}
