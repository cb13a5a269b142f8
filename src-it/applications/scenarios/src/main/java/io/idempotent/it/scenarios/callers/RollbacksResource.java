// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.scenarios.callers;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import jakarta.transaction.Transactional.TxType;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.container.AsyncResponse;
import jakarta.ws.rs.container.Suspended;
import jakarta.ws.rs.core.Response;

import io.idempotent.AnonymousAccess;
import io.idempotent.Idempotent;
import io.idempotent.KeyType;
import io.idempotent.OnErrorStatus;
import io.idempotent.Recovery;

/** Each {@link Rollback.Endpoint} that is no EJB. */
@Path("rollbacks")
@ApplicationScoped
@Produces("text/plain")
public class RollbacksResource {
    @Inject
    Rollbacks rollbacks;

    @POST
    @Path("HEADER/{event}")
    @Transactional
    @Idempotent(
            name = "rollbacks-header",
            type = KeyType.HEADER,
            anonymous = AnonymousAccess.ALLOW,
            onErrorStatus = OnErrorStatus.ROLL_BACK)
    public Response header(@PathParam("event") String event) throws Exception {
        return rollbacks.serve(event);
    }

    @POST
    @Path("OPTIONAL_HEADER/{event}")
    @Transactional
    @Idempotent(
            name = "rollbacks-optional-header",
            type = KeyType.OPTIONAL_HEADER,
            anonymous = AnonymousAccess.ALLOW,
            onErrorStatus = OnErrorStatus.ROLL_BACK)
    public Response optionalHeader(@PathParam("event") String event) throws Exception {
        return rollbacks.serve(event);
    }

    @POST
    @Path("TOKEN/{event}")
    @Transactional
    @Idempotent(
            name = "rollbacks-token",
            type = KeyType.TOKEN,
            anonymous = AnonymousAccess.ALLOW,
            onErrorStatus = OnErrorStatus.ROLL_BACK)
    public Response token(@PathParam("event") String event) throws Exception {
        return rollbacks.serve(event);
    }

    @POST
    @Path("EXPRESSION/{event}")
    @Transactional
    @Idempotent(name = "rollbacks-expression", key = "#{event}", onErrorStatus = OnErrorStatus.ROLL_BACK)
    public Response expression(@PathParam("event") String event) throws Exception {
        return rollbacks.serve(event);
    }

    @POST
    @Path("STAGE/{event}")
    @Transactional
    @Idempotent(
            name = "rollbacks-stage",
            type = KeyType.HEADER,
            anonymous = AnonymousAccess.ALLOW,
            onErrorStatus = OnErrorStatus.ROLL_BACK,
            recovery = Recovery.RETRY)
    public CompletionStage<Response> stage(@PathParam("event") String event) throws Exception {
        return CompletableFuture.completedFuture(rollbacks.serve(event));
    }

    @POST
    @Path("TRANSACTIONAL/{event}")
    @Transactional
    public Response transactional(@PathParam("event") String event) throws Exception {
        return rollbacks.serve(event);
    }

    @POST
    @Path("PLAIN/{event}")
    public Response plain(@PathParam("event") String event) throws Exception {
        return rollbacks.serve(event);
    }

    /** Quarkus would run the method on an event loop if it had no {@code @Transactional}. */
    @POST
    @Path("PLAIN_STAGE/{event}")
    @Transactional(TxType.SUPPORTS)
    public CompletionStage<Response> plainStage(@PathParam("event") String event) {
        try {
            return CompletableFuture.completedFuture(rollbacks.serve(event));
        } catch (Exception failure) {
            return CompletableFuture.failedFuture(failure);
        }
    }

    /** Another thread responds, which has no request scope. */
    @POST
    @Path("PLAIN_SUSPENDED/{event}")
    public void plainSuspended(@PathParam("event") String event, @Suspended AsyncResponse later) {
        try {
            later.resume(rollbacks.serve(event));
        } catch (Exception failure) {
            new Thread(() -> later.resume(failure)).start();
        }
    }
}
