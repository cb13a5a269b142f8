// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.protocol;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

import io.idempotent.spi.Digest;

/**
 * Stores an attempt's outcome or releases its key on a background thread. This is needed if the attempt ends in a
 * transaction's completion callback, where no new transaction can begin. An immediate retry on this node waits for that
 * work, instead of being rejected as in progress. Thread-safe.
 */
final class PendingEnds {
    /**
     * The maximum time for which a retry waits until the end of an earlier attempt is recorded. This is enough for a
     * healthy store.
     */
    private static final Duration TIMEOUT = Duration.ofSeconds(1);

    private final Executor background;
    private final Map<Digest, CountDownLatch> pending = new ConcurrentHashMap<>();

    PendingEnds(Executor background) {
        this.background = background;
    }

    void execute(List<Digest> records, Runnable end) {
        CountDownLatch latch = new CountDownLatch(1);
        records.forEach(digest -> pending.put(digest, latch));
        Runnable done = () -> {
            records.forEach(digest -> pending.remove(digest, latch));
            latch.countDown();
        };
        try {
            background.execute(() -> {
                try {
                    end.run();
                } finally {
                    done.run();
                }
            });
        } catch (RuntimeException rejected) {
            done.run();
            throw rejected;
        }
    }

    /**
     * Waits until the end of the key's last attempt is recorded. If the wait times out, later calls do not wait again.
     */
    void await(Digest digest) {
        CountDownLatch latch = pending.get(digest);
        try {
            if (latch != null && !latch.await(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)) {
                pending.remove(digest, latch);
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
