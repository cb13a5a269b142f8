// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.feature.tenant;

import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

import io.idempotent.internal.support.background.DaemonThreads;

/**
 * Finds the default tenant, which the {@code TenantResolver} returns if no tenant is set, by calling the resolver on a
 * new thread. Thread-safe.
 */
final class DefaultTenant {
    /**
     * The maximum time to wait for the new thread. The wait is limited, because the resolver may need a lock that the
     * calling thread holds.
     */
    private static final int WAIT_SECONDS = 2;

    private final DaemonThreads threads = new DaemonThreads("default-tenant");
    private final Callable<Optional<String>> resolver;
    private volatile Knowledge knowledge = new Undecided(Optional.empty());

    private sealed interface Knowledge {}

    /**
     * The default tenant is not known yet. {@code seen} is a tenant that the resolver returned both on a calling thread
     * and on a new thread. That tenant may be the default. But the resolver may also just have one current tenant for
     * all threads, so nothing is proven.
     */
    private record Undecided(Optional<String> seen) implements Knowledge {}

    private record Decided(Optional<String> fallback) implements Knowledge {}

    DefaultTenant(Callable<Optional<String>> resolver) {
        this.resolver = resolver;
    }

    /** Returns the default tenant, or empty if there is none or it has not been proven yet. */
    Optional<String> get() {
        return knowledge instanceof Decided decided ? decided.fallback() : Optional.empty();
    }

    /**
     * Tries to determine the default tenant. A tenant is proven to be the default if a new thread gets it while the
     * calling thread has another tenant.
     */
    void learn(String ofThisThread) {
        Optional<String> own = Optional.of(ofThisThread);
        if (knowledge instanceof Undecided earlier && !earlier.seen().equals(own)) {
            Optional<String> other = resolveOnNewThread();
            if (earlier.seen().isPresent()) {
                knowledge = new Decided(other.filter(earlier.seen().get()::equals));
            } else {
                knowledge = other.equals(own) ? new Undecided(own) : new Decided(other);
            }
        }
    }

    private Optional<String> resolveOnNewThread() {
        FutureTask<Optional<String>> lookup = new FutureTask<>(resolver);
        threads.newThread(lookup).start();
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
