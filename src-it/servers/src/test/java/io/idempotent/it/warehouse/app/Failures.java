// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.warehouse.app;

import java.util.Objects;
import java.util.stream.Stream;

import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.ext.ExceptionMapper;
import jakarta.ws.rs.ext.Provider;

import io.idempotent.InvalidOperationException;
import io.idempotent.TransactionLostException;

/** Has the application's exception mappers. The library maps its other rejections itself. */
public final class Failures {
    /** The body of the response to a {@link TransactionLostException} begins with this. */
    public static final String TRANSACTION_LOST = "transaction-lost";

    private Failures() {}

    /** The library's own response does not tell a stale snapshot from a database that is down. */
    @Provider
    public static class OfTransaction implements ExceptionMapper<TransactionLostException> {
        @Override
        public Response toResponse(TransactionLostException lost) {
            return Response.status(lost.refusal().status())
                    .header("Retry-After", 1)
                    .entity(TRANSACTION_LOST + ": " + lost.getMessage() + " Cause: " + lost.getCause())
                    .build();
        }
    }

    /** A retry cannot help a lock that is rejected for its isolation level, so the client must give up at once. */
    @Provider
    public static class OfInvalidOperation implements ExceptionMapper<InvalidOperationException> {
        @Override
        public Response toResponse(InvalidOperationException invalid) {
            return Response.status(400).entity(invalid.getMessage()).build();
        }
    }

    /** Names the first cause of a failure. */
    @Provider
    public static class OfApplication implements ExceptionMapper<Exception> {
        @Override
        public Response toResponse(Exception failure) {
            Throwable cause = Stream.<Throwable>iterate(failure, Objects::nonNull, Throwable::getCause)
                    .reduce(failure, (outer, inner) -> inner);
            return Response.serverError().entity(cause.toString()).build();
        }
    }
}
