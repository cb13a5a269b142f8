// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.internal.replay;

import java.util.Collection;
import java.util.Date;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;

import jakarta.ws.rs.container.AsyncResponse;
import jakarta.ws.rs.container.TimeoutHandler;
import jakarta.ws.rs.core.Response;

import org.jspecify.annotations.Nullable;

/**
 * Wraps the {@link AsyncResponse} of a resource method, so that the response is stored before it is sent. Calling
 * {@code resume} ends the attempt with that response, even if the client has already got a timeout response. A response
 * from a timeout handler is sent but not stored, because it does not tell whether the method's work succeeded.
 */
final class WatchedResponse implements AsyncResponse {
    private final AsyncResponse client;
    private final CompletableFuture<@Nullable Object> given;
    private volatile @Nullable Thread timeout;

    WatchedResponse(
            AsyncResponse client,
            CompletableFuture<@Nullable Object> given,
            CompletionStage<@Nullable Object> recorded) {
        this.client = client;
        this.given = given;
        recorded.whenComplete((response, failure) -> {
            if (failure == null) {
                client.resume(response);
            } else {
                client.resume(failure);
            }
        });
    }

    private boolean isInTimeout() {
        return Thread.currentThread().equals(timeout);
    }

    @Override
    public boolean resume(Object response) {
        boolean isWaiting = !client.isDone();
        return isInTimeout() ? client.resume(response) : given.complete(response) && isWaiting;
    }

    @Override
    public boolean resume(Throwable failure) {
        boolean isWaiting = !client.isDone();
        return isInTimeout() ? client.resume(failure) : given.completeExceptionally(failure) && isWaiting;
    }

    @Override
    public boolean cancel() {
        return isInTimeout()
                ? client.cancel()
                : resume(Response.status(Response.Status.SERVICE_UNAVAILABLE).build());
    }

    @Override
    public boolean cancel(int retryAfter) {
        return isInTimeout()
                ? client.cancel(retryAfter)
                : resume(Response.status(Response.Status.SERVICE_UNAVAILABLE)
                        .header("Retry-After", retryAfter)
                        .build());
    }

    @Override
    public boolean cancel(Date retryAfter) {
        return isInTimeout()
                ? client.cancel(retryAfter)
                : resume(Response.status(Response.Status.SERVICE_UNAVAILABLE)
                        .header("Retry-After", retryAfter)
                        .build());
    }

    @Override
    public boolean isSuspended() {
        return client.isSuspended() && !given.isDone();
    }

    @Override
    public boolean isCancelled() {
        return client.isCancelled();
    }

    @Override
    public boolean isDone() {
        return client.isDone() || given.isDone();
    }

    @Override
    public boolean setTimeout(long time, TimeUnit unit) {
        return client.setTimeout(time, unit);
    }

    @Override
    public void setTimeoutHandler(TimeoutHandler handler) {
        client.setTimeoutHandler(ended -> {
            timeout = Thread.currentThread();
            try {
                handler.handleTimeout(this);
            } finally {
                timeout = null;
            }
        });
    }

    @Override
    public Collection<Class<?>> register(Class<?> callback) {
        return client.register(callback);
    }

    @Override
    public Map<Class<?>, Collection<Class<?>>> register(Class<?> callback, Class<?>... callbacks) {
        return client.register(callback, callbacks);
    }

    @Override
    public Collection<Class<?>> register(Object callback) {
        return client.register(callback);
    }

    @Override
    public Map<Class<?>, Collection<Class<?>>> register(Object callback, Object... callbacks) {
        return client.register(callback, callbacks);
    }
}
