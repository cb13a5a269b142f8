// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package transfers;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;

/** Returns how often a transfer was booked. */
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
