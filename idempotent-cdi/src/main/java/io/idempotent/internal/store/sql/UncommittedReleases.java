// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store.sql;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

import jakarta.transaction.Synchronization;
import jakarta.transaction.TransactionSynchronizationRegistry;

import io.idempotent.spi.Digest;

/**
 * Remembers the keys that {@code runAgain} has released in a transaction that is still open. They are found by their
 * thread, because a call in another transaction cannot see the suspended one. Thread-safe.
 */
public final class UncommittedReleases {
    private final TransactionSynchronizationRegistry registry;
    private final Set<Release> releases = ConcurrentHashMap.newKeySet();

    private record Release(Digest digest, Thread thread) {}

    UncommittedReleases(TransactionSynchronizationRegistry registry) {
        this.registry = registry;
    }

    /** Notes a release, until the calling thread's transaction ends. */
    public void add(Digest digest) {
        Release release = new Release(digest, Thread.currentThread());
        // A timeout can end the transaction on another thread, as soon as the callback is registered.
        releases.add(release);
        try {
            registry.registerInterposedSynchronization(new Synchronization() {
                @Override
                public void beforeCompletion() {}

                @Override
                public void afterCompletion(int status) {
                    releases.remove(release);
                }
            });
        } catch (RuntimeException hasEnded) {
            releases.remove(release);
            throw hasEnded;
        }
    }

    boolean isOfCurrentThread(Digest digest) {
        return !releases.isEmpty() && releases.contains(new Release(digest, Thread.currentThread()));
    }
}
