// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.scenarios.ee;

import jakarta.ws.rs.POST;
import jakarta.ws.rs.core.Response;

/** Has the annotations of the resource method. */
public interface CheckoutApi {
    @POST
    Response serve(String request);
}
