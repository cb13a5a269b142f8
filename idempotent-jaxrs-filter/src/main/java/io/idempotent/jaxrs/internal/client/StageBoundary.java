// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.internal.client;

import java.util.concurrent.CompletableFuture;

import org.jspecify.annotations.Nullable;

/**
 * Keeps the key of {@code OutgoingKey.during} from the stages that its caller chains to the returned future. Those
 * stages would run on the thread that completes the request, which has the key. So the caller gets a copy of the
 * future, which completes without that key.
 *
 * @param inside the result by which the {@link KeyScope} sees whether the call has completed
 * @param outside the result that the caller of {@code during} gets
 */
record StageBoundary<T>(@Nullable Object inside, T outside) {
    private static final Class<?> MINIMAL_STAGE =
            CompletableFuture.completedStage("").getClass();

    /**
     * Creates the boundary for a call's result. Only the JDK's own unfinished futures are copied, because the caller
     * may rely on the class of any other result.
     */
    @SuppressWarnings("unchecked") // The copy has the class of the result.
    static <T> StageBoundary<T> around(T result, CurrentKey.Snapshot callersKey) {
        if (result instanceof CompletableFuture<?> future) {
            if (future.getClass() == CompletableFuture.class && !future.isDone()) {
                return new StageBoundary<>(future, (T) copy(future, callersKey));
            }
            if (future.getClass() == MINIMAL_STAGE) {
                CompletableFuture<?> full = future.toCompletableFuture();
                return new StageBoundary<>(
                        full,
                        full.isDone() ? result : (T) copy(full, callersKey).minimalCompletionStage());
            }
        }
        return new StageBoundary<>(result, result);
    }

    /**
     * Returns a future that completes like the original, but with the caller's key on the thread. If the caller cancels
     * the copy, or completes it with a timeout, the original ends in the same way.
     */
    @SuppressWarnings("FutureReturnValueIgnored") // Each future reports its own failure.
    private static <V> CompletableFuture<V> copy(CompletableFuture<V> original, CurrentKey.Snapshot callersKey) {
        CompletableFuture<V> copy = new CompletableFuture<>();
        original.whenComplete((value, failure) -> callersKey.run(() -> complete(copy, value, failure)));
        copy.whenComplete((value, failure) -> complete(original, value, failure));
        return copy;
    }

    private static <V> void complete(CompletableFuture<V> future, V value, @Nullable Throwable failure) {
        if (failure == null) {
            future.complete(value);
        } else {
            future.completeExceptionally(failure);
        }
    }
}
