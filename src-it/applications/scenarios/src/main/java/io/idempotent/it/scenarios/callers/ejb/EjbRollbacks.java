// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.scenarios.callers.ejb;

import jakarta.ejb.Stateless;
import jakarta.inject.Inject;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Response;

import io.idempotent.AnonymousAccess;
import io.idempotent.Idempotent;
import io.idempotent.KeyType;
import io.idempotent.OnErrorStatus;
import io.idempotent.it.scenarios.callers.Rollback;
import io.idempotent.it.scenarios.callers.Rollbacks;

/** Each {@link Rollback.Endpoint} that is an EJB. */
@Stateless
@Path("rollbacks-ejb")
@Produces("text/plain")
public class EjbRollbacks {
    @Inject
    Rollbacks rollbacks;

    @POST
    @Path("EJB_HEADER/{event}")
    @Idempotent(
            name = "rollbacks-ejb-header",
            type = KeyType.HEADER,
            anonymous = AnonymousAccess.ALLOW,
            onErrorStatus = OnErrorStatus.ROLL_BACK)
    public Response header(@PathParam("event") String event) throws Exception {
        return rollbacks.serve(event);
    }

    @POST
    @Path("EJB_EXPRESSION/{event}")
    @Idempotent(name = "rollbacks-ejb-expression", key = "#{event}", onErrorStatus = OnErrorStatus.ROLL_BACK)
    public Response expression(@PathParam("event") String event) throws Exception {
        return rollbacks.serve(event);
    }

    @POST
    @Path("EJB/{event}")
    public Response plain(@PathParam("event") String event) throws Exception {
        return rollbacks.serve(event);
    }
}
