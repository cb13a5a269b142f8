// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.existing;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Method;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;

import jakarta.annotation.PreDestroy;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.Dependent;
import jakarta.enterprise.context.RequestScoped;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.Default;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;

import io.idempotent.Idempotency;
import io.idempotent.IdempotencyEvent;
import io.idempotent.Idempotent;
import io.idempotent.IdempotentOperation;
import io.idempotent.KeyType;
import io.idempotent.Reconciles;
import io.idempotent.Recovery;
import io.idempotent.jaxrs.Rejection;
import io.idempotent.jaxrs.RejectionRenderer;
import io.idempotent.jaxrs.ReplayAuthorizer;
import io.idempotent.spi.DoubtfulAttempt;
import io.idempotent.spi.PrincipalResolver;
import io.idempotent.spi.Reconciler;
import io.idempotent.spi.TenantResolver;
import io.idempotent.spi.Verdict;

/** Has a call of each kind, and implements the library's interfaces with {@code @Dependent} beans. */
@Path("every")
@RequestScoped
@Produces(MediaType.TEXT_PLAIN)
public class EveryCall {
    @Inject
    Service service;

    @Inject
    Idempotency idempotency;

    @GET
    public int reconciled() {
        return Spi.RECONCILED.get();
    }

    @POST
    @Path("header")
    @Transactional
    @Idempotent(type = KeyType.OPTIONAL_HEADER)
    public String header(String body) {
        return body;
    }

    @POST
    @Path("token")
    @Transactional
    @Idempotent(type = KeyType.TOKEN)
    public String token(String body) {
        return body;
    }

    @POST
    @Path("methods/{key}")
    public String methods(@PathParam("key") String key) throws Exception {
        service.tick();
        IdempotentOperation<String> built =
                idempotency.operation("built", String.class).build();
        return service.order(key) + built.key(key).call(() -> key);
    }

    @POST
    @Path("doubt/{key}")
    public String doubt(@PathParam("key") String key) {
        try {
            return service.charge(key);
        } catch (UncheckedIOException expected) {
            return "in doubt";
        }
    }

    /** The library then asks the container's {@code Principal} bean, and rejects the call. */
    @POST
    @Path("guest")
    public String guest() {
        Spi.IS_GUEST.set(true);
        try {
            return service.order("guest");
        } finally {
            Spi.IS_GUEST.set(false);
        }
    }

    @ApplicationScoped
    public static class Service {
        @Idempotent(name = "tick", period = "1h")
        public void tick() {}

        @Transactional
        @Idempotent(key = "#{key}", includePrincipal = true)
        public String order(String key) {
            return key;
        }

        @Idempotent(name = "charge", key = "#{key}", recovery = Recovery.RECONCILE, lease = "3s")
        public String charge(String key) {
            throw new UncheckedIOException(new IOException("timeout"));
        }
    }

    @Dependent
    @Default
    @Reconciles("charge")
    public static class Spi
            implements PrincipalResolver, TenantResolver, Reconciler, ReplayAuthorizer, RejectionRenderer {
        private static final AtomicBoolean IS_GUEST = new AtomicBoolean();
        private static final AtomicInteger RECONCILED = new AtomicInteger();

        /** Weld retains a dependent bean only if it has something to destroy. */
        @PreDestroy
        void destroy() {}

        void observe(@Observes IdempotencyEvent event) {}

        @Override
        public Optional<String> principal() {
            return IS_GUEST.get() ? Optional.empty() : Optional.of("ann");
        }

        @Override
        public Optional<String> tenant() {
            return Optional.of("north");
        }

        @Override
        public Verdict reconcile(DoubtfulAttempt attempt) {
            RECONCILED.incrementAndGet();
            return Verdict.happened("charged", "the provider has it");
        }

        @Override
        public boolean mayReplay(ContainerRequestContext request, Method method) {
            return true;
        }

        @Override
        public void render(Rejection rejection, Response.ResponseBuilder response) {
            response.entity("rendered");
        }
    }
}
