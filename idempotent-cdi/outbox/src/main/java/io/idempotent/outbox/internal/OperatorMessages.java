// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.outbox.internal;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.LockSupport;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;

import io.idempotent.outbox.PendingMessages;

/** The {@link PendingMessages} bean. Thread-safe. */
@ApplicationScoped
public class OperatorMessages implements PendingMessages {
    private static final Duration POLL = Duration.ofMillis(20);

    @Inject
    OutboxRuntime runtime;

    @Override
    public List<Message> oldest(int limit) {
        if (limit < 1) {
            throw new IllegalArgumentException("The limit must be at least 1");
        }
        return outbox().table().oldest(limit);
    }

    @Override
    public boolean retryNow(String id) {
        return outbox().retryNow(id);
    }

    @Override
    public boolean discard(String id) {
        return outbox().table().delete(id);
    }

    @Override
    public void awaitDelivery(Duration timeout) {
        long began = System.nanoTime();
        for (List<Message> left = oldest(1); !left.isEmpty(); left = oldest(1)) {
            if (System.nanoTime() - began > timeout.toNanos()
                    || Thread.currentThread().isInterrupted()) {
                Message first = left.getFirst();
                throw new IllegalStateException("A message of " + first.name() + " is still pending, after "
                        + first.failures() + " failed deliveries. The log has their exceptions");
            }
            LockSupport.parkNanos(POLL.toNanos());
        }
    }

    private RunningOutbox outbox() {
        return runtime.findRunning()
                .orElseThrow(
                        () -> new IllegalStateException("The outbox runs only if a bean implements OutboxHandler"));
    }
}
