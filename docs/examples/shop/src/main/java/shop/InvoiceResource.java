// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package shop;

import java.math.BigDecimal;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;

import io.idempotent.Idempotent;
import io.idempotent.KeyType;

/** An endpoint whose older clients send no key. */
@Path("invoices")
@RequestScoped
public class InvoiceResource {
    public record Invoice(String number, BigDecimal amount) {}

    @Inject
    Ledger ledger;

    @POST
    @Consumes("application/json")
    @Transactional
    @Idempotent(name = "pay-invoice", type = KeyType.OPTIONAL_HEADER)
    public void pay(Invoice invoice) {
        ledger.add(invoice.number(), invoice.amount());
    }
}
