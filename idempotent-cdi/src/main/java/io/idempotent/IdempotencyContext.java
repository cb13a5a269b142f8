// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent;

import java.util.OptionalLong;

/**
 * The running attempt, for the code inside an {@link Idempotent} method. Inject it; the injected object is thread-safe
 * and always refers to the innermost attempt that runs on the calling thread.
 */
public interface IdempotencyContext {

    /**
     * Whether an attempt runs on this thread.
     *
     * @return true within an {@link Idempotent} method
     */
    boolean isActive();

    /**
     * The operation that runs.
     *
     * @return its name
     * @throws IllegalStateException if no attempt runs on this thread
     */
    String operation();

    /**
     * Whether this attempt certainly still owns its key. Becomes false permanently once the lease was lost, or expired
     * before it could be renewed: from then on another call may take the key over, and if one does, this attempt cannot
     * complete. A long-running method should check this before each external effect.
     *
     * @return whether the last confirmed lease has not expired, by this process's monotonic clock
     * @throws IllegalStateException if no attempt runs on this thread
     */
    boolean isOwner();

    /**
     * The attempt's fencing token: a number that increases with each attempt for one key. A remote system that stores
     * the highest token it has seen can reject a stale owner.
     *
     * @return the fencing token; empty for {@link Durability#VOLATILE}, for a claimed key and for a call without a key
     * @throws IdempotencyException if PostgreSQL does not confirm that the call still holds its key. That is checked
     *     only if no bean injects this context, and earlier calls of the operation did not read their fencing tokens
     * @throws IllegalStateException if no attempt runs on this thread
     */
    OptionalLong fence();

    /**
     * An idempotency key for a downstream call, for example the {@code Idempotency-Key} of a request to a payment
     * provider. Every attempt of one call gets the same key for the same name, so the provider can deduplicate retries.
     * The key contains nothing that the client sent. Under {@link WhenSucceeded#RUN_AGAIN} or a
     * {@link Idempotent#period()}, successive runs get the same key too: put what distinguishes them into the name.
     *
     * @param name distinguishes several downstream calls of one method; not blank
     * @return 32 lower-case hexadecimal digits, as {@code docs/internals/digest.md} defines them
     * @throws IllegalStateException if no attempt runs on this thread
     */
    String childKey(String name);

    /**
     * Reports that the running method is not done, whatever it returns: for example {@code "failure"} or a 400, which asks a payment
     * provider to retry. When the method ends, its transaction is rolled back, nothing is stored and the key is released. Under
     * {@link Recovery#RECONCILE} the key goes in doubt instead.
     *
     * <p>The caller gets the method's result if the transaction is known to be the method's own, or if there is none. In a caller's
     * transaction it gets {@link TransactionLostException}, since its own work is rolled back, too. An exception that the method
     * throws reaches the caller in either case.
     *
     * @throws IllegalStateException if no attempt runs on this thread, or if the method has already ended
     * @throws UnsupportedOperationException if this context is not the library's
     */
    default void markNotDone() {
        throw new UnsupportedOperationException(getClass().getName() + " does not implement markNotDone()");
    }

    /**
     * Captures the attempt that runs on this thread, for use on another thread.
     *
     * @return a context that refers to the current attempt, on any thread
     * @throws IllegalStateException if no attempt runs on this thread
     */
    IdempotencyContext capture();
}
