// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.server.quarkus;

/**
 * Names {@code RestResponse}, the response class of Quarkus REST. The HTTP module stores it like the standard JAX-RS
 * {@code Response}.
 *
 * <p>Products: Quarkus 3.33. Tests: {@code QuarkusIT.sameResponsesWithJackson}.
 */
public final class RestResponses {
    /** The fully qualified name of Quarkus's {@code RestResponse}. */
    public static final String TYPE = "org.jboss.resteasy.reactive.RestResponse";

    private RestResponses() {}
}
