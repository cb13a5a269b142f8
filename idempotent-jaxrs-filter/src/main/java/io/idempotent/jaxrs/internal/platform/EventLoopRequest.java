// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.internal.platform;

import java.io.IOException;
import java.lang.reflect.Method;

import jakarta.ws.rs.container.ContainerRequestContext;

/**
 * Moves a request of Quarkus REST between its event loop and a worker thread, as Quarkus does for {@code @Blocking}. JAX-RS has no
 * asynchronous filters, and ours wait for the body and for a store. Quarkus carries its Vert.x context and request context along.
 * On other runtimes nothing happens here.
 */
@Workaround(product = "Quarkus REST", versions = "3.33", test = "QuarkusIT#reactiveEndpoint")
public final class EventLoopRequest {

    /** Set while a request is away from its event loop. */
    private static final String MOVED = "io.idempotent.jaxrs.moved";

    private EventLoopRequest() {}

    /** What a request filter does. */
    @FunctionalInterface
    public interface Filtering {
        void run() throws IOException;
    }

    public static boolean isOnEventLoop(ContainerRequestContext request) {
        return DirectWriters.areUsedBy(request) && new QuarkusRequest(request).isOnEventLoop();
    }

    /** If the request is on its event loop, what follows the calling filter runs on a worker thread. */
    public static void leaveEventLoop(ContainerRequestContext request) {
        if (isOnEventLoop(request)) {
            request.setProperty(MOVED, true);
            new QuarkusRequest(request).continueOn(QuarkusInternals.get().workerThreads());
        }
    }

    /** Runs a filter. If the request has left its event loop, the method or the exception mapper then runs there again. */
    public static void returnAfter(ContainerRequestContext request, Filtering filter) throws IOException {
        if (request.getProperty(MOVED) == null) {
            filter.run();
            return;
        }
        request.removeProperty(MOVED);
        new QuarkusRequest(request).returnAfter(filter);
    }

    /**
     * Keeps the request going until its response is stored. As soon as the client disconnects, Quarkus would skip the
     * filters and the writer, and destroy the request context of an asynchronous method.
     */
    public static void outliveClient(ContainerRequestContext request) {
        if (DirectWriters.areUsedBy(request)) {
            new QuarkusRequest(request).outliveClient();
        }
    }

    /** Older versions of Quarkus, such as 3.17.4, have no such switch. */
    static void disableCancellation(Object handler) {
        Method setter;
        try {
            setter = handler.getClass().getMethod("setCancellable", boolean.class);
        } catch (NoSuchMethodException older) {
            return;
        }
        Reflection.invoke(setter, handler, false);
    }
}
