// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.guarantee.kit;

import jakarta.ejb.Stateless;
import jakarta.inject.Inject;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.QueryParam;

import io.idempotent.Idempotent;
import io.idempotent.KeyType;

@Path("sales/EJB_HEADER")
@Stateless
public class SalesEjb {
    @Inject
    Programs programs;

    @Idempotent(
            name = "ejb",
            key = "#{id}",
            payload = {})
    public void sell(Program program, String id) {
        programs.run(program, id);
    }

    @POST
    @Idempotent(name = "ejb-header", type = KeyType.HEADER)
    public void sellByHeader(@QueryParam("program") Program program, @QueryParam("id") String id) {
        programs.run(program, id);
    }
}
