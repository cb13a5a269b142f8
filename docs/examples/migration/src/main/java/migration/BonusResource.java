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

import io.idempotent.AfterCommitTasks;
import io.idempotent.Idempotent;
import io.idempotent.KeyType;
import io.idempotent.Recovery;

/**
 * Places an order, and catches the failure of an optional step.
 *
 * <p>An unchecked exception that leaves a transactional bean marks the transaction for rollback. With
 * {@code @Transactional} on the endpoint, that transaction includes the order, so the order is lost. The request gets
 * 503, and so does each retry. The library logs IDEMPOTENT-800, once for each operation.
 *
 * <p>The method {@link #cured} runs the step after the commit. As before the migration, the bonus sees the order, and
 * its failure rolls back only its own writes.
 *
 * <p>If the response needs the step's result, the step cannot wait for the commit. Annotate the callee instead, but
 * check the condition:
 *
 * <ul>
 *   <li>Use {@code dontRollbackOn} only if the callee throws that exception itself, before its first write. Otherwise
 *       half of its work commits, which {@code assertSafe} does not see.
 *   <li>Use {@code REQUIRES_NEW} only if the callee needs no row that the method wrote, and may run again on a retry.
 *       Otherwise it does not find the order, or waits for the method's lock.
 * </ul>
 */
@Path("bonus")
@RequestScoped
@Produces("text/plain")
public class BonusResource {
    @Inject
    OrderService orders;

    @Inject
    Journal journal;

    @Inject
    Bonus bonus;

    @Inject
    AfterCommitTasks afterCommit;

    @POST
    @Path("before")
    public void before(@QueryParam("order") String order, @QueryParam("points") int points) {
        journal.add(order, "placed");
        try {
            bonus.add(order, points);
        } catch (IllegalArgumentException rejected) {
            // The order is valid without a bonus.
        }
    }

    @POST
    @Path("in-service")
    public void inService(@QueryParam("order") String order, @QueryParam("points") int points) {
        orders.place(order);
        try {
            bonus.add(order, points);
        } catch (IllegalArgumentException rejected) {
            // The order is valid without a bonus.
        }
    }

    @POST
    @Path("in-service-requires-new")
    public void inServiceWithRequiresNew(@QueryParam("order") String order) {
        orders.place(order);
        bonus.addInNewTransaction(order, 1);
    }

    @POST
    @Path("harmed")
    @Transactional
    @Idempotent(name = "bonus-harmed", type = KeyType.OPTIONAL_HEADER)
    public void harmed(@QueryParam("order") String order, @QueryParam("points") int points) {
        before(order, points);
    }

    @POST
    @Path("cured")
    @Transactional
    @Idempotent(name = "bonus-cured", type = KeyType.OPTIONAL_HEADER)
    public void cured(@QueryParam("order") String order, @QueryParam("points") int points) {
        journal.add(order, "placed");
        afterCommit.run(() -> bonus.add(order, points));
    }

    /** This is no cure, because the new transaction cannot see the order. */
    @POST
    @Path("requires-new")
    @Transactional
    @Idempotent(name = "bonus-requires-new", type = KeyType.OPTIONAL_HEADER)
    public void requiresNew(@QueryParam("order") String order, @QueryParam("points") int points) {
        journal.add(order, "placed");
        try {
            bonus.addInNewTransaction(order, points);
        } catch (IllegalArgumentException rejected) {
            // The order is valid without a bonus.
        }
    }

    /** This is no cure, because the write of a rejected bonus commits. */
    @POST
    @Path("dont-rollback")
    @Transactional
    @Idempotent(name = "bonus-dont-rollback", type = KeyType.OPTIONAL_HEADER)
    public void dontRollback(@QueryParam("order") String order, @QueryParam("points") int points) {
        journal.add(order, "placed");
        try {
            bonus.addWithoutRollback(order, points);
        } catch (IllegalArgumentException rejected) {
            // The order is valid without a bonus.
        }
    }

    @POST
    @Path("cured-then-failing")
    @Transactional
    @Idempotent(name = "bonus-cured-then-failing", type = KeyType.OPTIONAL_HEADER)
    public void curedThenFailing(@QueryParam("order") String order, @QueryParam("points") int points) {
        journal.add(order, "placed");
        afterCommit.run(() -> bonus.add(order, points));
        throw new ForbiddenException();
    }

    @POST
    @Path("without-transaction")
    @Idempotent(name = "bonus-without-transaction", type = KeyType.OPTIONAL_HEADER, recovery = Recovery.RETRY)
    public void withoutTransaction(@QueryParam("order") String order, @QueryParam("points") int points) {
        before(order, points);
    }
}
