// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package migration;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import jakarta.ws.rs.ForbiddenException;
import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.QueryParam;

import io.idempotent.AnonymousAccess;
import io.idempotent.Idempotent;
import io.idempotent.KeyType;

/** Pays small amounts. For a large amount, it holds the order for a review, and then throws. */
@Path("payouts")
@RequestScoped
public class PayoutResource {
    private static final long LIMIT = 1000;

    @Inject
    OrderService orders;

    @Inject
    Journal journal;

    @Inject
    Holds holds;

    @POST
    @Path("before")
    public void before(@QueryParam("order") String order, @QueryParam("amount") long amount) {
        if (amount > LIMIT) {
            journal.add(order, "held");
            throw new ForbiddenException();
        }
        journal.add(order, "paid");
    }

    @POST
    @Path("in-service")
    public void inService(
            @QueryParam("order") String order,
            @QueryParam("amount") long amount,
            @HeaderParam("Idempotency-Key") String key) {
        if (amount > LIMIT) {
            orders.addEntry(key, order, "held");
            throw new ForbiddenException();
        }
        orders.addEntry(key, order, "paid");
    }

    @POST
    @Path("harmed")
    @Transactional
    @Idempotent(name = "payout-harmed", type = KeyType.OPTIONAL_HEADER)
    public void harmed(@QueryParam("order") String order, @QueryParam("amount") long amount) {
        before(order, amount);
    }

    /** This is no cure: the hold commits, but 403 releases the key, so each retry adds another hold. */
    @POST
    @Path("dont-rollback")
    @Transactional(dontRollbackOn = ForbiddenException.class)
    @Idempotent(name = "payout-dont-rollback", type = KeyType.OPTIONAL_HEADER)
    public void dontRollback(@QueryParam("order") String order, @QueryParam("amount") long amount) {
        before(order, amount);
    }

    @POST
    @Path("cured")
    @Transactional
    @Idempotent(name = "payout-cured", type = KeyType.OPTIONAL_HEADER, anonymous = AnonymousAccess.REJECT)
    public void cured(@QueryParam("order") String order, @QueryParam("amount") long amount) {
        if (amount > LIMIT) {
            holds.place(order);
            throw new ForbiddenException();
        }
        journal.add(order, "paid");
    }
}
