// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.protocol;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

import io.idempotent.internal.protocol.CompletionDecision.Action;
import io.idempotent.spi.Transition;

/**
 * Releases the lock of a synchronous method as soon as its transaction has ended. Tasks and observers that run after the
 * transaction can keep the call busy for long, and {@code CompletionPolicy} takes no action before the call has ended.
 * When the policy then decides on the same action, it gets the reply of this release. Thread-safe.
 */
final class EarlyRelease {
    private final Action action;
    private final Supplier<Transition> step;
    private final AtomicBoolean hasBegun = new AtomicBoolean();
    private final CompletableFuture<Optional<Transition>> reply = new CompletableFuture<>();

    EarlyRelease(Action action, Supplier<Transition> step) {
        this.action = action;
        this.step = step;
    }

    /** Returns whether this release has the effect of the policy's action. The completion of a lock only releases it. */
    boolean covers(Action decided) {
        return decided == action || (decided == Action.COMPLETE && action == Action.RELEASE);
    }

    /** Sends the release to the store, unless another thread has begun to do so. */
    void run() {
        if (!hasBegun.compareAndSet(false, true)) {
            return;
        }
        try {
            reply.complete(Optional.of(OutcomeRecorder.runUninterrupted(step)));
        } catch (RuntimeException failure) {
            // An application's store may not work in a transaction's callback. The call sends the release again.
        } finally {
            reply.complete(Optional.empty());
        }
    }

    /**
     * Returns the store's reply, or empty if the store has thrown. The calling thread sends the release itself if no
     * background thread has got to it.
     */
    Optional<Transition> awaitReply() {
        run();
        return reply.join();
    }
}
