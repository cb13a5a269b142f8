// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package migration;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;

/** Returns an order's committed entries in alphabetical order. */
@Path("journal")
@RequestScoped
public class JournalResource {
    @Inject
    Journal journal;

    @GET
    @Produces("text/plain")
    public String read(@QueryParam("order") String order) {
        return String.join(", ", journal.read(order));
    }
}
