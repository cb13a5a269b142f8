// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.testing;

import java.time.Duration;
import java.util.concurrent.CompletionService;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Many threads that begin together. What one of them throws first is thrown to the test at once. */
public final class ConcurrentCalls {
    private ConcurrentCalls() {}

    /** What each does, by its number from 0. */
    public interface Member {
        void act(int thread) throws Exception;
    }

    /** Each acts once; fails if one of them is not done within the bound. */
    public static void once(int threads, Duration bound, Member member) throws Exception {
        ExecutorService pool = Executors.newFixedThreadPool(threads);
        try {
            CountDownLatch start = new CountDownLatch(1);
            CompletionService<Integer> acts = new ExecutorCompletionService<>(pool);
            for (int i = 0; i < threads; i++) {
                int thread = i;
                acts.submit(() -> {
                    start.await();
                    member.act(thread);
                    return thread;
                });
            }
            start.countDown();
            long until = System.nanoTime() + bound.toNanos();
            for (int ended = 0; ended < threads; ended++) {
                Future<Integer> act = acts.poll(until - System.nanoTime(), TimeUnit.NANOSECONDS);
                if (act == null) {
                    throw new TimeoutException(threads - ended + " of " + threads + " threads are not done");
                }
                act.get();
            }
        } finally {
            pool.shutdownNow();
        }
    }

    /** Each acts again and again for a while. */
    public static void of(int threads, Duration length, Member member) throws Exception {
        long until = System.nanoTime() + length.toNanos();
        once(threads, length.plusSeconds(60), thread -> {
            while (System.nanoTime() - until < 0) {
                member.act(thread);
            }
        });
    }
}
