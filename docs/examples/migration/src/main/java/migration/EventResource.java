// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package migration;

import jakarta.annotation.Resource;
import jakarta.enterprise.concurrent.ManagedExecutorService;
import jakarta.enterprise.context.RequestScoped;
import jakarta.enterprise.event.Event;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;

import io.idempotent.AfterCommitTasks;
import io.idempotent.Idempotent;
import io.idempotent.KeyType;
import io.idempotent.Recovery;

/**
 * Places an order, and lets another thread charge it.
 *
 * <p>With {@code @Transactional} on the endpoint, that thread starts before the commit, and finds no order. The method
 * {@link #cured} therefore starts it through {@link AfterCommitTasks}. If the caller has no transaction, such a task
 * runs at once.
 *
 * <p>A method that waits for the other thread's result cannot use a task, because the task starts after the method
 * ends. Pass that thread the values instead of an id, or leave {@code @Transactional} out, as
 * {@link #withoutTransaction} does.
 */
@Path("events")
@RequestScoped
@Produces("text/plain")
public class EventResource {
    @Inject
    OrderService orders;

    @Inject
    Journal journal;

    @Inject
    Billing billing;

    @Inject
    BillingEjb billingEjb;

    @Inject
    AfterCommitTasks afterCommit;

    @Inject
    Event<Billing.Placed> events;

    @Resource
    ManagedExecutorService executor;

    @POST
    @Path("before")
    public void before(@QueryParam("order") String order, @QueryParam("via") Via via) {
        journal.add(order, "placed");
        startBilling(order, via);
        billing.letRunFirst(order, 50);
    }

    @POST
    @Path("in-service")
    public void inService(@QueryParam("order") String order, @QueryParam("via") Via via) {
        orders.place(order);
        startBilling(order, via);
        billing.letRunFirst(order, 50);
    }

    @POST
    @Path("harmed")
    @Transactional
    @Idempotent(name = "events-harmed", type = KeyType.OPTIONAL_HEADER)
    public void harmed(@QueryParam("order") String order, @QueryParam("via") Via via) {
        before(order, via);
    }

    @POST
    @Path("cured")
    @Transactional
    @Idempotent(name = "events-cured", type = KeyType.OPTIONAL_HEADER)
    public void cured(@QueryParam("order") String order, @QueryParam("via") Via via) {
        journal.add(order, "placed");
        afterCommit.run(() -> startBilling(order, via));
        billing.letRunFirst(order, 1);
    }

    @POST
    @Path("without-transaction")
    @Idempotent(name = "events-without-transaction", type = KeyType.OPTIONAL_HEADER, recovery = Recovery.RETRY)
    public void withoutTransaction(@QueryParam("order") String order, @QueryParam("via") Via via) {
        before(order, via);
    }

    public enum Via {
        EVENT,
        EXECUTOR,
        EJB
    }

    private void startBilling(String order, Via via) {
        switch (via) {
            case EVENT -> events.fireAsync(new Billing.Placed(order));
            case EXECUTOR -> executor.execute(() -> billing.charge(order));
            case EJB -> billingEjb.charge(order);
        }
    }
}
