// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package migration;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;

import io.idempotent.Idempotent;
import io.idempotent.KeyType;

/** Reads one database, and writes to another. */
@Path("catalog")
@RequestScoped
@Produces("text/plain")
public class CatalogResource {
    @Inject
    OrderService orders;

    @Inject
    Journal journal;

    @Inject
    Catalog catalog;

    @POST
    @Path("before")
    public void before(@QueryParam("order") String order) {
        journal.add(order, "placed for " + catalog.price());
    }

    @POST
    @Path("in-service")
    public void inService(@QueryParam("order") String order) {
        orders.addEntry(order, "placed for " + catalog.price());
    }

    @POST
    @Path("harmed")
    @Transactional
    @Idempotent(name = "catalog-harmed", type = KeyType.OPTIONAL_HEADER)
    public void harmed(@QueryParam("order") String order) {
        before(order);
    }

    @POST
    @Path("cured")
    @Transactional
    @Idempotent(name = "catalog-cured", type = KeyType.OPTIONAL_HEADER)
    public void cured(@QueryParam("order") String order) {
        journal.add(order, "placed for " + catalog.priceOutsideTransaction());
    }
}
