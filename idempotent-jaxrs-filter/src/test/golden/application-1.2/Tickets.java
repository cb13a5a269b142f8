// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package shop;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.util.Map;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import jakarta.ws.rs.NameBinding;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerResponseContext;
import jakarta.ws.rs.container.ContainerResponseFilter;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.ext.Provider;

import io.idempotent.AnonymousAccess;
import io.idempotent.Idempotent;
import io.idempotent.KeyType;

import static shop.Shop.ran;

/** Endpoints that hide nothing, and whose responses exact replay binds to their first caller. */
@Path("tickets")
@Produces("application/json")
@ApplicationScoped
public class Tickets {
    public record Ticket(String id) {}

    @POST
    @Path("entity")
    @Transactional(rollbackOn = Exception.class)
    @Idempotent(name = "ticket-entity", key = "#{key}")
    public Ticket entity(@QueryParam("key") String key) {
        return ran(new Ticket("T-1"));
    }

    @POST
    @Path("response")
    @Transactional(rollbackOn = Exception.class)
    @Idempotent(name = "ticket-response", key = "#{key}")
    public Response response(@QueryParam("key") String key) {
        return Response.status(201).entity(ran(new Ticket("T-1"))).build();
    }

    @POST
    @Path("map")
    @Transactional(rollbackOn = Exception.class)
    @Idempotent(name = "ticket-map", key = "#{key}")
    public Map<String, Object> map(@QueryParam("key") String key) {
        return Map.of("ticket", ran(new Ticket("T-1")));
    }

    @POST
    @Path("null")
    @Shared
    @Transactional(rollbackOn = Exception.class)
    @Idempotent(name = "ticket-null", key = "#{key}")
    public Ticket none(@QueryParam("key") String key) {
        return ran(null);
    }

    @POST
    @Path("shared")
    @Shared
    @Transactional(rollbackOn = Exception.class)
    @Idempotent(name = "ticket-shared", key = "#{key}")
    public Response shared(@QueryParam("key") String key) {
        return Response.status(201).entity(ran(new Ticket("T-1"))).build();
    }

    @POST
    @Path("header")
    @Shared
    @Transactional(rollbackOn = Exception.class)
    @Idempotent(name = "ticket-header", type = KeyType.HEADER, anonymous = AnonymousAccess.ALLOW)
    public Ticket header() {
        return ran(new Ticket("T-1"));
    }

    @POST
    @Path("declared")
    @Accounts.Held
    @Transactional(rollbackOn = Exception.class)
    @Idempotent(name = "ticket-declared", type = KeyType.HEADER, anonymous = AnonymousAccess.ALLOW)
    public Ticket declared() {
        return ran(new Ticket("T-1"));
    }

    @NameBinding
    @Retention(RetentionPolicy.RUNTIME)
    public @interface Shared {}

    /** Only adds a header, but is not declared as repeatable. */
    @Provider
    @Shared
    public static class Cors implements ContainerResponseFilter {
        @Override
        public void filter(ContainerRequestContext request, ContainerResponseContext response) {
            response.getHeaders().putSingle("Access-Control-Allow-Origin", "*");
        }
    }
}
