// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package shop;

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

    @Inject
    Customer customer;

    @POST
    @Produces("text/plain; charset=UTF-8")
    @Transactional
    @Idempotent(name = "place-order", type = KeyType.TOKEN)
    public Response order(@FormParam("article") String article, @FormParam("amount") String amount) {
        try {
            CustomerOrder order = orders.book(OrderForm.parse(customer.getId(), article, amount));
            return Response.ok(order.getConfirmation()).build();
        } catch (InvalidOrderException invalid) {
            return Response.status(400).entity(invalid.getMessage()).build();
        } catch (OutOfStockException rejected) {
            return Response.status(409).entity(rejected.getMessage()).build();
        }
    }
}
