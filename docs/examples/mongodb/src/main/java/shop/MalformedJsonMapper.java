// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package shop;

import jakarta.json.bind.JsonbException;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.ext.ExceptionMapper;
import jakarta.ws.rs.ext.Provider;

/** Without this mapper, an unreadable body would get the status 500, which a client retries in vain. */
@Provider
public class MalformedJsonMapper implements ExceptionMapper<JsonbException> {
    @Override
    public Response toResponse(JsonbException malformed) {
        return new InvalidOrderException("Send an order as a JSON object, and a batch as an array").getResponse();
    }
}
