// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.scenarios.ee;

import jakarta.ejb.Singleton;
import jakarta.ws.rs.Path;

/** Inherits its resource method. */
@Path("checkout-ejb-inherited")
@Singleton
public class SingletonCheckout extends CheckoutBase {}
