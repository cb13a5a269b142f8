// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.internal.client;

import java.util.Optional;
import java.util.concurrent.Callable;

import jakarta.ws.rs.client.ClientRequestContext;

import org.jspecify.annotations.Nullable;

/**
 * The key that one thread holds while it runs {@code during}, or a task that has inherited the key. The thread-local is
 * static, because a client is not bound to an application's container.
 *
 * <p>A task also runs the callbacks and dependent stages of its request, which may send unrelated requests. So once the
 * {@link KeyScope} has closed, the key goes only with the request that a task was started for, and with retries.
 */
public final class CurrentKey {
    private static final ThreadLocal<@Nullable CurrentKey> CURRENT = new ThreadLocal<>();

    /** Runs a task without a key, even if its thread has one. */
    public static final Snapshot NONE = new Snapshot(null, false);

    private final KeyScope scope;

    /** This is true until a task that was handed over in an open scope has sent its own request. */
    private volatile boolean awaitsOwnRequest;

    private CurrentKey(KeyScope scope, boolean awaitsOwnRequest) {
        this.scope = scope;
        this.awaitsOwnRequest = awaitsOwnRequest;
    }

    /** The key of a thread at the moment when it hands a task over. Any thread may apply it, any number of times. */
    public static final class Snapshot {
        private final @Nullable KeyScope scope;
        private final boolean awaitsOwnRequest;

        private Snapshot(@Nullable KeyScope scope, boolean awaitsOwnRequest) {
            this.scope = scope;
            this.awaitsOwnRequest = awaitsOwnRequest;
        }

        /** Gives the calling thread this key, and returns the action that restores its previous one. */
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

    /** Runs a call in a new scope. Stages that depend on its result get the key that the caller had before. */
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
