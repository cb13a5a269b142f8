// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.scenarios.tasks.ends;

import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.WebApplicationException;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.ext.ExceptionMapper;
import jakarta.ws.rs.ext.Provider;

import io.idempotent.Idempotent;
import io.idempotent.KeyType;

/** Has one endpoint for each way in which a request reaches {@link Carts}. */
@Produces("application/json")
@Path("carts/BEAN")
@ApplicationScoped
@Transactional
public class CartResource {
    @Inject
    Carts carts;

    @Inject
    CartDesk desk;

    @POST
    @Path("WITHOUT_ANNOTATION")
    public Cart writeWithoutAnnotation(
            @QueryParam("ending") Ending ending,
            @QueryParam("name") String name,
            @QueryParam("connections") int connections) {
        return carts.write(ending, name, connections);
    }

    @POST
    @Path("{entry:HEADER_KEY|WITHOUT_KEY}")
    @Idempotent(type = KeyType.OPTIONAL_HEADER)
    public Cart writeWithOptionalKey(
            @QueryParam("ending") Ending ending,
            @QueryParam("name") String name,
            @QueryParam("connections") int connections) {
        return carts.write(ending, name, connections);
    }

    @POST
    @Path("KEY_EXPRESSION")
    @Idempotent(
            key = "#{key}",
            payload = {})
    public int writeWithKeyExpression(
            @QueryParam("key") String key,
            @QueryParam("ending") Ending ending,
            @QueryParam("name") String name,
            @QueryParam("connections") int connections) {
        return carts.write(ending, name, connections).getAmount();
    }

    @POST
    @Path("CALLERS_TRANSACTION")
    public void writeThroughDesk(
            @QueryParam("key") String key,
            @QueryParam("ending") Ending ending,
            @QueryParam("name") String name,
            @QueryParam("connections") int connections) {
        desk.run(key, () -> carts.write(ending, name, connections));
    }

    /** Responds with 409, and lists the classes of the exception and of its causes. */
    @Provider
    public static class Conflicts implements ExceptionMapper<Exception> {
        @Override
        public Response toResponse(Exception failure) {
            if (failure instanceof WebApplicationException mapped) {
                return mapped.getResponse();
            }
            String classes = Stream.<Throwable>iterate(failure, Objects::nonNull, Throwable::getCause)
                    .map(cause -> cause.getClass().getSimpleName())
                    .collect(Collectors.joining(" "));
            return Response.status(409).type("text/plain").entity(classes).build();
        }
    }
}
