// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.restarts;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.ApplicationPath;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Application;

/** Works on order 1. */
@Path("parcels")
@RequestScoped
@Produces("text/plain")
public class ParcelResource {
    /** Lets the server find the resource. */
    @ApplicationPath("api")
    public static class Api extends Application {}

    @Inject
    Parcels parcels;

    @GET
    public String ready() {
        return "ready";
    }

    @GET
    @Path("ship")
    public String ship() {
        parcels.ship(1);
        return "shipped";
    }

    @GET
    @Path("weigh")
    public String addWeight() {
        parcels.addWeight(1);
        return "weighed";
    }
}
