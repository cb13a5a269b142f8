// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.testing;

import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/** Polls a condition until it holds, or until a timeout. */
public final class Eventually {
    private static final long SHORT_PAUSE_NANOS = Duration.ofMillis(10).toNanos();
    private static final Duration LONG_PAUSE = Duration.ofMillis(200);

    private Eventually() {}

    /** Fails the test unless the condition holds in time. */
    public static void holds(Duration timeout, BooleanSupplier condition) {
        if (!poll(timeout, condition, () -> LockSupport.parkNanos(SHORT_PAUSE_NANOS))) {
            throw new AssertionError("Still not so after " + timeout);
        }
    }

    /** Returns whether the condition held in time. It polls less often, for conditions that ask another process. */
    public static boolean becomesTrue(Duration timeout, BooleanSupplier condition) {
        return poll(timeout, condition, () -> pause(LONG_PAUSE));
    }

    public static void pause(Duration length) {
        try {
            Thread.sleep(length.toMillis());
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("Interrupted while waiting", stopped);
        }
    }

    private static boolean poll(Duration timeout, BooleanSupplier condition, Runnable pause) {
        long end = System.nanoTime() + timeout.toNanos();
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() - end > 0) {
                return false;
            }
            pause.run();
        }
        return true;
    }
}
