// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.scenarios.logins;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.security.Principal;

import jakarta.annotation.security.RolesAllowed;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.NameBinding;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerResponseContext;
import jakarta.ws.rs.container.ContainerResponseFilter;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.SecurityContext;
import jakarta.ws.rs.ext.Provider;

import io.idempotent.Idempotent;

/** Takes its keys from its arguments, so all callers reach the same record, but not all may get the same response. */
@Path("invoices")
@Produces("text/plain")
@ApplicationScoped
public class InvoiceResource {
    public static final String OPERATOR = "operator";

    @Inject
    Addressee addressee;

    @Inject
    Orders orders;

    @POST
    @Path("bean")
    public String throughBean(@HeaderParam(OrderResource.KEY) String id) {
        return orders.invoice(id);
    }

    @POST
    @Path("personal")
    @Addressed
    @Transactional
    @Idempotent(name = "personal-invoice", key = "#{id}")
    public Response personal(@HeaderParam(OrderResource.KEY) String id, @Context SecurityContext security) {
        // Asking for a role makes a lazy server authenticate, so this method tells users apart on any release.
        Principal user = security.isUserInRole(OrderResource.CUSTOMER) ? security.getUserPrincipal() : null;
        addressee.set(user == null ? "a guest" : user.getName());
        return Response.ok(Orders.create()).build();
    }

    @POST
    @Path("internal")
    @RolesAllowed(OPERATOR)
    @Transactional
    @Idempotent(name = "internal-invoice", key = "#{id}", shared = true)
    public Response internal(@HeaderParam(OrderResource.KEY) String id) {
        return Response.ok(Orders.create()).build();
    }

    /** Marks the methods whose responses name their {@link Addressee}. */
    @NameBinding
    @Retention(RetentionPolicy.RUNTIME)
    public @interface Addressed {}

    /** The user whom the resource method has seen. It stays empty in a replay, for which that method does not run. */
    @RequestScoped
    public static class Addressee {
        private String name = "";

        public void set(String user) {
            name = user;
        }

        public String get() {
            return name;
        }
    }

    /** Makes a response personal, so that the library must bind it to its first caller. */
    @Provider
    @Addressed
    @ApplicationScoped
    public static class Addressing implements ContainerResponseFilter {
        @Inject
        Addressee addressee;

        @Override
        public void filter(ContainerRequestContext request, ContainerResponseContext response) {
            if (response.getStatus() == 200 && !addressee.get().isEmpty()) {
                response.setEntity(response.getEntity() + " for " + addressee.get());
            }
        }
    }
}
