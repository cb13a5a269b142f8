// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.scenarios.callers;

import java.sql.Connection;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.WebApplicationException;
import jakarta.ws.rs.core.Response;

import io.idempotent.Idempotent;
import io.idempotent.OnErrorStatus;
import io.idempotent.Recovery;
import io.idempotent.WhenSucceeded;
import io.idempotent.it.scenarios.Database;
import io.idempotent.it.scenarios.callers.Rollback.Ending;

/** The business logic of a {@link Rollback}. The first delivery of an event fails, and the later ones succeed. */
@ApplicationScoped
public class Rollbacks {
    private final Set<String> delivered = ConcurrentHashMap.newKeySet();

    @Inject
    Database database;

    @Inject
    Postings postings;

    @Inject
    Delivery delivery;

    @Inject
    Services services;

    @Inject
    Service resource;

    @Inject
    Instance<Ejbs> ejbs;

    /** The transactional beans that resource methods call. Only a resource method can replay a {@code Response}. */
    @ApplicationScoped
    public static class Services {
        @Inject
        Rollbacks rollbacks;

        @Transactional
        @Idempotent(
                name = "rollbacks-bean",
                key = "#{event}",
                onErrorStatus = OnErrorStatus.ROLL_BACK,
                whenSucceeded = WhenSucceeded.REJECT)
        public Response book(String event) throws Exception {
            return rollbacks.book(event);
        }

        @Transactional
        @Idempotent(
                name = "rollbacks-bean-stage",
                key = "#{event}",
                onErrorStatus = OnErrorStatus.ROLL_BACK,
                recovery = Recovery.RETRY,
                whenSucceeded = WhenSucceeded.REJECT)
        public CompletionStage<Response> bookLater(String event) throws Exception {
            return CompletableFuture.completedFuture(rollbacks.book(event));
        }

        @Transactional(dontRollbackOn = WebApplicationException.class)
        public void reject() {
            throw new WebApplicationException(404);
        }
    }

    /** A resource method that Java code calls. */
    @Path("rollbacks-service")
    @ApplicationScoped
    public static class Service {
        @Inject
        Rollbacks rollbacks;

        @POST
        @Transactional
        @Idempotent(name = "rollbacks-service", key = "#{event}", onErrorStatus = OnErrorStatus.ROLL_BACK)
        public Response book(String event) throws Exception {
            return rollbacks.book(event);
        }
    }

    /** Does what each resource method does. In a transaction, it writes a row of its own before it calls its service. */
    public Response serve(String event) throws Exception {
        Rollback rollback = Rollback.ofEvent(event);
        if (rollback.hasTransactionalEndpoint()) {
            write(event + ":caller");
        }
        Response response = switch (rollback.callee()) {
            case NONE -> book(event);
            case BEAN -> services.book(event);
            case RESOURCE -> resource.book(event);
            case STAGE -> services.bookLater(event).toCompletableFuture().get();
            case EJB -> ejbs.get().book(event);
        };
        return rollback.has(Ending.IGNORES_502) ? booked() : response;
    }

    /** Writes the row of the event, and fails if this is its first delivery. */
    public Response book(String event) throws Exception {
        write(event);
        if (!delivered.add(event)) {
            return booked();
        }
        Ending ending = Rollback.ofEvent(event).ending();
        return switch (ending) {
            case FAILED_COMMIT -> failCommit();
            case FAILED_COMMIT_AFTER_CATCH -> failCommitAfterCatch();
            case THROWS_WITH_ENTITY -> throw new WebApplicationException(withEntity(ending.status()));
            case THROWS_WITHOUT_ENTITY -> throw new WebApplicationException(ending.status());
            case RETURNS_429, RETURNS_502, RETURNS_503 -> withEntity(ending.status());
            case IGNORES_502 -> withEntity(502);
        };
    }

    private Response failCommitAfterCatch() throws Exception {
        try {
            services.reject();
        } catch (WebApplicationException handled) {
            return failCommit();
        }
        throw new IllegalStateException("The bean did not throw");
    }

    /** Returns a success, and makes the commit of the present transaction fail. */
    Response failCommit() throws Exception {
        delivery.atCompletion(
                () -> {
                    throw new StagedFailure();
                },
                hasCommitted -> {});
        return booked();
    }

    static Response withEntity(int status) {
        return Response.status(status).entity("own " + status).build();
    }

    private static Response booked() {
        return Response.ok("booked").build();
    }

    private void write(String item) throws Exception {
        try (Connection connection = database.connection()) {
            postings.write(item, connection);
        }
    }
}
