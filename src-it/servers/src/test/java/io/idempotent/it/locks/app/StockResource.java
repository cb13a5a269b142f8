// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.locks.app;

import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.Stream;
import javax.naming.NamingException;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;

import io.idempotent.CallResult;
import io.idempotent.Idempotency;
import io.idempotent.IdempotencyException;
import io.idempotent.IdempotentOperation;

/** Makes the call that a test asks for. It has no transaction. */
@Path("stock")
@Produces("text/plain")
@ApplicationScoped
public class StockResource {
    /** The response of a call that has returned. Any other response is an exception's class and message. */
    public static final String RETURNED = "returned";

    private static final Logger LOG = Logger.getLogger(StockResource.class.getName());

    private final Set<Thread> callers = ConcurrentHashMap.newKeySet();

    @Inject
    StockDesk desk;

    @Inject
    Recipes recipes;

    @Inject
    Stock stock;

    @Inject
    UncheckedLock unchecked;

    @Inject
    SlowObserver slowObserver;

    @Inject
    Idempotency idempotency;

    /** Returns the number of calls that have found their lock taken, and wait in the library. */
    @GET
    @Path("waiting")
    public String countWaiting() {
        return String.valueOf(callers.stream().filter(StockResource::isWaiting).count());
    }

    private static boolean isWaiting(Thread caller) {
        return Stream.of(caller.getStackTrace())
                .anyMatch(frame -> frame.getClassName().endsWith(".Waiters"));
    }

    @POST
    @Path("occupy")
    public void occupyConnections(@QueryParam("count") int count) throws NamingException, SQLException {
        stock.occupyConnections(count);
    }

    @POST
    @Path("observed")
    public void holdObservedLock(@QueryParam("article") String article, @QueryParam("rollsBack") boolean rollsBack) {
        slowObserver.holdLock(article, rollsBack);
    }

    @POST
    @Path("{caller}/{delivery}")
    public String add(
            @PathParam("caller") Caller caller,
            @PathParam("delivery") String delivery,
            @QueryParam("article") List<String> articles) {
        callers.add(Thread.currentThread());
        try {
            call(caller, delivery, articles);
            return RETURNED;
        } catch (Exception failure) {
            return describe(failure);
        } finally {
            callers.remove(Thread.currentThread());
        }
    }

    private void call(Caller caller, String delivery, List<String> articles) throws Exception {
        String article = articles.get(0);
        switch (caller) {
            case EJB_METHOD -> desk.add(article);
            case OWN_TRANSACTION -> recipes.restock(article);
            case JOINED -> desk.restock(article);
            case JOINED_FOR_UPDATE -> desk.lockAndAddForUpdate(article);
            case RECEIPT -> recipes.receive(delivery, article);
            case RECEIPT_IN_EJB -> desk.receive(delivery, article);
            case BATCH -> restockEach(delivery, articles);
            case LOCKS_FIRST -> desk.lockAndAdd(articles);
            case WRITES_FIRST -> desk.writeThenLock(articles);
            case READS_FIRST -> desk.readThenLock(articles);
            case READS_FOR_UPDATE -> desk.readThenLockUnchecked(articles);
            case UNCHECKED_IN_OWN_TRANSACTION -> unchecked.run(article, () -> stock.addOne(article));
        }
    }

    private void restockEach(String delivery, List<String> articles) throws Exception {
        IdempotentOperation<Void> batch = idempotency.operation("restock-each").build();
        List<CallResult<String>> results =
                batch.runEach(articles, article -> batch.key(delivery, article), recipes::restock);
        if (results.stream().anyMatch(result -> result.status() != CallResult.Status.RAN)) {
            throw new IllegalStateException("An item has not run: " + results);
        }
    }

    /** Unwraps the library's exception. It is not logged here, because a test checks what the library itself logs. */
    private static String describe(Exception failure) {
        return Stream.<Throwable>iterate(failure, Objects::nonNull, Throwable::getCause)
                .filter(IdempotencyException.class::isInstance)
                .findFirst()
                .map(Throwable::toString)
                .orElseGet(() -> {
                    LOG.log(Level.INFO, "A call has failed", failure);
                    return failure.toString();
                });
    }
}
