// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package webhooks;

import java.math.BigDecimal;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;

import io.idempotent.Idempotent;
import io.idempotent.outbox.Outbox;

/** Commits an order together with its message, which is published afterwards. */
@Path("orders")
@RequestScoped
public class OrderResource {
    public record Order(String number, BigDecimal amount) {}

    public record OrderPlaced(String number) {}

    @Inject
    Ledger ledger;

    @Inject
    Outbox outbox;

    @POST
    @Consumes("application/json")
    @Transactional
    @Idempotent(name = "place-order", key = "#{order.number}", payload = "#{order.amount}")
    public void place(Order order) {
        ledger.add(order.number(), order.amount());
        outbox.add(new OrderPlaced(order.number()));
    }
}
