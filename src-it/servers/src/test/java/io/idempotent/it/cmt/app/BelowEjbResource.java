// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.cmt.app;

import jakarta.annotation.Resource;
import jakarta.ejb.SessionContext;
import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.inject.Inject;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;

import io.idempotent.Idempotency;
import io.idempotent.TransactionBoundary;

/** An EJB that books before and after a call whose transaction begins below it. */
@Stateless
@Path("below-ejb")
@Produces("text/plain")
public class BelowEjbResource {
    @Inject
    CdiDesk desk;

    @Inject
    Books books;

    @Inject
    Idempotency idempotency;

    @Resource
    SessionContext context;

    @POST
    @Path("rolling-back/{way}/{key}")
    public String rollingBack(
            @PathParam("way") String way, @PathParam("key") String key, @QueryParam("fails") boolean fails) {
        String outcome = notSupported(way, key, fails);
        context.setRollbackOnly();
        return outcome;
    }

    @POST
    @Path("not-supported/{way}/{key}")
    @TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
    public String notSupported(
            @PathParam("way") String way, @PathParam("key") String key, @QueryParam("fails") boolean fails) {
        books.add("caller-" + key);
        try {
            switch (way) {
                case "required" -> desk.required(key, fails);
                case "reserved" -> desk.reserved(key, fails);
                case "new" -> desk.requiresNew(key, fails);
                case "joined" -> desk.inTransaction(() -> desk.required(key, fails));
                default ->
                    idempotency
                            .operation("below-ejb-" + way)
                            .transaction(TransactionBoundary.valueOf(way))
                            .build()
                            .key(key)
                            .run(() -> desk.book(key, fails));
            }
            return "booked";
        } catch (Exception failure) {
            return String.valueOf(failure.getMessage());
        } finally {
            books.add("caller-" + key);
        }
    }
}
