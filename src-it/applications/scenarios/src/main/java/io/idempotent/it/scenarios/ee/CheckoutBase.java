// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.scenarios.ee;

import jakarta.inject.Inject;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.core.Response;

import io.idempotent.it.scenarios.Checkout;

/** Declares a resource method for an EJB. */
public abstract class CheckoutBase {
    @Inject
    Checkout checkout;

    @POST
    public Response serve(String request) {
        return checkout.serve(request);
    }
}
