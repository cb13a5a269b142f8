// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.scenarios.ee;

import jakarta.ejb.Stateless;
import jakarta.inject.Inject;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Response;

import io.idempotent.AnonymousAccess;
import io.idempotent.IdempotencyContext;
import io.idempotent.Idempotent;
import io.idempotent.it.scenarios.CheckedFailure;
import io.idempotent.it.scenarios.End;
import io.idempotent.it.scenarios.Receipt;
import io.idempotent.it.scenarios.Work;

/** A webhook whose transaction the container begins before any interceptor runs. */
@Path("enterprise-webhook/{status}")
@Stateless
public class EnterpriseWebhook {
    @Inject
    Work work;

    @Inject
    IdempotencyContext context;

    /**
     * Books, and takes that back unless the status is 200.
     *
     * @param id of the delivery
     * @param status of the response
     * @param body the name of the effect
     * @return the receipt
     * @throws CheckedFailure never
     */
    @POST
    @Consumes("text/plain")
    @Produces("application/json")
    @Idempotent(
            name = "enterprise-webhook",
            key = "#{id}",
            anonymous = AnonymousAccess.ALLOW,
            payload = {})
    public Response receive(@HeaderParam("webhook-id") String id, @PathParam("status") int status, String body)
            throws CheckedFailure {
        Receipt receipt = work.perform(body, "1", End.NORMAL);
        if (status != 200) {
            context.markNotDone();
        }
        return Response.status(status).entity(receipt).build();
    }
}
