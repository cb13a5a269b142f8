// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.scenarios.ee;

import java.io.Serializable;

import jakarta.enterprise.context.SessionScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.core.Response;

import io.idempotent.it.scenarios.Checkout;

/** Its passivating scope needs serializable interceptors. */
@SessionScoped
public class SessionCheckout implements Serializable {
    private static final long serialVersionUID = 1L;

    @Inject
    Checkout checkout;

    @POST
    @Transactional
    public Response serve(String request) {
        return checkout.serve(request);
    }
}
