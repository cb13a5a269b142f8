// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.datasources;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;

/** The part of {@code Lending} that needs EJBs. */
@Path("fines")
@Produces("text/plain")
@ApplicationScoped
public class Fines {
    @Inject
    Cashier cashier;

    @POST
    public String fine(String id) {
        return cashier.fine(id);
    }
}
