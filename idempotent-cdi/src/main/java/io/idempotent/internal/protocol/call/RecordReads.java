// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.protocol.call;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;

import io.idempotent.internal.protocol.store.RecordWatch;
import io.idempotent.internal.protocol.store.RecordWatch.Sighting;

/**
 * Reads committed records for threads that are inside a transaction. Such a thread may hold a connection. If it asked an
 * exhausted pool for a second one, it could not stop waiting and return the first. So a background thread does the read,
 * and the caller waits only for a limited time. Each database has one read at a time. Thread-safe.
 */
final class RecordReads {
    private static final Duration PROMPT = Duration.ofMillis(500);

    /** After a late read, calls that can do without one skip it for this time, so that a full pool delays few of them. */
    private static final Duration BACK_OFF = Duration.ofSeconds(10);

    private final Executor background;
    private final Map<RecordWatch, Read> running = new ConcurrentHashMap<>();
    private final Map<RecordWatch, Long> lateAt = new ConcurrentHashMap<>();

    private record Read(long startedAt, CompletableFuture<Optional<Sighting>> result) {}

    RecordReads(Executor background) {
        this.background = background;
    }

    /**
     * Runs a read of the given database. Returns empty if the read fails, or if this read or the one that it queues
     * behind has taken longer than {@code timeout}, which usually means that the pool has no free connection.
     */
    Optional<Sighting> read(RecordWatch watch, Supplier<Optional<Sighting>> reading, Duration timeout) {
        return readUntil(watch, reading, read -> read.startedAt() + timeout.toNanos());
    }

    /** Runs a read that the caller can do without. Returns empty if it fails, or if it is not expected to be prompt. */
    Optional<Sighting> readPromptly(RecordWatch watch, Supplier<Optional<Sighting>> reading) {
        if (backsOff(watch)) {
            return Optional.empty();
        }
        long deadline = System.nanoTime() + PROMPT.toNanos();
        Optional<Sighting> seen = readUntil(watch, reading, any -> deadline);
        if (System.nanoTime() - deadline >= 0 && seen.isEmpty()) {
            lateAt.put(watch, System.nanoTime());
        }
        return seen;
    }

    /** Returns whether a read has just been late, so that {@link #readPromptly} does not try. */
    boolean backsOff(RecordWatch watch) {
        lateAt.values().removeIf(time -> System.nanoTime() - time > BACK_OFF.toNanos());
        return lateAt.containsKey(watch);
    }

    private Optional<Sighting> readUntil(
            RecordWatch watch, Supplier<Optional<Sighting>> reading, ToLongFunction<Read> deadline) {
        Read own = new Read(System.nanoTime(), new CompletableFuture<>());
        try {
            for (Read other = running.putIfAbsent(watch, own); other != null; other = running.putIfAbsent(watch, own)) {
                if (await(other, deadline).isEmpty()) {
                    return Optional.empty();
                }
                own = new Read(System.nanoTime(), own.result());
            }
            start(watch, reading, own);
            return await(own, deadline);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        }
    }

    private void start(RecordWatch watch, Supplier<Optional<Sighting>> reading, Read read) {
        try {
            background.execute(() -> {
                Optional<Sighting> found = Optional.empty();
                try {
                    found = reading.get();
                } finally {
                    end(watch, read, found);
                }
            });
        } catch (RejectedExecutionException stopping) {
            end(watch, read, Optional.empty());
        }
    }

    private void end(RecordWatch watch, Read read, Optional<Sighting> found) {
        running.remove(watch, read);
        read.result().complete(found);
    }

    private static Optional<Sighting> await(Read read, ToLongFunction<Read> deadline) throws InterruptedException {
        try {
            return read.result().get(deadline.applyAsLong(read) - System.nanoTime(), TimeUnit.NANOSECONDS);
        } catch (TimeoutException | ExecutionException noResult) {
            return Optional.empty();
        }
    }
}
