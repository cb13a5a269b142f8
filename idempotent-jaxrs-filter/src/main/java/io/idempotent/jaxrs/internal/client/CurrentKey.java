// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.internal.client;

import java.util.Optional;
import java.util.concurrent.Callable;

import jakarta.ws.rs.client.ClientRequestContext;

import org.jspecify.annotations.Nullable;

/**
 * The idempotency key that a thread sends with its outgoing requests, while it runs {@code OutgoingKey.during} or a
 * task that has inherited the key. The thread-local is static, because a client is not bound to an application's
 * container.
 *
 * <p>A task that sends a request also runs that request's callbacks, and these may send unrelated requests that must
 * not get the key. So after the call in {@code during} has completed (see {@link KeyScope}), a task sends the key only
 * with its first request, and with retries of earlier requests.
 */
public final class CurrentKey {
    private static final ThreadLocal<@Nullable CurrentKey> CURRENT = new ThreadLocal<>();

    /** The snapshot without a key. A task that runs with it sends no key, even if its thread has one. */
    static final Snapshot NONE = new Snapshot(null, false);

    private final KeyScope scope;

    /**
     * True if this task inherited the key while the code passed to {@code OutgoingKey.during} was running, and has not
     * sent a request yet. The task's first request gets the key even if that code has completed meanwhile.
     */
    private volatile boolean awaitsOwnRequest;

    private CurrentKey(KeyScope scope, boolean awaitsOwnRequest) {
        this.scope = scope;
        this.awaitsOwnRequest = awaitsOwnRequest;
    }

    /**
     * A copy of a thread's key, taken when the thread hands a task to another thread. Any thread may apply the copy,
     * any number of times.
     */
    public static final class Snapshot {
        private final @Nullable KeyScope scope;
        private final boolean awaitsOwnRequest;

        private Snapshot(@Nullable KeyScope scope, boolean awaitsOwnRequest) {
            this.scope = scope;
            this.awaitsOwnRequest = awaitsOwnRequest;
        }

        /**
         * Sets this snapshot's key on the calling thread, and returns an action that restores the thread's previous
         * key.
         */
        Runnable apply() {
            CurrentKey previous = CURRENT.get();
            set(scope == null ? null : new CurrentKey(scope, awaitsOwnRequest));
            return () -> set(previous);
        }

        /** Runs the task on the calling thread, with this key. */
        public void run(Runnable task) {
            Runnable restore = apply();
            try {
                task.run();
            } finally {
                restore.run();
            }
        }
    }

    private static void set(@Nullable CurrentKey key) {
        if (key == null) {
            CURRENT.remove();
        } else {
            CURRENT.set(key);
        }
    }

    /**
     * Runs the given code so that its outgoing requests carry the key. If the code returns a future, the stages that
     * the caller chains to it do not get this key. They get the key that the caller's thread had before, if any.
     */
    public static <T> T during(String key, Callable<T> call) throws Exception {
        Snapshot outside = snapshot();
        KeyScope scope = new KeyScope(key);
        Runnable restore = new Snapshot(scope, true).apply();
        Object watched = null;
        try {
            StageBoundary<T> boundary = StageBoundary.around(call.call(), outside);
            watched = boundary.inside();
            return boundary.outside();
        } finally {
            scope.returned(watched);
            restore.run();
        }
    }

    public static Snapshot snapshot() {
        CurrentKey current = CURRENT.get();
        return current == null ? NONE : new Snapshot(current.scope, current.acceptsAnyRequest());
    }

    /** Returns the key for a request that this thread sends now, or empty if the thread has none for that request. */
    public static Optional<String> take(ClientRequestContext request) {
        CurrentKey current = CURRENT.get();
        if (current == null || !(current.acceptsAnyRequest() || current.scope.isRetry(request))) {
            return Optional.empty();
        }
        current.awaitsOwnRequest = false;
        return Optional.of(current.scope.keyFor(request));
    }

    private boolean acceptsAnyRequest() {
        return awaitsOwnRequest || scope.isOpen();
    }
}
