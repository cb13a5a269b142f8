// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.scenarios.callers;

import java.sql.SQLException;

import jakarta.enterprise.context.RequestScoped;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import jakarta.transaction.UserTransaction;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.WebApplicationException;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;

import io.idempotent.AnonymousAccess;
import io.idempotent.Idempotent;
import io.idempotent.KeyType;
import io.idempotent.it.scenarios.callers.Route.Caller;
import io.idempotent.jaxrs.RequestComparison;

/** Receives deliveries, and is the caller of some. */
@Path("callers")
@RequestScoped
@Produces("text/plain")
public class CallersResource {
    @Inject
    Delivery delivery;

    @Inject
    Callers callers;

    @Inject
    BeanCallers beans;

    @Inject
    Calls calls;

    @Inject
    Postings postings;

    @Inject
    Instance<Ejbs> ejbs;

    @Inject
    UserTransaction transaction;

    @GET
    @Path("rows/{event}")
    public String rows(@PathParam("event") String event) throws SQLException {
        return String.join("\n", postings.of(event));
    }

    @POST
    public String deliver(@HeaderParam("X-Order") String order) {
        delivery.begin(Delivery.Order.parse(order));
        Caller caller = delivery.route().caller();
        delivery.attempt("caller", () -> {
            switch (caller) {
                case RESOURCE -> callers.work();
                case BEAN, BEFORE_COMPLETION, AFTER_SUCCESS, AFTER_FAILURE -> beans.transactional();
                case IDEMPOTENT_BEAN -> beans.idempotent(delivery.order().event());
                case USER_TRANSACTION -> callers.workIn(transaction);
                default -> ejbs.get().deliver(caller);
            }
        });
        calls.further("further");
        return report(order);
    }

    @POST
    @Path("transactional")
    @Transactional(rollbackOn = Exception.class)
    public String transactional(@HeaderParam("X-Order") String order) throws Exception {
        return work(order);
    }

    /** The order differs between retries, so it is not compared. */
    @POST
    @Path("idempotent")
    @Transactional(rollbackOn = Exception.class)
    @RequestComparison(ignoredHeaders = "X-Order")
    @Idempotent(name = "callers-resource", type = KeyType.HEADER, anonymous = AnonymousAccess.ALLOW)
    public String idempotent(@Context HttpHeaders headers) throws Exception {
        return work(headers.getHeaderString("X-Order"));
    }

    private String work(String order) throws Exception {
        delivery.begin(Delivery.Order.parse(order));
        try {
            callers.work();
            return "";
        } catch (Exception failure) {
            delivery.failed("caller", failure);
            throw new WebApplicationException(500);
        }
    }

    /** A replay or an error page cannot carry the report of a delivery, so its sender fetches it. */
    @GET
    @Path("reports/{order: .+}")
    public String report(@PathParam("order") String order) {
        return Delivery.takeReport(Delivery.Order.parse(order));
    }
}
