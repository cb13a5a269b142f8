// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.protocol;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

import io.idempotent.internal.bridge.RunningRequests;
import org.jspecify.annotations.Nullable;

/**
 * Tracks this node's idempotent HTTP requests that have not ended, so that a shutdown can wait for them. Thread-safe.
 */
public final class OpenRequests {
    private final Map<OpenRequest, String> names = new ConcurrentHashMap<>();

    /**
     * The request whose resource method runs on each thread. The field is not static, because each deployed application
     * needs its own.
     */
    @SuppressWarnings("ThreadLocalUsage")
    private final ThreadLocal<@Nullable OpenRequest> current = new ThreadLocal<>();

    /** Returns a new request. A shutdown waits for that request only after it has been marked as idempotent. */
    public RunningRequests.Request begin() {
        return new OpenRequest();
    }

    /**
     * Marks the HTTP request of the calling thread, if there is one, as a request that calls this idempotent operation.
     * A shutdown then waits for that request.
     */
    void markCurrent(String operation) {
        OpenRequest request = current.get();
        if (request != null) {
            request.markIdempotent(operation);
        }
    }

    /** Returns the name of each open idempotent request, for the log. */
    public List<String> names() {
        return List.copyOf(names.values());
    }

    /**
     * Returns a supplier of the names of the idempotent requests that have begun by now and are still open. A shutdown
     * uses it to wait for these requests, and not for later ones. A request that has begun by now is included even if
     * it makes its first idempotent call later.
     */
    public Supplier<List<String>> begunSoFar() {
        long now = System.nanoTime();
        return () -> names.entrySet().stream()
                .filter(request -> request.getKey().begunAt - now <= 0)
                .map(Map.Entry::getValue)
                .toList();
    }

    private final class OpenRequest implements RunningRequests.Request {
        private final long begunAt = System.nanoTime();
        private final AtomicBoolean hasEnded = new AtomicBoolean();

        @Override
        public void markIdempotent(String name) {
            names.putIfAbsent(this, name);
            // A suspended request can end while its method still runs. Do not leave such a request in the map, or a
            // shutdown would wait for it in vain.
            if (hasEnded.get()) {
                names.remove(this);
            }
        }

        @Override
        public void enterMethod() {
            current.set(this);
        }

        @Override
        public void leaveMethod() {
            current.remove();
        }

        @Override
        public void end() {
            hasEnded.set(true);
            names.remove(this);
        }
    }
}
