// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package shop;

import jakarta.enterprise.context.*;
import jakarta.inject.*;
import jakarta.ws.rs.*;

/** Returns the number of an order's rows in the ledger. */
@Path("ledger")
@RequestScoped
public class LedgerResource {
    @Inject
    Ledger ledger;

    @GET
    @Path("{order}")
    @Produces("text/plain")
    public String rows(@PathParam("order") String order) {
        return ledger.rows(order) + "\n";
    }
}
