// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.sample;

import java.util.Optional;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;

import io.idempotent.Durability;
import io.idempotent.Idempotent;
import io.idempotent.KeyType;
import io.idempotent.sample.http.Problem;
import io.idempotent.sample.ledger.Book;
import io.idempotent.sample.ledger.Receipt;

/** An API for other systems. They send an {@code Idempotency-Key} with each transfer, and retry until they get a response. */
@Path("transfers")
@RequestScoped
public class TransferResource {
    /** A final response, so it is stored and replayed like a success. */
    private static final int LIMIT_EXCEEDED = 422;

    @Inject
    BookingService bookings;

    @POST
    @Consumes(MediaType.APPLICATION_JSON)
    @Produces(MediaType.APPLICATION_JSON)
    @Transactional
    @Idempotent(
            name = "transfer",
            type = KeyType.HEADER,
            replayStatuses = LIMIT_EXCEEDED,
            durability = Durability.DURABLE)
    public Response transfer(Sale transfer) {
        return response(bookings.transfer(Book.GUARDED, transfer));
    }

    public static Response response(Optional<Receipt> receipt) {
        return receipt.map(Response::ok)
                .orElseGet(() -> Problem.of(LIMIT_EXCEEDED, "Unprocessable Content")
                        .with("detail", "The amount is higher than a transfer may be. Nothing was booked.")
                        .response())
                .build();
    }
}
