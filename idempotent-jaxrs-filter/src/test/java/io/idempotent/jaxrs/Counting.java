// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs;

import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.TimeUnit;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.spi.CDI;
import jakarta.inject.Inject;
import jakarta.transaction.SystemException;
import jakarta.transaction.Transactional;
import jakarta.ws.rs.BadRequestException;
import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.RedirectionException;
import jakarta.ws.rs.WebApplicationException;
import jakarta.ws.rs.container.AsyncResponse;
import jakarta.ws.rs.container.Suspended;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.ext.ExceptionMapper;

import com.arjuna.ats.jta.TransactionManager;
import io.idempotent.Durability;
import io.idempotent.Idempotent;
import io.idempotent.KeyType;
import io.idempotent.Reconciles;
import io.idempotent.Recovery;
import io.idempotent.WhenInProgress;
import io.idempotent.WhenSucceeded;
import io.idempotent.jaxrs.testing.Database;
import io.idempotent.spi.DoubtfulAttempt;
import io.idempotent.spi.Reconciler;
import io.idempotent.spi.Verdict;

/** A method for each line of the table that says what counts. */
@Path("counting")
@ApplicationScoped
@Produces("text/plain")
public class Counting {
    static volatile CountDownLatch work = new CountDownLatch(0);

    private final Set<String> forgotten = ConcurrentHashMap.newKeySet();

    @Inject
    Database database;

    /** A rejection that commits. */
    public static class Declined extends Exception {
        private static final long serialVersionUID = 1L;
    }

    /** What the application makes of it. */
    public static class DeclinedMapper implements ExceptionMapper<Declined> {
        @Override
        public Response toResponse(Declined exception) {
            return Response.status(402).entity("declined").build();
        }
    }

    private Response run(int status) {
        return Response.status(status)
                .entity("run " + Desk.effect(database, "counting"))
                .build();
    }

    @POST
    @Path("committed/{status}")
    @Transactional
    @Idempotent(type = KeyType.HEADER)
    public Response committed(@PathParam("status") int status, String body) {
        return run(status);
    }

    /** Responds, and its transaction rolls back. */
    @POST
    @Path("undone/{status}")
    @Transactional
    @Idempotent(type = KeyType.HEADER)
    public Response undone(@PathParam("status") int status, String body) throws SystemException {
        Response answer = run(status);
        TransactionManager.transactionManager().setRollbackOnly();
        return answer;
    }

    @POST
    @Path("retried/{status}")
    @Idempotent(type = KeyType.HEADER, recovery = Recovery.RETRY)
    public Response retried(@PathParam("status") int status, String body) {
        return run(status);
    }

    @POST
    @Path("plain/{status}")
    @Idempotent(type = KeyType.HEADER, durability = Durability.VOLATILE)
    public Response plain(@PathParam("status") int status, String body) {
        return run(status);
    }

    /** Does its work, and throws its response. */
    @POST
    @Path("plain-redirect")
    @Idempotent(type = KeyType.HEADER, durability = Durability.VOLATILE)
    public String redirected(String body) {
        throw new RedirectionException(run(303));
    }

    @POST
    @Path("optional")
    @Transactional
    @Idempotent(type = KeyType.OPTIONAL_HEADER, name = "counting-optional")
    public String optional(String body) {
        return Desk.effect(database, "counting") + " " + body.length();
    }

    /** Calls itself and its neighbour through the bean, and the neighbour on {@code this}, too. */
    @POST
    @Path("optional-caller")
    @Transactional
    @Idempotent(type = KeyType.OPTIONAL_HEADER, name = "counting-caller")
    public String optionalCaller(String body) {
        Counting bean = CDI.current().select(Counting.class).get();
        return body.isEmpty() ? bean.optional("x") + optional("x") : bean.optionalCaller("");
    }

    @POST
    @Path("reconciled/{status}")
    @Transactional
    @Idempotent(type = KeyType.HEADER, name = "counting-reconciled", recovery = Recovery.RECONCILE)
    public Response reconciled(@PathParam("status") int status, String body) {
        return run(status);
    }

    @POST
    @Path("token/{status}")
    @Transactional
    @Idempotent(type = KeyType.TOKEN, name = "counting-token", recovery = Recovery.RECONCILE)
    public Response token(@PathParam("status") int status, String body) {
        return run(status);
    }

    @POST
    @Path("form")
    @Transactional
    @Idempotent(type = KeyType.TOKEN, name = "counting-form")
    public Response form(String body) throws Declined {
        if (body.equals("mistake")) {
            throw new Declined();
        }
        return run(201);
    }

    @POST
    @Path("excused-form")
    @Transactional(dontRollbackOn = Excused.class)
    @Idempotent(type = KeyType.TOKEN, name = "counting-excused-form")
    public Response excusedForm(String body) {
        run(201);
        throw new Excused();
    }

    /** Knows as little. */
    @ApplicationScoped
    @Reconciles("counting-token")
    public static class CluelessOfTokens extends Clueless {}

    /** Never knows. */
    @ApplicationScoped
    @Reconciles("counting-reconciled")
    public static class Clueless implements Reconciler {
        @Override
        public Verdict reconcile(DoubtfulAttempt attempt) {
            return Verdict.unknown("nothing is known");
        }
    }

    @POST
    @Path("listed")
    @Transactional
    @Idempotent(type = KeyType.HEADER, replayOn = BadRequestException.class)
    public String listed(String body) {
        Desk.effect(database, "counting");
        throw new BadRequestException(
                Response.status(400).entity("amount is missing").build());
    }

    /** Counts the failed login. */
    @POST
    @Path("noted/{status}")
    @Transactional(dontRollbackOn = WebApplicationException.class)
    @Idempotent(type = KeyType.HEADER)
    public Response noted(@PathParam("status") int status, String body) {
        throw new WebApplicationException(run(status));
    }

    @POST
    @Path("declined")
    @Transactional
    @Idempotent(type = KeyType.HEADER)
    public String declined(String body) throws Declined {
        Desk.effect(database, "counting");
        throw new Declined();
    }

    /** Always responds with 200; what went wrong stands in the body. */
    public static class Excused extends RuntimeException {
        private static final long serialVersionUID = 1L;
    }

    /** As some companies want it. */
    public static class ExcusedMapper implements ExceptionMapper<Excused> {
        @Override
        public Response toResponse(Excused exception) {
            return Response.ok("{\"code\":500}").build();
        }
    }

    @POST
    @Path("excused")
    @Transactional
    @Idempotent(type = KeyType.HEADER)
    public String excused(String body) {
        Desk.effect(database, "counting");
        throw new Excused();
    }

    @POST
    @Path("awaited")
    @Transactional
    @Idempotent(type = KeyType.HEADER, whenInProgress = WhenInProgress.WAIT, waitLimit = "PT30S")
    public Response awaited(String body) {
        return afterWork();
    }

    @POST
    @Path("rejected")
    @Transactional
    @Idempotent(type = KeyType.HEADER, whenSucceeded = WhenSucceeded.REJECT)
    public Response rejected(String body) {
        return run(200);
    }

    @POST
    @Path("repeated")
    @Transactional
    @Idempotent(type = KeyType.HEADER, whenSucceeded = WhenSucceeded.RUN_AGAIN)
    public Response repeated(String body) {
        return run(200);
    }

    private Response afterWork() {
        try {
            if (!work.await(240, TimeUnit.SECONDS)) {
                throw new IllegalStateException("never let go");
            }
        } catch (InterruptedException interrupted) {
            throw new IllegalStateException(interrupted);
        }
        return run(201);
    }

    @POST
    @Path("suspended")
    @Idempotent(type = KeyType.HEADER, durability = Durability.VOLATILE)
    public void suspended(String body, @Suspended AsyncResponse answer) {
        answer.setTimeout(200, TimeUnit.MILLISECONDS);
        ForkJoinPool.commonPool().execute(() -> answer.resume(afterWork()));
    }

    /** Forgets the first request with each key. */
    @POST
    @Path("forgotten")
    @Idempotent(type = KeyType.HEADER, durability = Durability.VOLATILE, lease = "PT1S", maximumHold = "PT2S")
    public void forgotten(String body, @HeaderParam("Idempotency-Key") String key, @Suspended AsyncResponse answer) {
        Response response = run(201);
        if (forgotten.add(key)) {
            answer.setTimeout(200, TimeUnit.MILLISECONDS);
        } else {
            answer.resume(response);
        }
    }

    @POST
    @Path("handled")
    @Idempotent(type = KeyType.HEADER, durability = Durability.VOLATILE)
    public void handled(String body, @Suspended AsyncResponse answer) {
        answer.setTimeoutHandler(
                ended -> answer.resume(Response.accepted("still at work").build()));
        answer.setTimeout(200, TimeUnit.MILLISECONDS);
        ForkJoinPool.commonPool().execute(() -> answer.resume(afterWork()));
    }

    @POST
    @Path("stage")
    @Idempotent(type = KeyType.HEADER, durability = Durability.VOLATILE)
    public CompletionStage<Response> stage(String body) {
        return CompletableFuture.supplyAsync(this::afterWork);
    }
}
