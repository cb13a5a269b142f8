// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.bench;

import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerResponseContext;
import jakarta.ws.rs.container.ContainerResponseFilter;
import jakarta.ws.rs.ext.Provider;

/** Allows one origin, and is repeatable only if it is declared so. */
@Provider
public class CorsFilter implements ContainerResponseFilter {
    static final String ORIGIN = "https://shop.example";

    @Override
    public void filter(ContainerRequestContext request, ContainerResponseContext response) {
        // With this call, the library cannot prove that the filter only sets headers.
        request.setProperty("filtered", true);
        response.getHeaders().add("Vary", "Origin");
        if (ORIGIN.equals(request.getHeaderString("Origin"))) {
            response.getHeaders().putSingle("Access-Control-Allow-Origin", ORIGIN);
        }
    }
}
