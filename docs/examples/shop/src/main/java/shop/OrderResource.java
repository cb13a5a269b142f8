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
import jakarta.ws.rs.Produces;

import io.idempotent.Idempotent;
import io.idempotent.KeyType;

/** The key is a one-time token, which {@code order.html} fetches. */
@Path("orders")
@RequestScoped
public class OrderResource {
    public record Order(String number, BigDecimal amount) {}

    public record Confirmation(String number) {}

    @Inject
    Ledger ledger;

    @POST
    @Consumes("application/json")
    @Produces("application/json")
    @Transactional
    @Idempotent(name = "place-order", type = KeyType.TOKEN)
    public Confirmation order(Order order) {
        ledger.add(order.number(), order.amount());
        return new Confirmation(order.number());
    }
}
