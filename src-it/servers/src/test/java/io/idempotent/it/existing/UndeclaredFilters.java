// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.existing;

import java.util.Set;

import jakarta.ws.rs.ApplicationPath;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerResponseContext;
import jakarta.ws.rs.container.ContainerResponseFilter;
import jakarta.ws.rs.core.Application;

/** Two applications of one WAR serve {@link Cards}, each with a response filter that is not declared repeatable. */
public final class UndeclaredFilters {
    private UndeclaredFilters() {}

    public static class PublicHeader implements ContainerResponseFilter {
        @Override
        public void filter(ContainerRequestContext request, ContainerResponseContext response) {
            // With this call, the library cannot prove that the filter only sets headers.
            request.setProperty("filtered", true);
            response.getHeaders().add("X-Audience", "public");
        }
    }

    public static class InternalHeader implements ContainerResponseFilter {
        @Override
        public void filter(ContainerRequestContext request, ContainerResponseContext response) {
            // With this call, the library cannot prove that the filter only sets headers.
            request.setProperty("filtered", true);
            response.getHeaders().add("X-Audience", "internal");
        }
    }

    @ApplicationPath("api")
    public static class Public extends Application {
        @Override
        public Set<Class<?>> getClasses() {
            return Set.of(Cards.class, PublicHeader.class);
        }
    }

    @ApplicationPath("internal")
    public static class Internal extends Application {
        @Override
        public Set<Class<?>> getClasses() {
            return Set.of(Cards.class, InternalHeader.class);
        }
    }
}
