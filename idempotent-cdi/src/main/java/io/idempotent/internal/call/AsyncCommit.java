// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.call;

/**
 * Whether the reservations of one operation commit without waiting for the disk. A crash of the database can lose such a
 * reservation. The commit point then finds no row, so the business cannot commit.
 *
 * <p>The database can give the fence of a lost reservation again. So the first calls of an operation wait for the disk, and so do
 * all calls once one has read its fence. {@link Attempt#fence} looks after those that are under way then. Thread-safe.
 */
public final class AsyncCommit {
    private volatile boolean isAllowed;
    private volatile boolean hasCommitted;

    /**
     * No call has run yet.
     *
     * @param isAllowed whether the store has such commits, and a rollback undoes the operation
     */
    public AsyncCommit(boolean isAllowed) {
        this.isAllowed = isAllowed;
    }

    boolean isOn() {
        return isAllowed && hasCommitted;
    }

    void businessCommitted() {
        hasCommitted = true;
    }

    void fenceRead() {
        isAllowed = false;
    }
}
