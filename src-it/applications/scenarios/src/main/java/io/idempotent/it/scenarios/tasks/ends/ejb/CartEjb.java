// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.scenarios.tasks.ends.ejb;

import jakarta.ejb.Stateless;
import jakarta.inject.Inject;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;

import io.idempotent.Idempotent;
import io.idempotent.KeyType;
import io.idempotent.it.scenarios.tasks.ends.Cart;
import io.idempotent.it.scenarios.tasks.ends.CartDesk;
import io.idempotent.it.scenarios.tasks.ends.Carts;
import io.idempotent.it.scenarios.tasks.ends.Ending;

/** Has the endpoints of {@code CartResource} in an EJB. Two beans cannot inherit one idempotent method. */
@Path("carts/EJB")
@Produces("application/json")
@Stateless
public class CartEjb {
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
}
