// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.archive.module;

import jakarta.ejb.EJB;
import jakarta.enterprise.context.RequestScoped;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;

/** Calls the EJB jar from the web module. */
@Path("payments")
@RequestScoped
public class PaymentDesk {
    @EJB
    Payments payments;

    @POST
    @Path("{order}")
    public String pay(@PathParam("order") String order) {
        return payments.pay(order);
    }
}
