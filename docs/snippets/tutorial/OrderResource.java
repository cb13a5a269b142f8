// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package shop;

import java.io.InputStream;
import java.math.BigDecimal;

import io.idempotent.*;
import jakarta.enterprise.context.*;
import jakarta.inject.*;
import jakarta.transaction.*;
import jakarta.ws.rs.*;

/** Serves an order form at {@code orders}, and places one order for each one-time token. */
@Path("orders")
@RequestScoped
public class OrderResource {
    @Inject
    Ledger ledger;

    @POST
    @Produces("text/plain")
    @Transactional
    @Idempotent(name = "place-order", type = KeyType.TOKEN, anonymous = AnonymousAccess.ALLOW)
    public String order(@FormParam("article") String article, @FormParam("amount") BigDecimal amount) {
        ledger.add(article, amount);
        return "Ordered: " + article + "\n";
    }

    /** Serves the form, because the application path "/" hides the files in src/main/webapp. */
    @GET
    @Produces("text/html")
    public InputStream form() {
        return OrderResource.class.getResourceAsStream("/order.html");
    }
}
