// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.internal.platform;

import java.io.IOException;
import java.util.List;

import jakarta.ws.rs.container.ContainerRequestContext;

import io.idempotent.internal.server.Product;

/**
 * Moves a request of Quarkus REST between its event loop and a worker thread, as Quarkus does for {@code @Blocking}.
 * JAX-RS has no asynchronous filters, and the library's filters block on the request body and on a store. Quarkus
 * carries its Vert.x context and request context along. On other runtimes this class does nothing.
 */
@Workaround(product = "Quarkus REST", versions = "3.33", test = "QuarkusIT#reactiveEndpoint")
public final class EventLoopRequest {

    /** The name of the request property that is set while a request is away from its event loop. */
    private static final String MOVED = "io.idempotent.jaxrs.moved";

    private static final String HANDLERS = "org.jboss.resteasy.reactive.server.handlers.";

    static final String NON_BLOCKING = HANDLERS + "NonBlockingHandler";
    static final String FORM_PARSER = HANDLERS + "FormBodyHandler";

    private EventLoopRequest() {}

    /** The work of a request filter, which may block. */
    @FunctionalInterface
    public interface Filtering {
        void run() throws IOException;
    }

    /** Warns if the runtime is a version of Quarkus REST that lacks a name which asynchronous methods need. */
    public static void checkNames(Object featureContext) {
        if (!DirectWriters.areUsedBy(featureContext)) {
            return;
        }
        Class<?> marker = featureContext.getClass();
        new Product("Quarkus", "an asynchronous idempotent method may not get its request's body")
                .expect(marker.getClassLoader(), marker.getName(), List.of(NON_BLOCKING, FORM_PARSER));
    }

    public static boolean isOnEventLoop(ContainerRequestContext request) {
        return DirectWriters.areUsedBy(request) && new QuarkusRequest(request).isOnEventLoop();
    }

    /**
     * If the request is on its event loop, makes it continue on a worker thread once the current filter has returned.
     */
    public static void leaveEventLoop(ContainerRequestContext request) {
        if (isOnEventLoop(request)) {
            request.setProperty(MOVED, true);
            new QuarkusRequest(request).continueOn(QuarkusInternals.get().workerThreads());
        }
    }

    /**
     * Runs the work of a request filter. If {@link #leaveEventLoop} has moved the request to a worker thread, the
     * request afterwards returns to its event loop, where the resource method or the exception mapper runs.
     */
    public static void runThenResumeOnEventLoop(ContainerRequestContext request, Filtering filter) throws IOException {
        if (request.getProperty(MOVED) == null) {
            filter.run();
            return;
        }
        request.removeProperty(MOVED);
        new QuarkusRequest(request).runThenResumeOnEventLoop(filter);
    }

    /**
     * Makes the request continue after the client has disconnected, so that its response is stored. Quarkus would
     * otherwise skip the filters and the writer, and destroy the request context of an asynchronous method.
     */
    public static void outliveClient(ContainerRequestContext request) {
        if (DirectWriters.areUsedBy(request)) {
            new QuarkusRequest(request).outliveClient();
        }
    }
}
