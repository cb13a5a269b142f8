// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.testing;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;

/**
 * Runs a test in which a real lease must be renewed in time. If the whole process stalls, the lease rightly expires, so
 * a failure says nothing. The test is then repeated. A failure without an observed stall is thrown at once.
 */
public final class Stalls {
    private static final long STALL_NANOS = Duration.ofSeconds(1).toNanos();
    private static final long PAUSE_NANOS = Duration.ofMillis(50).toNanos();
    private static final int MAX_RUNS = 5;

    private Stalls() {}

    /** The body of a test. Each run must use new keys. */
    public interface Test {
        void run() throws Exception;
    }

    public static void repeatIfStalled(Test test) throws Exception {
        for (int run = 1; ; run++) {
            AtomicBoolean stalled = new AtomicBoolean();
            Thread watcher = new Thread(() -> watch(stalled), "stall-watcher");
            watcher.start();
            try {
                test.run();
                return;
            } catch (Exception | AssertionError failure) {
                watcher.interrupt();
                watcher.join();
                if (!stalled.get() || run == MAX_RUNS) {
                    throw failure;
                }
            } finally {
                watcher.interrupt();
            }
        }
    }

    private static void watch(AtomicBoolean stalled) {
        long last = System.nanoTime();
        while (!Thread.currentThread().isInterrupted()) {
            LockSupport.parkNanos(PAUSE_NANOS);
            long now = System.nanoTime();
            if (now - last > STALL_NANOS) {
                stalled.set(true);
            }
            last = now;
        }
    }
}
