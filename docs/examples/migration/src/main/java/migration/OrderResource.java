// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package migration;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;

/** Leaves the transaction in the service, and passes the key to it. */
@Path("orders")
@RequestScoped
@Produces("text/plain")
public class OrderResource {
    @Inject
    OrderService orders;

    @POST
    public String place(@QueryParam("order") String order) {
        return orders.place(order).id;
    }
}
