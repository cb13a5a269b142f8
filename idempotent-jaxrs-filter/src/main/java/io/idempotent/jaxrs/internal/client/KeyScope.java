// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.internal.client;

import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;

import jakarta.ws.rs.client.ClientRequestContext;

import org.jspecify.annotations.Nullable;

/**
 * Tracks one call of {@code OutgoingKey.during}, and remembers which requests have carried its key, so that their
 * retries are recognized. The scope is open until the call has returned and, if it returned a future, until that future
 * has completed. Thread-safe.
 */
final class KeyScope {
    private final String key;
    private final Map<Endpoint, Optional<Object>> sentEntities = new ConcurrentHashMap<>();
    private volatile boolean hasReturned;
    private volatile @Nullable Future<?> result;

    /**
     * Identifies the target of a request. The host is left out, because a retry may go to another instance of the
     * service.
     */
    private record Endpoint(
            String method, @Nullable String path, @Nullable String query) {
        static Endpoint of(ClientRequestContext request) {
            return new Endpoint(
                    request.getMethod(),
                    request.getUri().getRawPath(),
                    request.getUri().getRawQuery());
        }
    }

    KeyScope(String key) {
        this.key = key;
    }

    /**
     * Reports that {@code OutgoingKey.during} has ended. The argument is the call's result, or null if the call threw.
     */
    void returned(@Nullable Object value) {
        result = value instanceof Future<?> future ? future : null;
        hasReturned = true;
    }

    boolean isOpen() {
        return !hasReturned || isPending(result);
    }

    private static boolean isPending(@Nullable Future<?> future) {
        try {
            return future != null && !future.isDone();
        } catch (UnsupportedOperationException onlyAStage) {
            return false;
        }
    }

    /** Remembers the request, so that its retries are recognized, and returns the key for it. */
    String keyFor(ClientRequestContext request) {
        sentEntities.put(Endpoint.of(request), Optional.ofNullable(request.getEntity()));
        return key;
    }

    /** Returns whether the request is a retry of an earlier request that has carried this key. */
    boolean isRetry(ClientRequestContext request) {
        Optional<Object> sent = sentEntities.get(Endpoint.of(request));
        return sent != null && mayBeEqual(sent.orElse(null), request.getEntity());
    }

    /**
     * Returns whether two request entities may be equal, since a retry may build its entity again. If the entities'
     * class does not override {@code equals}, only their classes are compared.
     */
    private static boolean mayBeEqual(@Nullable Object sent, @Nullable Object entity) {
        return Objects.deepEquals(sent, entity)
                || (sent != null
                        && entity != null
                        && sent.getClass() == entity.getClass()
                        && !isComparedByValue(sent.getClass()));
    }

    private static boolean isComparedByValue(Class<?> type) {
        try {
            return type == byte[].class
                    || type.getMethod("equals", Object.class).getDeclaringClass() != Object.class;
        } catch (NoSuchMethodException impossible) {
            throw new IllegalStateException(impossible);
        }
    }
}
