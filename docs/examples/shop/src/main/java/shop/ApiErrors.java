// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package shop;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.ws.rs.core.Response;

import io.idempotent.jaxrs.Rejection;
import io.idempotent.jaxrs.RejectionRenderer;

/** Sends the library's rejections in this API's error format. {@code fetch-once.js} reads the code. */
@ApplicationScoped
public class ApiErrors implements RejectionRenderer {
    public record ApiError(String code, String message) {}

    @Override
    public void render(Rejection rejection, Response.ResponseBuilder response) {
        response.type("application/json").entity(new ApiError(rejection.code(), rejection.detail()));
    }
}
