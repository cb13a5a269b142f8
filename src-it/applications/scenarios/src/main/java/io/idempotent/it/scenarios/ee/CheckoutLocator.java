// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.scenarios.ee;

import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import jakarta.ws.rs.Path;

/** Locates the sub-resources. */
@Path("checkout-located")
@Dependent
public class CheckoutLocator {
    @Inject
    LocatedCheckout ejb;

    @Inject
    SessionCheckout session;

    @Path("ejb")
    public LocatedCheckout ejb() {
        return ejb;
    }

    @Path("session")
    public SessionCheckout session() {
        return session;
    }
}
