// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.internal.client;

import java.util.concurrent.CompletableFuture;

import org.jspecify.annotations.Nullable;

/**
 * Separates the stages that are composed inside {@code during} from those that its caller adds. Both run on the thread that
 * completes the request, which has the key. So the caller gets a copy of the future, which completes without that key.
 *
 * @param inside the result by which the {@link KeyScope} sees whether the call has completed
 * @param outside the result that the caller of {@code during} gets
 */
record StageBoundary<T>(@Nullable Object inside, T outside) {
    private static final Class<?> MINIMAL_STAGE =
            CompletableFuture.completedStage("").getClass();

    /** Only the JDK's own futures are copied, because the caller may expect the class of any other result. */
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

    /** If the caller cancels the copy, or completes it with a timeout, the original ends in the same way. */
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
