// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.datasources.declared;

import java.util.UUID;

import jakarta.enterprise.context.RequestScoped;
import jakarta.transaction.Transactional;
import jakarta.ws.rs.ApplicationPath;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Application;

import io.idempotent.AnonymousAccess;
import io.idempotent.Idempotent;

/** Is the first endpoint of a new user. */
@Path("orders")
@RequestScoped
@Produces("text/plain")
public class FirstResource {
    /** Lets the server find the resource. */
    @ApplicationPath("api")
    public static class Api extends Application {}

    @GET
    public String ready() {
        return "ready";
    }

    @POST
    @Transactional
    @Idempotent(anonymous = AnonymousAccess.ALLOW)
    public String take(String order) {
        return order + ' ' + UUID.randomUUID();
    }
}
