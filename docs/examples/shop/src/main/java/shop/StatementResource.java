// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package shop;

import java.math.BigDecimal;
import java.security.Principal;
import java.util.UUID;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import jakarta.ws.rs.ForbiddenException;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.SecurityContext;

import io.idempotent.Idempotent;

/** Issues one statement for each customer and month. Only that customer and the staff may see it. */
@Path("statements/{customer}/{month}")
@RequestScoped
public class StatementResource {
    @Inject
    Ledger ledger;

    @POST
    @Produces("text/plain")
    @Transactional
    @Idempotent(
            name = "issue-statement",
            key = {"#{customer}", "#{month}"},
            shared = true)
    public String issue(
            @PathParam("customer") String customer, @PathParam("month") String month, @Context SecurityContext caller) {
        if (!maySee(caller, customer)) {
            throw new ForbiddenException();
        }
        ledger.add("fee-" + customer + "-" + month, BigDecimal.ONE);
        return "Statement " + UUID.randomUUID();
    }

    static boolean maySee(SecurityContext caller, String customer) {
        Principal user = caller.getUserPrincipal();
        return user != null && (user.getName().equals(customer) || caller.isUserInRole("staff"));
    }
}
