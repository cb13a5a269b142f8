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
                // Quarkus returns by itself after it has deserialized the entity, which may be in a temporary file.
                return;
            }
            // On the event loop, Quarkus would look for a form in the connection, from which it has been read.
            Optional<ServerRestHandler> parser = handler("FormBodyHandler");
            if (parser.isPresent()) {
                parser.get().handle(context);
            }
        } catch (Exception failure) {
            // Quarkus logs an error for an exception from a filter that has suspended its request.
            context.handleException(failure, true);
        }
        continueOn(context.getContextExecutor());
    }

    void outliveClient() {
        // A response has one close handler, so this replaces the one that discards the remaining steps.
        context.serverResponse().addCloseHandler(() -> {});
        // Each method has handlers of its own.
        handler("UniResponseHandler").ifPresent(EventLoopRequest::disableCancellation);
        handler("CompletionStageResponseHandler").ifPresent(EventLoopRequest::disableCancellation);
    }

    /** Finds one that is still to run. It goes by name, because not every version has each of them. */
    private Optional<ServerRestHandler> handler(String name) {
        return Arrays.stream(context.getHandlers())
                .skip(context.getPosition())
                .filter(handler -> handler.getClass().getSimpleName().equals(name))
                .findFirst();
    }
}
