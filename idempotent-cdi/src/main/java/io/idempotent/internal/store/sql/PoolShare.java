// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store.sql;

import java.sql.SQLException;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;

import io.idempotent.internal.server.payara.PayaraPoolLimits;

/**
 * Counts the transactions whose first connection of one pool the library has taken, and keeps them from taking the whole
 * pool. Thread-safe.
 *
 * <p>Two connections stay free. A thread that has suspended such a transaction may take one of them, so that an inner
 * call with {@code REQUIRES_NEW} does not wait for its own caller. The other one remains for short work.
 */
final class PoolShare {
    private static final int SPARE = 2;

    private final Lock lock = new ReentrantLock(/* fair= */ true);
    private final Condition hasLeft = lock.newCondition();
    private final Map<Object, Thread> transactions = new HashMap<>();

    /** Waits until the transaction may take a connection, and counts it. Fails as the pool would, after the same time. */
    void enter(Object transaction, PayaraPoolLimits limits) throws SQLException {
        lock.lock();
        try {
            int suspended = Collections.frequency(transactions.values(), Thread.currentThread());
            if (suspended < SPARE) {
                awaitFewerThan(Math.max(1, limits.size() - SPARE) + suspended, limits);
            }
            transactions.put(transaction, Thread.currentThread());
        } finally {
            lock.unlock();
        }
    }

    private void awaitFewerThan(int limit, PayaraPoolLimits limits) throws SQLException {
        long remaining = limits.maxWait().map(Duration::toNanos).orElse(Long.MAX_VALUE);
        try {
            while (transactions.size() >= limit) {
                if (remaining <= 0) {
                    throw new SQLException("idempotent calls have held " + limit + " of the pool's " + limits.size()
                            + " connections for its whole max-wait-time, and the others must stay free. Enlarge the"
                            + " pool; see docs/operations/tables.md#connection-pool-size");
                }
                remaining = hasLeft.awaitNanos(remaining);
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new SQLException("the wait for a connection was interrupted", interrupted);
        }
    }

    /** Stops counting the transaction. Any thread may call this method. */
    void leave(Object transaction) {
        lock.lock();
        try {
            transactions.remove(transaction);
            hasLeft.signalAll();
        } finally {
            lock.unlock();
        }
    }
}
