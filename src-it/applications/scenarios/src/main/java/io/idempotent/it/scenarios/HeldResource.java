// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.scenarios;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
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
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.ext.Provider;

import io.idempotent.Idempotent;
import io.idempotent.KeyType;
import io.idempotent.Recovery;
import io.idempotent.WhenInProgress;
import io.smallrye.common.annotation.Blocking;

/** Has each kind of request that a shutdown must finish. A JAX-RS provider renders every result. */
@Path("held")
@Produces("application/json")
@ApplicationScoped
public class HeldResource {
    @Inject
    HeldWork work;

    /** Returns how many requests have arrived. */
    @GET
    @Produces("text/plain")
    public String arrivals() {
        return String.valueOf(work.arrivals());
    }

    /** Books under a header key. Its duplicates wait. */
    @POST
    @Path("header/{key}")
    @Transactional
    @Idempotent(
            name = "held-header",
            type = KeyType.HEADER,
            whenInProgress = WhenInProgress.WAIT,
            waitLimit = "PT2M",
            lease = "PT2M")
    @Counted
    public Receipt header(@PathParam("key") String key) {
        return work.book(key);
    }

    /** Books under a token. */
    @POST
    @Path("token/{key}")
    @Transactional
    @Idempotent(name = "held-token", type = KeyType.TOKEN)
    public Receipt token(@PathParam("key") String key) {
        return work.book(key);
    }

    /** Books under a key expression, and stores a response. */
    @POST
    @Path("expression/{key}")
    @Transactional
    @Idempotent(name = "held-expression", key = "#{key}")
    public Response expression(@PathParam("key") String key) {
        return Response.ok(work.book(key)).build();
    }

    /** Books, and responds through a stage. */
    @POST
    @Path("stage/{key}")
    @Blocking
    @Idempotent(name = "held-stage", type = KeyType.HEADER, recovery = Recovery.RETRY)
    public CompletionStage<Receipt> stage(@PathParam("key") String key) {
        return CompletableFuture.completedFuture(work.book(key));
    }

    /** Books under a key expression. The sent response is stored after the call has ended. */
    @POST
    @Path("filtered/{key}")
    @Transactional
    @Idempotent(name = "held-filtered", key = "#{key}")
    @Stamped
    public Receipt filtered(@PathParam("key") String key) {
        return work.book(key);
    }

    /** Only calls an idempotent bean. */
    @POST
    @Path("service/{key}")
    @Delayed
    public Receipt service(@PathParam("key") String key) {
        return work.bookOnce(key);
    }

    private static String key(ContainerRequestContext request) {
        return Objects.requireNonNull(request.getUriInfo().getPathParameters().getFirst("key"));
    }

    /** Binds {@link DuplicateFilter}. */
    @NameBinding
    @Retention(RetentionPolicy.RUNTIME)
    public @interface Counted {}

    /** Binds {@link StampFilter}. */
    @NameBinding
    @Retention(RetentionPolicy.RUNTIME)
    public @interface Stamped {}

    /** Binds {@link DelayFilter}. */
    @NameBinding
    @Retention(RetentionPolicy.RUNTIME)
    public @interface Delayed {}

    /** Reports the arrival of a duplicate, which never reaches the method. */
    @Provider
    @Counted
    @ApplicationScoped
    public static class DuplicateFilter implements ContainerRequestFilter {
        @Inject
        HeldWork work;

        @Override
        public void filter(ContainerRequestContext request) {
            if (request.getHeaderString("X-Duplicate") != null) {
                work.arrive(key(request));
            }
        }
    }

    /** Holds a response, and changes it so that only the stored bytes can repeat it. */
    @Provider
    @Stamped
    @ApplicationScoped
    public static class StampFilter implements ContainerResponseFilter {
        @Inject
        HeldWork work;

        @Override
        public void filter(ContainerRequestContext request, ContainerResponseContext response) {
            if (response.getEntity() instanceof Receipt receipt) {
                work.awaitGate("response-" + key(request));
                response.setEntity(new Receipt(receipt.id(), receipt.key(), "stamp " + UUID.randomUUID()));
            }
        }
    }

    /** Holds a response. */
    @Provider
    @Delayed
    @ApplicationScoped
    public static class DelayFilter implements ContainerResponseFilter {
        @Inject
        HeldWork work;

        @Override
        public void filter(ContainerRequestContext request, ContainerResponseContext response) {
            work.awaitGate("response-" + key(request));
        }
    }
}
