// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package shop;

import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerResponseContext;
import jakarta.ws.rs.container.ContainerResponseFilter;
import jakarta.ws.rs.ext.Provider;

/**
 * Lets a page from another origin send a key, and see that a response is a replay. The library sees that this filter
 * only sets headers, so the commit can store each response.
 *
 * <p>Only one-time tokens need {@code X-Requested-With}. That header protects against CSRF, so allow it only for
 * origins that you trust.
 *
 * <p>For cookies, pass {@code credentials: "include"} to {@code fetchOnce} and {@code fetchToken}, and let this filter
 * send {@code Access-Control-Allow-Credentials: true}.
 *
 * <p>On Quarkus, you can list the headers in {@code quarkus.http.cors.headers} and
 * {@code quarkus.http.cors.exposed-headers} instead of writing a filter.
 */
@Provider
public class Cors implements ContainerResponseFilter {
    private static final String SHOP = "https://shop.example";

    @Override
    public void filter(ContainerRequestContext request, ContainerResponseContext response) {
        if (SHOP.equals(request.getHeaderString("Origin"))) {
            var headers = response.getHeaders();
            headers.putSingle("Access-Control-Allow-Origin", SHOP);
            headers.putSingle("Access-Control-Allow-Methods", "GET, POST");
            headers.putSingle(
                    "Access-Control-Allow-Headers", "Authorization, Content-Type, Idempotency-Key, X-Requested-With");
            headers.putSingle("Access-Control-Expose-Headers", "Idempotent-Replayed, Location, Retry-After");
            headers.putSingle("Vary", "Origin");
        }
    }
}
