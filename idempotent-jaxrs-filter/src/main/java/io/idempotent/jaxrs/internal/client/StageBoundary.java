// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.internal.client;

import java.util.concurrent.CompletableFuture;

import org.jspecify.annotations.Nullable;

/**
 * Prevents the key of {@code OutgoingKey.during} from leaking into the stages that the caller chains to the returned
 * future. Those stages would run on the thread that completes the request, and that thread has the key. So the caller
 * gets a copy of the future, and the copy is completed without that key on the thread.
 *
 * @param inside the call's own result, which {@link KeyScope} watches to see whether the call has completed
 * @param outside the result that the caller of {@code during} gets
 */
record StageBoundary<T>(@Nullable Object inside, T outside) {
    private static final Class<?> MINIMAL_STAGE =
            CompletableFuture.completedStage("").getClass();

    /**
     * Wraps the result of a call, so that stages chained to the result do not get the call's key. Only an unfinished
     * future of the JDK's own classes is replaced with a copy. Any other result is passed on as it is, because the
     * caller may rely on its class.
     */
    @SuppressWarnings("unchecked") // The cast is safe, because the copy has the same class as the result.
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
     * Returns a future that completes when the original does. While it completes, the thread has the key from outside
     * {@code OutgoingKey.during}, so dependent stages see that key. If the caller cancels the copy, or completes it
     * with a timeout, the original ends in the same way.
     */
    @SuppressWarnings("FutureReturnValueIgnored") // Failures are passed on to the other future.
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
