// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.scenarios;

import java.util.Optional;
import java.util.UUID;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.RequestScoped;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.WebApplicationException;
import jakarta.ws.rs.core.Response;

import io.idempotent.IdempotencyRecords;
import io.idempotent.Idempotent;
import io.idempotent.KeyType;
import io.idempotent.spi.TenantResolver;

/** Has the programs that a new user writes first, without any option. */
@Path("plain")
@RequestScoped
@Produces("text/plain")
public class PlainDefaultsResource {
    private static final String RELEASED = "released";

    @Inject
    Service service;

    @Inject
    Effects effects;

    @Inject
    IdempotencyRecords records;

    @Inject
    Instance<TenantResolver> tenants;

    /** Has the transactions, as the services of most applications do. */
    @ApplicationScoped
    public static class Service {
        @Inject
        Work work;

        @Transactional
        @Idempotent(type = KeyType.HEADER)
        public String pay(String effect) throws CheckedFailure {
            return work.perform(effect, "1", End.NORMAL).id();
        }

        @Transactional
        @Idempotent(key = "#{key}")
        public void failFirst(String key) throws CheckedFailure {
            work.perform(key, "1", End.CHECKED_FIRST);
        }

        @Transactional
        @Idempotent(name = RELEASED, key = "#{key}")
        public void book(String key) throws CheckedFailure {
            work.perform(key, "1", End.NORMAL);
        }
    }

    @POST
    @Path("bare")
    @Transactional
    @Idempotent
    public String bare(String effect) {
        effects.add(effect);
        return UUID.randomUUID().toString();
    }

    @POST
    @Path("service")
    public String throughService(String effect) throws CheckedFailure {
        return service.pay(effect);
    }

    @POST
    @Path("caught/{key}")
    @Transactional
    public String catchFailure(@PathParam("key") String key) {
        try {
            service.failFirst(key);
            return "booked";
        } catch (CheckedFailure failure) {
            return "caught";
        }
    }

    @POST
    @Path("status/{key}")
    @Transactional
    @Idempotent(
            key = "#{key}",
            payload = {})
    public Response respond(@PathParam("key") String key, @QueryParam("status") int status) {
        effects.add(key);
        return Response.status(status).entity(UUID.randomUUID().toString()).build();
    }

    @POST
    @Path("booked/{key}")
    public void book(@PathParam("key") String key) throws CheckedFailure {
        service.book(key);
    }

    @POST
    @Path("released/{key}")
    @Transactional
    public void release(@PathParam("key") String key, @QueryParam("fails") boolean fails) {
        Optional<String> tenant = tenants.isResolvable() ? tenants.get().tenant() : Optional.empty();
        String id = records.find(RELEASED, tenant, Optional.empty(), key)
                .orElseThrow()
                .id();
        records.runAgain(id, "tester", "the booking is cancelled");
        if (fails) {
            throw new WebApplicationException(Response.Status.PAYMENT_REQUIRED);
        }
    }
}
