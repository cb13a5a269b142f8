// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.metrics;

import java.util.concurrent.CountDownLatch;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;

import io.idempotent.AnonymousAccess;
import io.idempotent.IdempotencyRecords;
import io.idempotent.Idempotent;
import io.idempotent.Recovery;

/** The application whose metrics the tests read. */
@Path("till")
@ApplicationScoped
@Produces("text/plain")
public class Till {
    static final String READY = "api/till";

    @Inject
    IdempotencyRecords records;

    @GET
    public String ready() {
        return "ready";
    }

    @POST
    @Path("pay/{order}")
    @Transactional
    @Idempotent(name = "till-pay", key = "#{order}", payload = "#{amount}", anonymous = AnonymousAccess.ALLOW)
    public String pay(@PathParam("order") String order, @QueryParam("amount") int amount) {
        return "paid";
    }

    /** Leaves a call in doubt, by failing, or by hanging until the test kills its node. */
    @POST
    @Path("charge/{order}")
    @Transactional
    @Idempotent(
            name = "till-charge",
            key = "#{order}",
            recovery = Recovery.RECONCILE,
            lease = "10s",
            anonymous = AnonymousAccess.ALLOW,
            payload = {})
    public String charge(@PathParam("order") String order, @QueryParam("hangs") boolean hangs)
            throws InterruptedException {
        System.getLogger("till").log(System.Logger.Level.INFO, "The charge has begun");
        if (hangs) {
            new CountDownLatch(1).await();
        }
        throw new IllegalStateException("The provider does not reply");
    }

    @POST
    @Path("close")
    @Transactional
    @Idempotent(name = "till-close", period = "1h")
    public void closeBooks() {
        // Only the job's record matters.
    }

    @POST
    @Path("settle")
    public void settle() {
        records.inDoubt(10).forEach(call -> records.free(call.id(), "operator", "not charged"));
    }
}
