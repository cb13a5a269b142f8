// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.scenarios.logins;

import jakarta.annotation.security.PermitAll;
import jakarta.annotation.security.RolesAllowed;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;

import io.idempotent.Idempotent;
import io.idempotent.KeyType;

/**
 * Has a method for each security annotation and each kind of key. No method reads its user, because that would make a
 * server authenticate the request in the library's place.
 */
@Path("orders")
@Produces("text/plain")
@ApplicationScoped
public class OrderResource {
    public static final String CUSTOMER = "customer";
    public static final String KEY = "Idempotency-Key";

    @Inject
    Orders orders;

    @GET
    public String ready() {
        return "ready";
    }

    @POST
    @Path("unannotated/header")
    @Transactional
    @Idempotent(name = "unannotated-header", type = KeyType.HEADER)
    public String headerUnannotated(String cart) {
        return Orders.create();
    }

    @POST
    @Path("unannotated/token")
    @Transactional
    @Idempotent(name = "unannotated-token", type = KeyType.TOKEN)
    public String tokenUnannotated(String cart) {
        return Orders.create();
    }

    @POST
    @Path("unannotated/bean")
    public String beanUnannotated(@HeaderParam(KEY) String key, String cart) {
        return orders.place(key, cart);
    }

    @POST
    @Path("permit-all/header")
    @PermitAll
    @Transactional
    @Idempotent(name = "permit-all-header", type = KeyType.HEADER)
    public String headerPermitAll(String cart) {
        return Orders.create();
    }

    @POST
    @Path("permit-all/token")
    @PermitAll
    @Transactional
    @Idempotent(name = "permit-all-token", type = KeyType.TOKEN)
    public String tokenPermitAll(String cart) {
        return Orders.create();
    }

    @POST
    @Path("permit-all/bean")
    @PermitAll
    public String beanPermitAll(@HeaderParam(KEY) String key, String cart) {
        return orders.place(key, cart);
    }

    @POST
    @Path("roles-allowed/header")
    @RolesAllowed(CUSTOMER)
    @Transactional
    @Idempotent(name = "roles-allowed-header", type = KeyType.HEADER)
    public String headerRolesAllowed(String cart) {
        return Orders.create();
    }

    @POST
    @Path("roles-allowed/token")
    @RolesAllowed(CUSTOMER)
    @Transactional
    @Idempotent(name = "roles-allowed-token", type = KeyType.TOKEN)
    public String tokenRolesAllowed(String cart) {
        return Orders.create();
    }

    @POST
    @Path("roles-allowed/bean")
    @RolesAllowed(CUSTOMER)
    public String beanRolesAllowed(@HeaderParam(KEY) String key, String cart) {
        return orders.place(key, cart);
    }
}
