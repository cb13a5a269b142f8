// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.sample;

import java.net.URI;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;

import io.idempotent.Durability;
import io.idempotent.Idempotent;
import io.idempotent.KeyType;
import io.idempotent.sample.ledger.Book;
import io.idempotent.sample.ledger.Ledger;
import io.idempotent.sample.ledger.LedgerEntry;
import io.idempotent.sample.ledger.Receipt;

/**
 * Takes orders. A client first gets a one-time token from {@code idempotent/token} and sends it with the order, so an
 * order that is sent twice is booked once.
 */
@Path("orders")
@RequestScoped
public class OrderResource {
    @Inject
    BookingService bookings;

    @Inject
    Ledger ledger;

    @POST
    @Consumes(MediaType.APPLICATION_JSON)
    @Produces(MediaType.APPLICATION_JSON)
    @Transactional
    @Idempotent(name = "order", type = KeyType.TOKEN, durability = Durability.DURABLE)
    public Response submit(Sale order) {
        Receipt receipt = bookings.order(Book.GUARDED, order);
        return Response.created(URI.create("orders/" + receipt.entryId()))
                .entity(receipt)
                .build();
    }

    @GET
    @Path("{id}")
    @Produces(MediaType.APPLICATION_JSON)
    public LedgerEntry show(@PathParam("id") String entryId) {
        return ledger.find(Book.GUARDED, entryId).orElseThrow(NotFoundException::new);
    }
}
