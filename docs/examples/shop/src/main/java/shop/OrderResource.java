// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package shop;

import java.math.BigDecimal;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import jakarta.ws.rs.FormParam;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Response;

import io.idempotent.Idempotent;
import io.idempotent.KeyType;

/** The key is a one-time token, which {@code order.js} fetches. */
@Path("orders")
@RequestScoped
public class OrderResource {
    @Inject
    Orders orders;

    @POST
    @Produces("text/plain")
    @Transactional
    @Idempotent(name = "place-order", type = KeyType.TOKEN)
    public Response order(@FormParam("article") String article, @FormParam("amount") BigDecimal amount) {
        try {
            return Response.ok("Ordered: " + orders.book(new Orders.Form(article, amount)))
                    .build();
        } catch (OutOfStockException rejected) {
            return Response.status(409).entity(rejected.getMessage()).build();
        }
    }
}
