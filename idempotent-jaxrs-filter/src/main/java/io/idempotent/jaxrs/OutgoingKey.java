// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs;

import java.util.List;
import java.util.UUID;
import java.util.concurrent.AbstractExecutorService;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;

import io.idempotent.jaxrs.internal.client.CurrentKey;

/**
 * The idempotency key of one logical call and all of its retries. Each request that is sent within {@link #during}
 * carries this key, if its client has an {@link OutgoingKeyFilter}.
 *
 * <pre>{@code
 * Receipt receipt = OutgoingKey.fresh().during(() -> retrying(() -> payments.pay(order)));
 * }</pre>
 *
 * <p>If the methods of a MicroProfile Rest Client have {@code @Retry}, wrap the call of the interface in {@code during}.
 * To retry after a restart, store the key with your business object, and pass it to {@link #of}.
 *
 * <p>Clients run their filters on other threads for {@code async()}, {@code rx()} and methods that return a
 * {@code CompletionStage}. MicroProfile Context Propagation carries the key to those threads. Without that API, give
 * the client an {@link #executor}. In both cases, some retries of an asynchronous method can still lose the key. To
 * avoid that, pass the key in a parameter with {@code @HeaderParam("Idempotency-Key")}, which needs neither this class
 * nor the filter.
 *
 * <p>With {@code @Retry}, a Mutiny {@code Uni} keeps the key. A {@code CompletionStage} can lose it after the first
 * try.
 *
 * <p>All requests within one {@code during} can get the same key. So give each transfer its own {@code during}, and
 * also a further call in a callback.
 */
public final class OutgoingKey {
    private final String key;

    private OutgoingKey(String key) {
        this.key = key;
    }

    /**
     * Creates a key for a new call.
     *
     * @return a random key
     */
    public static OutgoingKey fresh() {
        return new OutgoingKey(UUID.randomUUID().toString());
    }

    /**
     * Uses a key that the application has chosen, such as an order's id.
     *
     * @param key 1 to 255 printable ASCII characters that stand for one logical call
     * @return the key
     */
    public static OutgoingKey of(String key) {
        if (key.isBlank() || key.length() > 255 || !key.chars().allMatch(c -> c >= ' ' && c < 0x7f)) {
            throw new IllegalArgumentException("A key has 1 to 255 printable ASCII characters");
        }
        return new OutgoingKey(key);
    }

    /**
     * Runs the given code, and sends this key with the HTTP requests that it makes, including their retries.
     *
     * <p>An asynchronous call should return its future, and that future should complete only after the last retry. The
     * retries get the key until the future completes. Stages that you chain to the returned future do not get the key.
     * A later request, for example from an {@code InvocationCallback}, gets the key only if it repeats the method,
     * path, query and entity of an earlier request.
     *
     * @param call what to run
     * @param <T> its result's type
     * @return the call's result; for an unfinished {@code CompletableFuture}, a copy that completes when the original
     *     does
     * @throws Exception whatever it throws
     */
    public <T> T during(Callable<T> call) throws Exception {
        return CurrentKey.during(key, call);
    }

    /**
     * Wraps the executor of a client that sends on other threads. Each task gets the key of the thread that submits it.
     *
     * <pre>{@code
     * ClientBuilder.newBuilder().executorService(OutgoingKey.executor(threads)).register(OutgoingKeyFilter.class)
     * }</pre>
     *
     * @param threads runs the tasks
     * @return a wrapper of the given executor; shutting down either one shuts down both
     */
    public static ExecutorService executor(ExecutorService threads) {
        return new PropagatingExecutor(threads);
    }

    private static final class PropagatingExecutor extends AbstractExecutorService {
        private final ExecutorService threads;

        PropagatingExecutor(ExecutorService threads) {
            this.threads = threads;
        }

        /**
         * Runs the task with the idempotency key of the thread that submits it. If that thread has no key, the task
         * runs without one, so that it never sends a key that the executing thread has from another call.
         */
        @Override
        public void execute(Runnable task) {
            CurrentKey.Snapshot key = CurrentKey.snapshot();
            threads.execute(() -> key.run(task));
        }

        @Override
        public void shutdown() {
            threads.shutdown();
        }

        @Override
        public List<Runnable> shutdownNow() {
            return threads.shutdownNow();
        }

        @Override
        public boolean isShutdown() {
            return threads.isShutdown();
        }

        @Override
        public boolean isTerminated() {
            return threads.isTerminated();
        }

        @Override
        public boolean awaitTermination(long timeout, TimeUnit unit) throws InterruptedException {
            return threads.awaitTermination(timeout, unit);
        }
    }

    /** Returns a text without the key, so that the key never reaches a log. */
    @Override
    public String toString() {
        return "OutgoingKey";
    }
}
