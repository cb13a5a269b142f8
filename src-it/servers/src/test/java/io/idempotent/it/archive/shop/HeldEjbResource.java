// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.archive.shop;

import jakarta.ejb.Stateless;
import jakarta.inject.Inject;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;

import io.idempotent.Idempotent;
import io.idempotent.KeyType;
import io.idempotent.it.scenarios.HeldWork;
import io.idempotent.it.scenarios.Receipt;

/** An EJB whose request runs into the shutdown. */
@Path("held/ejb")
@Stateless
public class HeldEjbResource {
    @Inject
    HeldWork work;

    @POST
    @Path("{key}")
    @Produces("application/json")
    @Idempotent(name = "held-ejb", type = KeyType.HEADER)
    public Receipt book(@PathParam("key") String key) {
        return work.book(key);
    }
}
