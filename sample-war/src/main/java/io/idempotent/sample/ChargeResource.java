// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.sample;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;

import io.idempotent.Durability;
import io.idempotent.IdempotencyContext;
import io.idempotent.Idempotent;
import io.idempotent.KeyType;
import io.idempotent.Recovery;
import io.idempotent.sample.ledger.Book;
import io.idempotent.sample.ledger.Receipt;

/**
 * Charges a customer's card. No rollback returns the money, so a charge whose response is lost stays in doubt until the
 * {@link ChargeReconciler} or an operator has found out what happened. The bank lists the charge under its child key,
 * which the console shows.
 *
 * <p>The client chooses the key, so a request with a new key charges again. To charge an order only once, even if the
 * customer tries another card, take the key from the order as docs/examples/checkout does.
 */
@Path("charges")
@RequestScoped
public class ChargeResource {
    @Inject
    BookingService bookings;

    @Inject
    IdempotencyContext context;

    @POST
    @Consumes(MediaType.APPLICATION_JSON)
    @Produces(MediaType.APPLICATION_JSON)
    @Idempotent(
            name = ChargeReconciler.OPERATION,
            type = KeyType.HEADER,
            durability = Durability.DURABLE,
            recovery = Recovery.RECONCILE,
            childKeys = "bank",
            lease = "PT5S")
    public Receipt charge(Sale charge) {
        return bookings.charge(Book.GUARDED, charge, context.childKey("bank"));
    }
}
