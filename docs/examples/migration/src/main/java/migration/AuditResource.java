// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package migration;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import jakarta.ws.rs.ForbiddenException;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;

import io.idempotent.Idempotent;
import io.idempotent.KeyType;

/** Issues a coupon under an interceptor that audits. An order's second coupon fails at the flush. */
@Path("audit")
@RequestScoped
@Produces("text/plain")
public class AuditResource {
    @Inject
    OrderService orders;

    @Inject
    Coupons coupons;

    @POST
    @Path("before")
    @OldAudit.Binding
    public void before(@QueryParam("order") String order, @QueryParam("forbidden") boolean forbidden) {
        issue(order, forbidden);
    }

    @POST
    @Path("in-service")
    @OldAudit.Binding
    public void inService(@QueryParam("order") String order, @QueryParam("forbidden") boolean forbidden) {
        if (forbidden) {
            throw new ForbiddenException();
        }
        orders.issueCoupon(order);
    }

    @POST
    @Path("harmed")
    @OldAudit.Binding
    @Transactional
    @Idempotent(name = "audit-harmed", type = KeyType.OPTIONAL_HEADER)
    public void harmed(@QueryParam("order") String order, @QueryParam("forbidden") boolean forbidden) {
        issue(order, forbidden);
    }

    @POST
    @Path("cured")
    @Audit.Binding
    @Transactional
    @Idempotent(name = "audit-cured", type = KeyType.OPTIONAL_HEADER)
    public void cured(@QueryParam("order") String order, @QueryParam("forbidden") boolean forbidden) {
        issue(order, forbidden);
    }

    /** Other endpoints share the corrected interceptor, and may have no transaction. */
    @POST
    @Path("not-migrated")
    @Audit.Binding
    public void notMigrated(@QueryParam("order") String order, @QueryParam("forbidden") boolean forbidden) {
        issue(order, forbidden);
    }

    private void issue(String order, boolean forbidden) {
        if (forbidden) {
            throw new ForbiddenException();
        }
        coupons.issue(order);
    }
}
