// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.operation;

import io.idempotent.Recovery;
import io.idempotent.TransactionBoundary;
import io.idempotent.WhenSucceeded;
import io.idempotent.spi.Reservation;

/**
 * Decides whether the reservations of one operation commit without waiting for the disk. A crash of the database can lose such a
 * reservation. The commit point then finds no row, so the method cannot commit.
 *
 * <p>The database can reuse the fencing token of a lost reservation. So all calls wait for the disk if a bean injects the context.
 * For code that looks the context up, the first calls of an operation wait, and so do all calls once one has read its token. Thread-safe.
 */
public final class AsyncCommit {
    private volatile boolean isAllowed;
    private volatile boolean hasCommitted;

    /** A store that may honour {@link Reservation#commitsAsync}. All others ignore it. */
    public interface Store {
        boolean hasAsyncCommit();
    }

    public AsyncCommit(boolean isAllowed) {
        this.isAllowed = isAllowed;
    }

    /** Allowed if a rollback undoes the operation, it is no mutual exclusion, and no bean injects the context, which has the fencing token. */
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
