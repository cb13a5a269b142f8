// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.feature.lock;

import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Reads the isolation level of a pool again on another thread, and waits only briefly for that. The caller may hold the
 * pool's last connection, so the read may succeed only after the caller's transaction has ended. Concurrent callers
 * share one read. Thread-safe.
 */
public final class BoundedRefresh {
    private static final Duration LONGEST_WAIT = Duration.ofMillis(500);

    /** After a wait in vain, nobody waits for this long, because waiting callers keep a busy pool exhausted. */
    private static final Duration REST = Duration.ofSeconds(5);

    private final Executor background;
    private final AtomicReference<CompletableFuture<Void>> latest =
            new AtomicReference<>(CompletableFuture.completedFuture(null));
    private final AtomicLong restsUntil = new AtomicLong(System.nanoTime());

    public BoundedRefresh(Executor background) {
        this.background = background;
    }

    /** Starts the read unless one is running, and returns when it has ended or has taken too long. */
    public void run(Runnable read) {
        try {
            CompletableFuture<Void> running = startOrJoin(read);
            if (System.nanoTime() - restsUntil.get() >= 0) {
                running.get(LONGEST_WAIT.toNanos(), TimeUnit.NANOSECONDS);
            }
        } catch (TimeoutException | ExecutionException | RejectedExecutionException noReply) {
            restsUntil.set(System.nanoTime() + REST.toNanos());
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    private synchronized CompletableFuture<Void> startOrJoin(Runnable read) {
        CompletableFuture<Void> running = Objects.requireNonNull(latest.get());
        if (running.isDone()) {
            running = CompletableFuture.runAsync(read, background);
            latest.set(running);
        }
        return running;
    }
}
