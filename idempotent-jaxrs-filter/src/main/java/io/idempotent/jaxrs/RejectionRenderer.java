// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs;

import jakarta.ws.rs.core.Response;

/**
 * Renders the library's rejections in the application's own error format. Provide one CDI bean of this type; without one,
 * rejections are problem documents. Implementations are thread-safe.
 *
 * <pre>
 * public void render(Rejection rejection, Response.ResponseBuilder response) {
 *     response.type("application/json").entity(new ApiError(rejection.code(), rejection.detail()));
 * }
 * </pre>
 *
 * <p>You can also set another status, as in {@code response.status(423)}. Keep {@code Retry-After}, by which clients
 * decide whether to retry. Keep {@code code} as a field of the top-level object, because the browser client reads it.
 *
 * <p>Your method's own errors do not pass the renderer. A catch-all {@code ExceptionMapper} does not turn a rejection
 * into a 500, because the library has a more specific mapper.
 */
@FunctionalInterface
public interface RejectionRenderer {
    /**
     * Changes the response to a rejected request. If this method throws, or sets a status below 400, the library sends
     * the problem document instead and logs the cause.
     *
     * @param rejection the reason why the request is rejected
     * @param response a builder that already has the status, the problem document, and {@code Retry-After} or
     *     {@code WWW-Authenticate} if they apply; whatever you do not change is sent as it is
     */
    void render(Rejection rejection, Response.ResponseBuilder response);
}
