// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.internal.platform;

import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.Executor;

import jakarta.ws.rs.container.ContainerRequestContext;

import org.jboss.resteasy.reactive.server.core.ResteasyReactiveRequestContext;
import org.jboss.resteasy.reactive.server.spi.ResteasyReactiveContainerRequestContext;
import org.jboss.resteasy.reactive.server.spi.ServerRestHandler;

/** Does the work of {@link EventLoopRequest} with the classes of Quarkus REST. Other runtimes never load it. */
@Workaround(product = "Quarkus REST", versions = "3.33", test = "QuarkusIT#reactiveEndpoint")
final class QuarkusRequest {
    final ResteasyReactiveRequestContext context;

    QuarkusRequest(ContainerRequestContext request) {
        this.context = (ResteasyReactiveRequestContext)
                ((ResteasyReactiveContainerRequestContext) request).getServerRequestContext();
    }

    boolean isOnEventLoop() {
        return context.serverRequest().isOnIoThread();
    }

    void continueOn(Executor executor) {
        context.suspend();
        context.resume(executor);
    }

    void returnAfter(EventLoopRequest.Filtering filter) {
        try {
            filter.run();
            if (context.hasInputStream() && handler("NonBlockingHandler").isPresent()) {
                // Quarkus returns to the event loop itself after reading the entity, which may be in a temporary file.
                return;
            }
            // Parse a form now. On the event loop, Quarkus would read it from the connection, which is already drained.
            Optional<ServerRestHandler> parser = handler("FormBodyHandler");
            if (parser.isPresent()) {
                parser.get().handle(context);
            }
        } catch (Exception failure) {
            // Pass the exception on directly, because Quarkus logs an error if a filter throws after suspending.
            context.handleException(failure, true);
        }
        continueOn(context.getContextExecutor());
    }

    void outliveClient() {
        // A response has one close handler, so this replaces the one that discards the remaining steps.
        context.serverResponse().addCloseHandler(() -> {});
        // Each resource method has its own handler instances, so other methods are not affected.
        handler("UniResponseHandler").ifPresent(EventLoopRequest::disableCancellation);
        handler("CompletionStageResponseHandler").ifPresent(EventLoopRequest::disableCancellation);
    }

    /**
     * Finds a Quarkus handler that has yet to run for this request. It searches by class name, because not every
     * version has every handler class.
     */
    private Optional<ServerRestHandler> handler(String name) {
        return Arrays.stream(context.getHandlers())
                .skip(context.getPosition())
                .filter(handler -> handler.getClass().getSimpleName().equals(name))
                .findFirst();
    }
}
