// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.internal.platform;

import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;

import jakarta.ws.rs.container.ContainerRequestContext;

import io.vertx.core.http.HttpServerResponse;
import org.jboss.resteasy.reactive.server.core.ResteasyReactiveRequestContext;
import org.jboss.resteasy.reactive.server.handlers.CompletionStageResponseHandler;
import org.jboss.resteasy.reactive.server.handlers.UniResponseHandler;
import org.jboss.resteasy.reactive.server.spi.AbstractCancellableServerRestHandler;
import org.jboss.resteasy.reactive.server.spi.ResteasyReactiveContainerRequestContext;
import org.jboss.resteasy.reactive.server.spi.ServerRestHandler;

/** Does the work of {@link EventLoopRequest} with the classes of Quarkus REST. Other runtimes never load it. */
@Workaround(product = "Quarkus REST", versions = "3.33, 3.40, 4.0", test = "QuarkusIT#reactiveEndpoint")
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

    /** Makes the request continue on its event loop when the stage has completed, even if it has failed. */
    void continueAfter(CompletionStage<?> stage) {
        Executor eventLoop = context.getContextExecutor();
        context.suspend();
        stage.whenComplete((result, failure) -> context.resume(eventLoop));
    }

    void runThenResumeOnEventLoop(EventLoopRequest.Filtering filter) {
        try {
            filter.run();
            if (context.hasInputStream()
                    && handler(EventLoopRequest.NON_BLOCKING).isPresent()) {
                // Stay on the worker thread. Quarkus has yet to read the request body, which may be in a temporary
                // file, and afterwards moves the request back to the event loop itself.
                return;
            }
            // If the method takes a form, parse it now from the buffered body. Back on the event loop, Quarkus would
            // read the form from the connection, whose bytes the library has already consumed.
            Optional<ServerRestHandler> parser = handler(EventLoopRequest.FORM_PARSER);
            if (parser.isPresent()) {
                parser.get().handle(context);
            }
        } catch (Exception failure) {
            // Hand the exception to Quarkus instead of throwing it, because Quarkus logs an error if a filter throws
            // after the request was suspended.
            context.handleException(failure, true);
        }
        continueOn(context.getContextExecutor());
    }

    void outliveClient() {
        // Quarkus's close handlers skip the rest of the request when the client disconnects. Quarkus cannot remove
        // them, so this removes the one handler of Vert.x that runs them all.
        context.serverRequest().unwrap(HttpServerResponse.class).closeHandler(null);
        // Keep Quarkus from cancelling the method's asynchronous result when the client disconnects. Other resource
        // methods are not affected, because each method has its own instances of these handlers.
        for (ServerRestHandler handler : context.getHandlers()) {
            if (handler instanceof UniResponseHandler || handler instanceof CompletionStageResponseHandler) {
                ((AbstractCancellableServerRestHandler) handler).setCancellable(false);
            }
        }
    }

    /**
     * Finds a Quarkus handler that has yet to run for this request. It searches by class name, because not every
     * version has every handler class.
     */
    private Optional<ServerRestHandler> handler(String name) {
        ServerRestHandler[] handlers = context.getHandlers();
        for (int i = context.getPosition(); i < handlers.length; i++) {
            if (name.endsWith("." + handlers[i].getClass().getSimpleName())) {
                return Optional.of(handlers[i]);
            }
        }
        return Optional.empty();
    }
}
