// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.scenarios.ee;

import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;

import io.idempotent.it.scenarios.CheckedFailure;
import io.idempotent.it.scenarios.End;
import io.idempotent.it.scenarios.Receipt;

/** The contract of one EJB. RESTEasy on Open Liberty finds that bean by it, so no other one may implement it. */
public interface EnterpriseApi {

    /**
     * Books.
     *
     * @param end how the execution ends
     * @param body the name of the effect
     * @return the receipt
     * @throws CheckedFailure where that is the end
     */
    @POST
    @Path("bookings/{end}")
    @Consumes("text/plain")
    @Produces("application/json")
    Receipt book(@PathParam("end") End end, String body) throws CheckedFailure;
}
