// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.guarantee.threads;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;

import io.idempotent.IdempotencyDatasource;
import io.idempotent.Idempotent;

/** Names a second datasource, so that the library probes both on threads of their own. */
@Path("loans")
@ApplicationScoped
public class Loans {
    public static final String DATASOURCE = "java:app/jdbc/second";

    @POST
    @Path("{name}")
    @Transactional
    @Idempotent(key = "#{name}")
    @IdempotencyDatasource(DATASOURCE)
    public void lend(@PathParam("name") String name) {}
}
