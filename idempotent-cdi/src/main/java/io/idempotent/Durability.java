// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent;

/** Selects where the records of an operation are stored. A record holds the state and the result of one key. */
public enum Durability {
    /**
     * The library chooses {@link #DURABLE} if {@code idempotent.datasource} or an {@link IdempotencyDatasource} is set and {@code idempotent.store} is not
     * {@code memory}, or if {@code idempotent.store} is {@code custom}; otherwise {@link #VOLATILE}.
     */
    AUTO,
    /**
     * The record is a row in the application's database. If the method is transactional on that datasource, its changes
     * commit exactly once per key within the retention period. With {@code idempotent.store=custom}, the application's
     * store bean writes the record.
     */
    DURABLE,
    /**
     * The record is stored only in Redis. As long as Redis has its data and the lease has not expired, only one call
     * with a key runs at a time, and no call runs after a recorded success. The method runs again if Redis loses the
     * record, or if the process dies or Redis is down before the success is recorded.
     */
    VOLATILE,
    /**
     * The record is a row in the database, as with {@link #DURABLE}, but a call needs one commit instead of two. The
     * row is inserted in the method's own transaction, not in a separate transaction before the method. This requires
     * {@code @Transactional(REQUIRED)} and a key from the method's arguments.
     *
     * <p>The key is locked for as long as that transaction is open: there is no lease and no fencing token, and
     * operators do not see a running call. If the reply to the commit is lost, the caller gets the container's
     * exception, and a retry gets the result. Combining {@code CLAIMED} with {@link WhenInProgress#WAIT},
     * {@link Idempotent#replayOn()} or {@link Recovery#RECONCILE} fails deployment.
     *
     * <p>The method must be synchronous. A duplicate is rejected inside the transaction, so a {@code @Retry},
     * {@code @Fallback} or {@code @CircuitBreaker} outside the transaction sees the rejection as a failure, and
     * duplicates can open the breaker. Exclude {@link IdempotencyException}, for example with {@code skipOn}.
     *
     * <p>{@link IdempotencyContext#childKey} throws in a transactional observer of such a call, and CDI only logs that
     * exception. Get the child key in the method, and put it into the event.
     */
    CLAIMED
}
