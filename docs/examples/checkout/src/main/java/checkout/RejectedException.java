// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package checkout;

import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.ext.ExceptionMapper;
import jakarta.ws.rs.ext.Provider;

/** The request is wrong, and has had no effect. */
public class RejectedException extends RuntimeException {
    private final int status;

    RejectedException(int status, String message) {
        super(message);
        this.status = status;
    }

    @Provider
    public static class Mapper implements ExceptionMapper<RejectedException> {
        @Override
        public Response toResponse(RejectedException rejected) {
            return Response.status(rejected.status)
                    .type("text/plain")
                    .entity(rejected.getMessage() + "\n")
                    .build();
        }
    }
}
