// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.quarkus;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.security.Principal;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.NameBinding;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerRequestFilter;
import jakarta.ws.rs.container.ContainerResponseContext;
import jakarta.ws.rs.container.ContainerResponseFilter;
import jakarta.ws.rs.core.SecurityContext;
import jakarta.ws.rs.ext.Provider;

import io.idempotent.AnonymousAccess;
import io.idempotent.Idempotent;
import io.idempotent.Recovery;
import io.smallrye.mutiny.Uni;

/** Has an asynchronous method whose keys users and guests share, and whose response shows a discount only to users. */
@Path("quotes/{key}")
@ApplicationScoped
@Produces("text/plain")
public class QuoteResource {
    private static final Map<String, Integer> RUNS = new ConcurrentHashMap<>();

    @POST
    @Discounted
    @Idempotent(name = "quote", key = "#{key}", recovery = Recovery.RETRY, anonymous = AnonymousAccess.ALLOW)
    public Uni<String> quote(@PathParam("key") String key) {
        RUNS.merge(key, 1, Integer::sum);
        return Uni.createFrom().item("list price");
    }

    @GET
    public int runs(@PathParam("key") String key) {
        return RUNS.getOrDefault(key, 0);
    }

    /** Binds {@link Discounts} to a method. */
    @NameBinding
    @Retention(RetentionPolicy.RUNTIME)
    public @interface Discounted {}

    /** A request is a user's if it has the header {@code X-Known}. With {@code X-Fail}, its response is never sent. */
    @Provider
    @Discounted
    public static class Discounts implements ContainerRequestFilter, ContainerResponseFilter {
        @Override
        public void filter(ContainerRequestContext request) {
            String key = request.getUriInfo().getPathParameters().getFirst("key");
            request.setSecurityContext(new BriefLogin(key, request.getHeaderString("X-Known")));
        }

        @Override
        public void filter(ContainerRequestContext request, ContainerResponseContext response) {
            if (request.getHeaderString("X-Fail") != null) {
                throw new IllegalStateException("unchecked, as the scenario wants it");
            }
            if (request.getHeaderString("X-Known") != null && response.getStatus() == 200) {
                response.setEntity("discount " + System.nanoTime());
            }
        }
    }

    /** Knows its user only {@code before} or only {@code after} the method has run, like a login bound to a thread. */
    private record BriefLogin(String key, String whenKnown) implements SecurityContext {
        @Override
        public Principal getUserPrincipal() {
            String now = RUNS.containsKey(key) ? "after" : "before";
            if (!now.equals(whenKnown)) {
                throw new IllegalStateException("This thread knows no user");
            }
            return () -> "tester";
        }

        @Override
        public boolean isUserInRole(String role) {
            return false;
        }

        @Override
        public boolean isSecure() {
            return false;
        }

        @Override
        public String getAuthenticationScheme() {
            return BASIC_AUTH;
        }
    }
}
