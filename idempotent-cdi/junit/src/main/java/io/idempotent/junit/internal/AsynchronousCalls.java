// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.junit.internal;

import java.lang.System.Logger.Level;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.Queue;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;

import jakarta.enterprise.context.control.RequestContextController;
import jakarta.enterprise.inject.spi.CDI;

import org.jspecify.annotations.Nullable;

/** Runs each call of an {@code @Asynchronous} method in a thread and a request context of its own. */
final class AsynchronousCalls {
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    private final Queue<Thread> threads = new ConcurrentLinkedQueue<>();

    /** A server cannot cancel a call that has started, and here each call starts at once. */
    private static final class Result extends FutureTask<@Nullable Object> {
        Result(Callable<@Nullable Object> call) {
            super(call);
        }

        @Override
        public boolean cancel(boolean mayInterrupt) {
            return false;
        }
    }

    /** Returns what the method's caller gets. */
    @Nullable
    Future<?> start(Method method, Callable<@Nullable Object> call) {
        Result result = new Result(() -> run(method, call));
        Thread thread = new Thread(result, method.getDeclaringClass().getName() + "." + method.getName());
        thread.setDaemon(true);
        thread.start();
        threads.add(thread);
        return method.getReturnType() == void.class ? null : result;
    }

    private static @Nullable Object run(Method method, Callable<@Nullable Object> call) throws Exception {
        RequestContextController request =
                CDI.current().select(RequestContextController.class).get();
        request.activate();
        try {
            return call.call() instanceof Future<?> returned ? returned.get() : null;
        } catch (RuntimeException failure) {
            System.getLogger(AsynchronousCalls.class.getName()).log(Level.WARNING, method + " has failed", failure);
            throw failure;
        } finally {
            request.deactivate();
        }
    }

    /** Waits for all calls, including those that they start, so that none of them runs into the next test. */
    void awaitAll() {
        long end = System.nanoTime() + PATIENCE.toNanos();
        Set<String> unfinished = new TreeSet<>();
        for (Thread thread = threads.poll(); thread != null; thread = threads.poll()) {
            if (!awaitEnd(thread, end)) {
                unfinished.add(thread.getName());
                thread.interrupt();
            }
        }
        if (!unfinished.isEmpty()) {
            throw new IllegalStateException("The @Asynchronous methods " + unfinished + " still run after "
                    + PATIENCE.toSeconds() + " seconds; let them end, or replace their beans with stand-ins");
        }
    }

    private static boolean awaitEnd(Thread thread, long deadline) {
        try {
            TimeUnit.NANOSECONDS.timedJoin(thread, deadline - System.nanoTime());
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
        return !thread.isAlive();
    }
}
