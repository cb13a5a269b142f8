// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.matrix.lending;

import jakarta.ejb.Stateless;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;

import io.idempotent.IdempotencyDatasource;
import io.idempotent.Idempotent;

/** The part of {@link Lending} that needs EJBs. The EJB names its datasource by a second name, which the application defines. */
@Path("fines")
@Produces("text/plain")
@ApplicationScoped
public class Fines {
    @Inject
    Cashier cashier;

    @POST
    public String fine(String id) {
        return cashier.fine(id);
    }

    @Stateless
    @IdempotencyDatasource("java:app/jdbc/fines")
    public static class Cashier {
        @Idempotent(name = "fine", key = "#{id}")
        public String fine(String id) {
            return Lending.write("loans", id);
        }
    }
}
