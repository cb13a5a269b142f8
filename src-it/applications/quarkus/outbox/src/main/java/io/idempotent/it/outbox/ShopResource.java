// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.outbox;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import jakarta.ws.rs.ApplicationPath;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Application;

import io.idempotent.AnonymousAccess;
import io.idempotent.Idempotent;
import io.idempotent.outbox.Outbox;

/** The first service takes orders, and the second ships them. */
@Path("shop")
@RequestScoped
public class ShopResource {
    /** Lets the server find the resource. */
    @ApplicationPath("api")
    public static class Api extends Application {}

    /** Asks the second service to ship an order. */
    public record Placed(String order) {}

    @Inject
    Journal journal;

    @Inject
    Outbox outbox;

    @GET
    @Produces("text/plain")
    public String ready() {
        return "ready";
    }

    @POST
    @Path("orders")
    @Transactional
    @Idempotent(name = "place", anonymous = AnonymousAccess.ALLOW)
    public void place(String order) {
        journal.add("placed", order);
        outbox.add(new Placed(order));
        if (order.startsWith("failing")) {
            throw new IllegalStateException("The order fails after its message was added");
        }
    }

    @POST
    @Path("parcels")
    @Transactional
    @Idempotent(name = "ship", anonymous = AnonymousAccess.ALLOW)
    public void ship(String order) {
        journal.add("shipped", order);
    }
}
