// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.protocol;

import java.time.Duration;
import java.util.concurrent.locks.LockSupport;

import io.idempotent.IdempotencyException;
import io.idempotent.Refusal;
import io.idempotent.StoreUnavailableException;
import io.idempotent.internal.protocol.AttemptState.Ownership;
import io.idempotent.internal.protocol.Transaction.End;
import io.idempotent.internal.protocol.operation.AsyncCommit;
import io.idempotent.internal.protocol.store.DatabaseStore;
import io.idempotent.internal.protocol.store.LayeredStore;

/**
 * Makes a method that asks for its fencing token wait until the reservation of its key is on disk. The token is a
 * number that grows with each reservation of the key. A reservation may commit without waiting for the disk
 * ({@link AsyncCommit}). A crash of the database could then lose the reservation, and the next attempt would get the
 * same number.
 */
final class FenceWait {
    private static final Duration DISK_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(10);

    private FenceWait() {}

    /**
     * Blocks until the attempt's reservation is on disk, if it may not be yet. From then on, a crash of the database
     * cannot cause another attempt to get the same fencing token.
     */
    static void beforeFenceIsRead(Attempt attempt, Lease lease) {
        attempt.call().operation().asyncCommit().turnOff();
        if (attempt.call().key().commitsAsync()
                && attempt.state().key() == Ownership.RESERVED
                && LayeredStore.innermost(attempt.call().operation().store()) instanceof DatabaseStore store
                && store.hasAsyncCommit()) {
            awaitDisk(attempt, lease);
        }
    }

    /**
     * Waits until the attempt's lease has been renewed in the background, because the commit of that renewal also
     * flushes the reservation to disk. That way one connection serves all waiting calls, and the method's transaction
     * is not touched.
     */
    private static void awaitDisk(Attempt attempt, Lease lease) {
        lease.renewSoon();
        long until = System.nanoTime() + DISK_TIMEOUT.toNanos();
        while (true) {
            boolean isHeld = lease.isHeld();
            AttemptState now = attempt.state();
            if (lease.wasRenewed() || now.transaction().endedAs(End.COMMITTED)) {
                return;
            }
            if (!(now.store() instanceof StoreState.Open)
                    || (!isHeld && now.result().latest().isEmpty())) {
                throw IdempotencyException.of(
                        Refusal.LEASE_LOST,
                        attempt.call().operation().name(),
                        "the call no longer holds its key, and gets no fencing token.",
                        null);
            }
            if (System.nanoTime() - until > 0 || Thread.currentThread().isInterrupted()) {
                throw new StoreUnavailableException(
                        attempt.call().operation().name(),
                        attempt.call().definition().retryAfter(),
                        new IllegalStateException("The database did not confirm the fencing token"));
            }
            LockSupport.parkNanos(POLL_INTERVAL.toNanos());
        }
    }
}
