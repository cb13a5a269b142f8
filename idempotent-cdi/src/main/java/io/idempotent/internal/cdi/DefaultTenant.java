// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.cdi;

import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;

import io.idempotent.internal.background.DaemonThreads;

/** Finds out what the resolver returns if no tenant is set, by asking it once on a new thread. Thread-safe. */
final class DefaultTenant {
    /** The resolver may need a lock that the calling thread holds. */
    private static final int WAIT_SECONDS = 2;

    private final DaemonThreads threads = new DaemonThreads("default-tenant");
    private final AtomicBoolean isStarted = new AtomicBoolean();
    private final FutureTask<Optional<String>> lookup;

    DefaultTenant(Callable<Optional<String>> resolver) {
        this.lookup = new FutureTask<>(resolver);
    }

    /** The result is empty if the resolver has no default, or cannot tell on such a thread. */
    Optional<String> get() {
        if (isStarted.compareAndSet(false, true)) {
            threads.newThread(lookup).start();
        }
        try {
            return lookup.get(WAIT_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        } catch (ExecutionException | TimeoutException unknown) {
            return Optional.empty();
        }
    }
}
