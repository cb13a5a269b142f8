// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.scenarios.ee;

import jakarta.ejb.LocalBean;
import jakarta.ejb.Stateless;
import jakarta.inject.Inject;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Response;

import io.idempotent.it.scenarios.Checkout;

/** Its method has no JAX-RS annotation of its own. */
@Path("checkout-ejb-interface")
@Stateless
@LocalBean
public class ImplementingCheckout implements CheckoutApi {
    @Inject
    Checkout checkout;

    @Override
    public Response serve(String request) {
        return checkout.serve(request);
    }
}
