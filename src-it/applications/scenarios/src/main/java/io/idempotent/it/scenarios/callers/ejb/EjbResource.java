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
import io.idempotent.it.scenarios.callers.Failures;

/** An EJB under the default rules, which serves requests. */
@Stateless
@Path("defaults-ejb")
@Produces("text/plain")
public class EjbResource {
    @Inject
    Failures failures;

    @POST
    @Path("request/{ending}/{event}")
    @Idempotent(name = "defaults-ejb-request", type = KeyType.OPTIONAL_HEADER, anonymous = AnonymousAccess.ALLOW)
    public Response request(@PathParam("ending") String ending, @PathParam("event") String event) throws Exception {
        return failures.writeAndFail(ending, event, EjbDesk.exception(ending));
    }

    @POST
    @Path("claimed/{ending}/{event}")
    @Idempotent(
            name = "defaults-ejb-claimed",
            key = "#{event}",
            payload = {})
    public String claimed(@PathParam("ending") String ending, @PathParam("event") String event) throws Exception {
        return String.valueOf(
                failures.writeAndFail(ending, event, EjbDesk.exception(ending)).getStatus());
    }
}
