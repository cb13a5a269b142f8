// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.server.quarkus;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;

import io.idempotent.internal.support.settings.ServerLookup;
import org.jspecify.annotations.Nullable;

/**
 * Runs tasks on behalf of a call that was made on a Vert.x event loop. Both executors run their tasks in the caller's
 * Vert.x context, where Quarkus and Hibernate Reactive store the request context and the session. They also restore the
 * contexts that Mutiny propagates.
 *
 * <p>Products: Quarkus 3.33, Vert.x 4.5. Tests: {@code ReactiveCallsTest}, {@code QuarkusIT}.
 *
 * @param loop runs a task on the caller's event loop
 * @param workers runs a task that may block on a worker thread
 */
public record CallersLoop(Executor loop, Executor workers) {
    static final boolean HAS_VERTX = ServerLookup.hasClass("io.vertx.core.Context");

    /** Returns the executors for the calling thread's event loop, or empty if the thread is not an event loop. */
    public static Optional<CallersLoop> current() {
        Optional<CallersLoop> found = HAS_VERTX ? VertxContexts.currentLoop() : Optional.empty();
        return found.isPresent() && Mutiny.IS_PRESENT ? found.map(CallersLoop::withCurrentContext) : found;
    }

    private CallersLoop withCurrentContext() {
        Executor inContext = Unis.inCurrentContext();
        return new CallersLoop(
                task -> loop.execute(() -> inContext.execute(task)),
                task -> workers.execute(() -> inContext.execute(task)));
    }

    /**
     * Returns a future that completes on the event loop with the outcome of the given stage. Cancelling the future does
     * not cancel the given stage.
     */
    public CompletableFuture<@Nullable Object> resume(CompletionStage<? extends @Nullable Object> stage) {
        CompletableFuture<@Nullable Object> resumed = new CompletableFuture<>();
        stage.whenComplete((result, failure) -> loop.execute(() -> {
            if (failure == null) {
                resumed.complete(result);
            } else {
                resumed.completeExceptionally(failure);
            }
        }));
        return resumed;
    }
}
