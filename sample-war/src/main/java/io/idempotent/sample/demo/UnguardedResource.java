// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.sample.demo;

import java.net.URI;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;

import io.idempotent.sample.BookingService;
import io.idempotent.sample.Notification;
import io.idempotent.sample.Sale;
import io.idempotent.sample.TransferResource;
import io.idempotent.sample.http.Require;
import io.idempotent.sample.ledger.Book;
import io.idempotent.sample.ledger.Receipt;
import io.idempotent.sample.ledger.VoucherNumbers;

/** The application's endpoints without {@code @Idempotent} and without the signature check, for comparison. */
@Path("unguarded")
@ApplicationScoped
@Consumes(MediaType.APPLICATION_JSON)
@Produces(MediaType.APPLICATION_JSON)
public class UnguardedResource {
    @Inject
    BookingService bookings;

    @Inject
    UnguardedPaymentService payments;

    @Inject
    VoucherNumbers vouchers;

    @POST
    @Path("callbacks/{channel}")
    public Receipt receive(@PathParam("channel") String channel, Notification notification) {
        Require.channel(channel);
        // As a key part, the library checks this length.
        Require.text("notifyId", notification.notifyId(), 255);
        return payments.book(channel, notification, vouchers.nextNumber(Book.UNGUARDED));
    }

    @POST
    @Path("orders")
    @Transactional
    public Response submit(Sale order) {
        Receipt receipt = bookings.order(Book.UNGUARDED, order);
        return Response.created(URI.create("orders/" + receipt.entryId()))
                .entity(receipt)
                .build();
    }

    @POST
    @Path("transfers")
    @Transactional
    public Response transfer(Sale transfer) {
        return TransferResource.response(bookings.transfer(Book.UNGUARDED, transfer));
    }

    @POST
    @Path("charges")
    public Receipt charge(Sale charge) {
        return bookings.charge(Book.UNGUARDED, charge, charge.number());
    }
}
