// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package webhooks;

import java.math.BigDecimal;
import java.util.UUID;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.json.Json;
import jakarta.json.JsonObject;
import jakarta.transaction.Transactional;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;

import io.idempotent.Idempotent;

/**
 * Commits an order together with its message, which is published afterwards.
 *
 * <p>The message's id is random, because an order's number may not be valid in a header.
 */
@Path("orders")
@RequestScoped
public class OrderResource {
    public record Order(String number, BigDecimal amount) {}

    @Inject
    Ledger ledger;

    @Inject
    TaskQueue tasks;

    @POST
    @Consumes("application/json")
    @Transactional
    @Idempotent(name = "place-order", key = "#{order.number}", payload = "#{order.amount}")
    public void place(Order order) {
        ledger.add(order.number(), order.amount());
        JsonObject message =
                Json.createObjectBuilder().add("placed", order.number()).build();
        tasks.add(TaskQueue.OUTBOX, UUID.randomUUID().toString(), message.toString());
    }
}
