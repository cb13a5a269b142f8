// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.warehouse.app;

import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.UUID;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;

import io.idempotent.Idempotent;
import io.idempotent.KeyType;
import io.idempotent.jaxrs.RequestComparison;

/** Has a path for each {@link Kind}. */
@Path("warehouse")
@Produces("text/plain")
@RequestScoped
@RequestComparison(ignoredHeaders = WarehouseResource.FAIL)
public class WarehouseResource {
    /** Asks for a rollback. This is a header, because a retry with another query would count as another request. */
    public static final String FAIL = "X-Fail";

    @Inject
    Bookings bookings;

    @Inject
    Facade facade;

    @Inject
    Stock stock;

    @QueryParam("key")
    String key = "";

    @QueryParam("article")
    List<String> articles = List.of();

    @QueryParam("jpa")
    boolean usesJpa;

    @QueryParam("millis")
    int millis;

    @Context
    HttpHeaders headers;

    @GET
    public String ready() {
        return "ready";
    }

    @POST
    @Path("slow-query")
    public void runSlowQuery() throws SQLException {
        stock.occupyConnection(Duration.ofSeconds(1));
    }

    @POST
    @Path("scan")
    public void scanLabels() throws Exception {
        bookings.scanLabels();
    }

    @POST
    @Path("TRANSFER")
    @Transactional
    @Idempotent(name = "transfer", type = KeyType.HEADER)
    public String transfer() {
        return bookings.transfer(newSlip());
    }

    @POST
    @Path("ORDER")
    @Transactional
    @Idempotent(name = "order", type = KeyType.TOKEN)
    public String order() {
        return bookings.order(newSlip());
    }

    @POST
    @Path("{kind}")
    public String book(@PathParam("kind") Kind kind) throws Exception {
        Slip slip = newSlip();
        return switch (kind) {
            case RESTOCK -> bookings.restock(slip);
            case RESTOCK_AND_MAIL -> bookings.restockAndMail(slip);
            case RESTOCK_IN_EJB -> facade.call(() -> bookings.restock(slip));
            case RESTOCK_AFTER_READ -> facade.readAndCall(slip.article(), () -> bookings.restock(slip));
            case RECEIVE -> bookings.receive(slip);
            case RECEIVE_IN_EJB -> facade.call(() -> bookings.receive(slip));
            case IMPORT -> bookings.importEach(slip);
            case JOB -> bookings.runJob(slip);
            case REPRICE -> bookings.reprice(slip);
            case REPRICE_IN_EJB -> facade.call(() -> bookings.reprice(slip));
            case REPRICE_AFTER_READ -> facade.readAndCall(slip.article(), () -> bookings.reprice(slip));
            case RECOUNT -> bookings.recount(slip);
            case RECOUNT_IN_EJB -> facade.call(() -> bookings.recount(slip));
            case RECOUNT_AFTER_READ -> facade.readAndCall(slip.article(), () -> bookings.recount(slip));
            case TRANSFER, ORDER -> throw new IllegalArgumentException(kind + " has its own resource method");
        };
    }

    private Slip newSlip() {
        boolean fails = Boolean.parseBoolean(headers.getHeaderString(FAIL));
        return new Slip(
                key, List.copyOf(articles), UUID.randomUUID().toString(), usesJpa, Duration.ofMillis(millis), fails);
    }
}
