// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.calls.locks;

import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

import io.idempotent.testing.Eventually;

/** A call on a thread of its own. */
public final class Caller<T> {
    public static final Duration TIMEOUT = Duration.ofSeconds(90);

    private final FutureTask<T> result;
    private final Thread thread;

    public Caller(Callable<T> call) {
        result = new FutureTask<>(call);
        thread = new Thread(result);
        thread.setDaemon(true);
        thread.start();
    }

    /** Returns once the library lets this call wait for its key, or the call has ended. */
    public Caller<T> untilItWaits() {
        return untilItIsIn("Waiters");
    }

    /** Returns once this call runs in the library's class of the given simple name, or has ended. */
    Caller<T> untilItIsIn(String type) {
        Eventually.holds(TIMEOUT, () -> result.isDone() || contains(thread.getStackTrace(), type));
        return this;
    }

    void interrupt() {
        thread.interrupt();
    }

    public boolean hasEnded() {
        return result.isDone();
    }

    /** Returns whether any thread runs in the library's class of the given simple name. */
    static boolean isAnyThreadIn(String type) {
        return Thread.getAllStackTraces().values().stream().anyMatch(stack -> contains(stack, type));
    }

    private static boolean contains(StackTraceElement[] stack, String type) {
        return Stream.of(stack).anyMatch(frame -> frame.getClassName().endsWith("." + type));
    }

    /** Returns the call's result, or throws its exception. */
    public T get() throws Exception {
        try {
            return result.get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
        } catch (ExecutionException failed) {
            throw failed.getCause() instanceof Exception cause ? cause : failed;
        }
    }
}
