// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.feature.batch;

import java.time.Duration;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

import io.idempotent.KeyedCall;
import io.idempotent.internal.support.types.NotThreadSafe;

/**
 * Aborts the transaction of a batch between two items if the transaction timeout is near. After such an abort, all
 * items can safely run again. If the timeout struck in the middle of an item instead, running that item again would not
 * be safe. One thread uses an instance, for one transaction.
 */
@NotThreadSafe
final class BatchDeadline {
    /** The shortest possible transaction timeout. A batch that finishes sooner need not look up its actual timeout. */
    private static final Duration SHORTEST_TIMEOUT = Duration.ofSeconds(1);

    private final LongSupplier ticker;
    private final Supplier<Optional<Duration>> timeout;
    private final long begin;
    private Duration limit = SHORTEST_TIMEOUT;
    private long slowest;
    private boolean hasAborted;

    BatchDeadline(LongSupplier ticker, Supplier<Optional<Duration>> timeout) {
        this.ticker = ticker;
        this.timeout = timeout;
        this.begin = ticker.getAsLong();
    }

    /**
     * Runs an item, or throws if the transaction may time out before the item ends. As a safety margin, the item is
     * assumed to take twice as long as the slowest item so far, or a tenth of the elapsed time if that is longer.
     */
    void run(KeyedCall.Action item) throws Exception {
        long start = ticker.getAsLong();
        long elapsed = start - begin;
        long needed = elapsed + Math.max(2 * slowest, elapsed / 10);
        if (needed > limit.toNanos()) {
            limit = timeout.get().orElse(Duration.ofNanos(Long.MAX_VALUE));
            if (needed > limit.toNanos()) {
                hasAborted = true;
                throw new IllegalStateException("The transaction of the batch is about to time out");
            }
        }
        item.run();
        slowest = Math.max(slowest, ticker.getAsLong() - start);
    }

    boolean hasAborted() {
        return hasAborted;
    }
}
