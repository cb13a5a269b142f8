// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.sample;

import java.io.InputStream;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;

import io.idempotent.Durability;
import io.idempotent.Idempotent;
import io.idempotent.KeyType;
import io.idempotent.Recovery;

/**
 * Where a shop has a customer's card charged. No rollback gives the money back: a charge whose answer is lost is in doubt
 * until a reconciler or an operator has found out.
 */
@Path("charges")
@RequestScoped
public class ChargeResource {
    @Inject
    Trade trade;

    /**
     * Charges a card. The books stand for those of the bank, which no transaction of this server spans.
     *
     * @param body {@code number} and {@code amount} as JSON
     * @return the receipt
     */
    @POST
    @Consumes(MediaType.APPLICATION_JSON)
    @Produces(MediaType.APPLICATION_JSON)
    @Idempotent(
            name = BankReport.OPERATION,
            type = KeyType.HEADER,
            durability = Durability.DURABLE,
            recovery = Recovery.RECONCILE,
            lease = "PT5S")
    public Receipt charge(InputStream body) {
        return trade.charge(Book.GUARDED, RequestBody.json(body));
    }
}
