// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.scenarios.ee;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import jakarta.ws.rs.InternalServerErrorException;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;

import io.idempotent.Idempotent;
import io.idempotent.it.scenarios.Effects;

/** Writes after an EJB's own commit has run a task, and then rolls back. */
@Path("audited-failure/{key}")
@RequestScoped
public class AuditedResource {
    @Inject
    AuditLog audit;

    @Inject
    Effects effects;

    @POST
    @Transactional
    @Idempotent(name = "audited-failure", key = "#{key}")
    public void fail(@PathParam("key") String key) {
        audit.log(key + "-task");
        effects.add(key);
        throw new InternalServerErrorException();
    }
}
