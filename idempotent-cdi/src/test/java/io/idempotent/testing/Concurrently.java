// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.testing;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Phaser;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/** Runs different calls at the same time. The test kit's {@code Deliveries.atOnce} repeats one call instead. */
public final class Concurrently {
    private Concurrently() {}

    /** Passes each number below the count to the call, on a thread of its own, and returns the results in that order. */
    public static <T> List<T> call(int count, IntFunction<T> call) {
        // On a busy machine, a call could otherwise end before the next thread has started.
        Phaser started = new Phaser(count);
        IntFunction<T> together = number -> {
            started.arriveAndAwaitAdvance();
            return call.apply(number);
        };
        List<CompletableFuture<T>> calls = IntStream.range(0, count)
                .mapToObj(number ->
                        CompletableFuture.supplyAsync(() -> together.apply(number), task -> new Thread(task).start()))
                .toList();
        return calls.stream().map(CompletableFuture::join).toList();
    }
}
