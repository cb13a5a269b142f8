// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.transactions;

import java.net.http.HttpRequest;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.Response;

import io.idempotent.IdempotencyContext;
import io.idempotent.Idempotent;
import io.idempotent.KeyType;
import io.idempotent.Recovery;
import io.idempotent.jaxrs.fixtures.RunningServer;
import io.idempotent.testing.LogBook;
import io.idempotent.testing.RedisProcess;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/** A method catches the exception of a transactional callee, which has marked their transaction for rollback. */
public class RolledBackSuccessTest {
    public enum Course {
        CATCHES,
        CATCHES_AND_RETURNS_AN_ERROR,
        CATCHES_AND_MARKS_NOT_DONE,
        CALLEE_HAS_REQUIRES_NEW,
        CALLEE_HAS_DONT_ROLLBACK_ON
    }

    @Path("rolled-back")
    @ApplicationScoped
    public static class Orders {
        @Inject
        Bonus bonus;

        @Inject
        IdempotencyContext context;

        @POST
        @Path("response/{course}")
        @Transactional
        @Idempotent(name = "rolled-back-response", type = KeyType.OPTIONAL_HEADER)
        public Response response(@PathParam("course") Course course) {
            return order(course);
        }

        @POST
        @Path("stage/{course}")
        @Transactional
        @Idempotent(name = "rolled-back-stage", type = KeyType.OPTIONAL_HEADER, recovery = Recovery.RETRY)
        public CompletionStage<Response> stage(@PathParam("course") Course course) {
            return CompletableFuture.completedFuture(order(course));
        }

        /** The stage completes on a thread that has no transaction. */
        @POST
        @Path("later/{course}")
        @Transactional
        @Idempotent(name = "rolled-back-later", type = KeyType.OPTIONAL_HEADER, recovery = Recovery.RETRY)
        public CompletionStage<Response> later(@PathParam("course") Course course) {
            Response response = order(course);
            Executor otherThread = CompletableFuture.delayedExecutor(200, TimeUnit.MILLISECONDS);
            return CompletableFuture.supplyAsync(() -> response, otherThread);
        }

        @POST
        @Path("void/{course}")
        @Transactional
        @Idempotent(name = "rolled-back-void", type = KeyType.OPTIONAL_HEADER)
        public void nothing(@PathParam("course") Course course) {
            order(course);
        }

        private Response order(Course course) {
            try {
                switch (course) {
                    case CALLEE_HAS_REQUIRES_NEW -> bonus.addInNewTransaction();
                    case CALLEE_HAS_DONT_ROLLBACK_ON -> bonus.addWithoutRollback();
                    default -> bonus.add();
                }
            } catch (IllegalArgumentException noAccount) {
                if (course == Course.CATCHES_AND_MARKS_NOT_DONE) {
                    context.markNotDone();
                }
            }
            return Response.status(course == Course.CATCHES_AND_RETURNS_AN_ERROR ? 400 : 204)
                    .build();
        }
    }

    @ApplicationScoped
    public static class Bonus {
        @Transactional
        public void add() {
            throw new IllegalArgumentException("There is no bonus account");
        }

        @Transactional(Transactional.TxType.REQUIRES_NEW)
        public void addInNewTransaction() {
            add();
        }

        @Transactional(dontRollbackOn = IllegalArgumentException.class)
        public void addWithoutRollback() {
            add();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void onlyALostSuccess_gets503_andIsLoggedOnceForEachOperation(boolean hasKey) throws Exception {
        Map<String, String> guests = Map.of("idempotent.http.allow-anonymous", "true");
        try (RedisProcess redis = RedisProcess.started();
                RunningServer server = RunningServer.with(RunningServer.tieredSettings(redis, guests), Orders.class);
                LogBook log = LogBook.open()) {
            Client client = new Client(server, hasKey);
            for (String method : List.of("response", "stage")) {
                assertThat(client.post(method, Course.CATCHES_AND_RETURNS_AN_ERROR))
                        .isEqualTo(400);
                assertThat(client.post(method, Course.CATCHES_AND_MARKS_NOT_DONE))
                        .isEqualTo(204);
                assertThat(client.post(method, Course.CALLEE_HAS_REQUIRES_NEW)).isEqualTo(204);
                assertThat(client.post(method, Course.CALLEE_HAS_DONT_ROLLBACK_ON))
                        .isEqualTo(204);
            }
            assertThat(client.post("later", Course.CALLEE_HAS_REQUIRES_NEW)).isEqualTo(204);
            assertThat(log.warnings()).noneMatch(line -> line.startsWith("IDEMPOTENT-800"));

            for (String method : List.of("response", "stage", "void")) {
                assertThat(client.post(method, Course.CATCHES)).isEqualTo(503);
                assertThat(client.post(method, Course.CATCHES)).isEqualTo(503);
                assertThat(log.warnings())
                        .filteredOn(line -> line.startsWith("IDEMPOTENT-800 operation 'rolled-back-" + method))
                        .singleElement()
                        .asString()
                        .contains("caught the exception of a transactional callee");
            }
        }
    }

    private record Client(RunningServer server, boolean hasKey) {
        int post(String method, Course course) throws Exception {
            HttpRequest.Builder request = server.request("rolled-back/" + method + "/" + course);
            if (hasKey) {
                request.header("Idempotency-Key", UUID.randomUUID().toString());
            }
            return server.send(request.POST(HttpRequest.BodyPublishers.noBody()))
                    .statusCode();
        }
    }
}
