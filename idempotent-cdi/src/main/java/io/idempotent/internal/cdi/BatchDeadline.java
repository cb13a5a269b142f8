// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.cdi;

import java.time.Duration;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

import io.idempotent.KeyedCall;

/**
 * Ends the common transaction of a batch between two items if its timeout is near. All items can then run again, unlike
 * one that the timeout interrupts. One thread uses it, for one transaction.
 */
final class BatchDeadline {
    /** Timeouts are whole seconds, so a quick batch need not ask for its own. */
    private static final Duration SHORTEST_TIMEOUT = Duration.ofSeconds(1);

    private final LongSupplier ticker;
    private final Supplier<Optional<Duration>> timeout;
    private final long begin;
    private Duration limit = SHORTEST_TIMEOUT;
    private long slowest;

    BatchDeadline(LongSupplier ticker, Supplier<Optional<Duration>> timeout) {
        this.ticker = ticker;
        this.timeout = timeout;
        this.begin = ticker.getAsLong();
    }

    /** Runs an item if there is time for twice the slowest one so far, and for a tenth of the time that has passed. */
    void run(KeyedCall.Action item) throws Exception {
        long start = ticker.getAsLong();
        long elapsed = start - begin;
        long needed = elapsed + Math.max(2 * slowest, elapsed / 10);
        if (needed > limit.toNanos()) {
            limit = timeout.get().orElse(Duration.ofNanos(Long.MAX_VALUE));
            if (needed > limit.toNanos()) {
                throw new IllegalStateException("The transaction of the batch is about to time out");
            }
        }
        item.run();
        slowest = Math.max(slowest, ticker.getAsLong() - start);
    }
}
