// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package shop;

import jakarta.ws.rs.BadRequestException;
import jakarta.ws.rs.core.Response;

/** Rejects a request with the status 400, and tells the client why. */
final class InvalidOrderException extends BadRequestException {
    InvalidOrderException(String reason) {
        super(
                reason,
                Response.status(Response.Status.BAD_REQUEST)
                        .type("text/plain")
                        .entity(reason)
                        .build());
    }
}
