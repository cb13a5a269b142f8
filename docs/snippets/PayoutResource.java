// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package shop;

import java.math.BigDecimal;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import jakarta.ws.rs.ForbiddenException;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;

import io.idempotent.Idempotent;
import io.idempotent.KeyType;

/** Pays small amounts, and holds the order for a review if the amount is large. */
@Path("payouts")
@RequestScoped
public class PayoutResource {
    private static final long LIMIT = 1000;

    @Inject
    Ledger ledger;

    @Inject
    Holds holds;

    @POST
    @Path("{order}/{amount}")
    @Transactional
    @Idempotent(name = "pay-out", type = KeyType.OPTIONAL_HEADER)
    public void payOut(@PathParam("order") String order, @PathParam("amount") long amount) {
        if (amount > LIMIT) {
            holds.place(order);
            throw new ForbiddenException();
        }
        ledger.add(order, BigDecimal.valueOf(amount));
    }
}
