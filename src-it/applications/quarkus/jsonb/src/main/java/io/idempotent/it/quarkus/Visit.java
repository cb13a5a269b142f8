// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.quarkus;

import jakarta.enterprise.context.RequestScoped;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerResponseContext;

import io.vertx.core.Context;
import io.vertx.core.Vertx;
import org.jboss.resteasy.reactive.server.ServerRequestFilter;
import org.jboss.resteasy.reactive.server.ServerResponseFilter;

/** Remembers the Vert.x context in which a request began, as Hibernate Reactive does. */
@RequestScoped
public class Visit {
    private Context begunIn;

    void begin() {
        begunIn = Vertx.currentContext();
    }

    /** Whether the caller is on the event loop of the request, with its Vert.x context and its request context. */
    boolean isIntact() {
        return Context.isOnEventLoopThread() && begunIn != null && begunIn == Vertx.currentContext();
    }

    void requireIntact() {
        if (!isIntact()) {
            throw new IllegalStateException("Not in the contexts of the request: " + Thread.currentThread());
        }
    }

    /** The application's filters. */
    public static class Filters {
        private final Visit visit;

        Filters(Visit visit) {
            this.visit = visit;
        }

        @ServerRequestFilter
        public void begin(ContainerRequestContext request) {
            if (request.getUriInfo().getPath().contains("reactive/")) {
                visit.begin();
            }
        }

        @ServerResponseFilter
        public void end(ContainerRequestContext request, ContainerResponseContext response) {
            if (request.getUriInfo().getPath().contains("reactive/")) {
                response.getHeaders().putSingle("X-Intact", visit.isIntact());
            }
        }
    }
}
