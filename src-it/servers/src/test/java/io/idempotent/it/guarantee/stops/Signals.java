// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.guarantee.stops;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/** Talks to the test through files in the directory {@code SIGNALS}, because a stopping application serves no requests. */
public final class Signals {
    private static final long LIMIT_NANOS = TimeUnit.MINUTES.toNanos(3);

    private Signals() {}

    static void send(String signal, String content) {
        try {
            Path whole = Files.writeString(locate(signal + ".part"), content);
            Files.move(whole, locate(signal), StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    static void await(String signal) {
        await(() -> Files.exists(locate(signal)));
    }

    static void await(BooleanSupplier condition) {
        long began = System.nanoTime();
        while (!condition.getAsBoolean() && System.nanoTime() - began < LIMIT_NANOS) {
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(10));
        }
    }

    /** Makes a call, and sends its end, which is "returned" or the exception with its causes. */
    static void report(String name, Callable<?> call) {
        StringBuilder end = new StringBuilder();
        try {
            call.call();
            end.append("returned");
        } catch (Exception failure) {
            for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
                end.append(cause).append('\n');
            }
        }
        send(name + ".ended", end.toString());
    }

    private static Path locate(String signal) {
        return Path.of(System.getenv("SIGNALS"), signal);
    }
}
