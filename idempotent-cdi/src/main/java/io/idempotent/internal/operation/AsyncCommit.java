// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.operation;

import io.idempotent.Recovery;
import io.idempotent.TransactionBoundary;
import io.idempotent.WhenSucceeded;
import io.idempotent.spi.Reservation;

/**
 * Decides whether the reservations of one operation commit without waiting for the disk. A crash of the database can
 * lose such a reservation. The method's transaction then finds no row to mark as done, so it cannot commit.
 *
 * <p>The database can reuse the fencing token of a lost reservation. So all calls wait for the disk if a bean injects
 * {@code IdempotencyContext}, which exposes the token. To protect code that looks the context up instead, calls also
 * wait until the operation has committed once, and again after any call has read its token. Thread-safe.
 */
public final class AsyncCommit {
    private volatile boolean isAllowed;
    private volatile boolean hasCommitted;

    /** A store that may honour {@link Reservation#commitsAsync}. Stores without this interface ignore that flag. */
    public interface Store {
        boolean hasAsyncCommit();
    }

    public AsyncCommit(boolean isAllowed) {
        this.isAllowed = isAllowed;
    }

    /**
     * Creates the instance for an operation. Asynchronous commits are allowed only if a rollback undoes the operation,
     * the key does not serve as a lock between runs, and no bean injects {@code IdempotencyContext}, which exposes the
     * fencing token.
     */
    public static AsyncCommit of(Definition definition, TransactionBoundary transaction, boolean readsNoFences) {
        return new AsyncCommit(definition.isDurable()
                && transaction.isTransactional()
                && definition.recovery() != Recovery.RECONCILE
                && definition.whenSucceeded() != WhenSucceeded.RUN_AGAIN
                && !definition.hasPeriod()
                && readsNoFences);
    }

    boolean isOn() {
        return isAllowed && hasCommitted;
    }

    public void methodCommitted() {
        hasCommitted = true;
    }

    /** Makes all later reservations of the operation wait for the disk, because a call has read its fencing token. */
    public void turnOff() {
        isAllowed = false;
    }
}
