// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.value.result;

import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

import io.idempotent.internal.support.types.NotThreadSafe;

/**
 * Lets large results take turns in the codec, which holds about ten copies of a result while it writes or reads one. A
 * few such calls at once could otherwise fill the heap. A small result never waits.
 */
@NotThreadSafe
final class ResultMemory {
    private static final int LARGE = 1 << 20;
    private static final long HEAP_PER_TURN = 512L << 20;

    /** A getter can wait for a lock of a call that waits here, so that call goes on in the end. */
    private static final int LONGEST_WAIT_IN_SECONDS = 30;

    private static final Semaphore TURNS =
            new Semaphore(Math.clamp(Runtime.getRuntime().maxMemory() / HEAP_PER_TURN, 1, Integer.MAX_VALUE), true);
    private static final ScopedValue<ResultMemory> CURRENT = ScopedValue.newInstance();

    private boolean hasWaited;
    private boolean hasTurn;

    private ResultMemory() {}

    /** Runs the codec's work on one result, and ends the turn that the work may have taken. */
    static <T> T during(Supplier<T> work) {
        if (CURRENT.isBound()) {
            return work.get();
        }
        ResultMemory memory = new ResultMemory();
        try {
            return ScopedValue.where(CURRENT, memory).call(work::get);
        } finally {
            if (memory.hasTurn) {
                TURNS.release();
            }
        }
    }

    /** Reports the size that the current result is about to reach, and waits for a turn if that is large. */
    static void growTo(long size) {
        if (size > LARGE && CURRENT.isBound() && !CURRENT.get().hasWaited) {
            CURRENT.get().awaitTurn();
        }
    }

    private void awaitTurn() {
        hasWaited = true;
        try {
            hasTurn = TURNS.tryAcquire(LONGEST_WAIT_IN_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }
}
