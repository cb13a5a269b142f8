// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package migration;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import jakarta.ws.rs.ForbiddenException;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.QueryParam;

import io.idempotent.AnonymousAccess;
import io.idempotent.Idempotent;
import io.idempotent.KeyType;

/**
 * Pays small amounts. For a large amount, it holds the order for a review, and then throws.
 *
 * <p>Other endpoints also store something and then throw on purpose: they revoke a reused token and throw 401, or count
 * a failed login. A new {@code @Transactional} rolls that write back, with or without a key. {@code dontRollbackOn}
 * commits the write, but 401 and 403 release the key, so each retry writes again.
 *
 * <p>The method {@link #cured} moves the write into {@link Holds}, which has {@code REQUIRES_NEW} and a key of its own.
 * Every try gets 403, and the order has one hold. Leave the check of the amount in the endpoint, because an idempotent
 * method would replay its first verdict.
 *
 * <p>If every try must count, as failed logins do, use {@code REQUIRES_NEW} alone. In both cases, the callee must not
 * write rows that the endpoint has locked.
 */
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
    public void inService(@QueryParam("order") String order, @QueryParam("amount") long amount) {
        if (amount > LIMIT) {
            orders.addEntry(order, "held");
            throw new ForbiddenException();
        }
        orders.addEntry(order, "paid");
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
