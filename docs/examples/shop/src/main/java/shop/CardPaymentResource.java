// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package shop;

import java.math.BigDecimal;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;

import io.idempotent.Idempotent;
import io.idempotent.KeyType;
import io.idempotent.jaxrs.RequestComparison;

/** A header selects the account, and each try of a payment has a new timestamp and a new cryptogram. */
@Path("card-payments")
@RequestScoped
public class CardPaymentResource {
    public record Card(String token, String cryptogram) {}

    public record CardPayment(BigDecimal amount, Card card, String sentAt) {}

    @Inject
    Ledger ledger;

    @POST
    @Consumes("application/json")
    @Transactional
    @Idempotent(name = "pay-by-card", type = KeyType.HEADER)
    @RequestComparison(
            headers = "X-Account",
            ignoredFields = {"sentAt", "card.cryptogram"})
    public void pay(@HeaderParam("X-Account") String account, CardPayment payment) {
        ledger.add(account, payment.amount());
    }
}
