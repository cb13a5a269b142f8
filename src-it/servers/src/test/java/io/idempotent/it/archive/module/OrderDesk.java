// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.archive.module;

import java.util.UUID;

import jakarta.enterprise.context.RequestScoped;
import jakarta.transaction.Transactional;
import jakarta.ws.rs.ApplicationPath;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Application;

import io.idempotent.Idempotent;
import io.idempotent.KeyType;

/** Takes orders. */
@Path("orders")
@RequestScoped
@Produces("text/plain")
public class OrderDesk {
    /** Everything is found by scanning. */
    @ApplicationPath("api")
    public static class Module extends Application {}

    @GET
    public String ready() {
        return "ready";
    }

    /**
     * Takes one.
     *
     * @param order what is ordered
     * @return another number each time
     */
    @POST
    @Transactional
    @Idempotent(type = KeyType.HEADER)
    public String take(String order) {
        return order + ' ' + UUID.randomUUID();
    }
}
