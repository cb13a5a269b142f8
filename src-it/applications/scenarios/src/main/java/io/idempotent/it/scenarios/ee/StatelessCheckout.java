// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.scenarios.ee;

import jakarta.ejb.Stateless;
import jakarta.inject.Inject;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Response;

import io.idempotent.it.scenarios.Checkout;

/** An EJB has a transaction without any annotation. */
@Path("checkout-ejb")
@Stateless
public class StatelessCheckout {
    @Inject
    Checkout checkout;

    @POST
    public Response serve(String request) {
        return checkout.serve(request);
    }
}
