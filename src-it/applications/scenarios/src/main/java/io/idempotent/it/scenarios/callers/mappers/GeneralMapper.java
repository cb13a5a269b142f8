// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.scenarios.callers.mappers;

import jakarta.ws.rs.WebApplicationException;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.ext.ExceptionMapper;
import jakarta.ws.rs.ext.Provider;

/** Maps every exception, and names itself and the exception in a header. */
@Provider
public class GeneralMapper implements ExceptionMapper<Throwable> {
    @Override
    public Response toResponse(Throwable failure) {
        return failure instanceof WebApplicationException own
                ? own.getResponse()
                : Response.serverError()
                        .header("X-Mapper", "general " + failure.getClass().getSimpleName())
                        .build();
    }
}
