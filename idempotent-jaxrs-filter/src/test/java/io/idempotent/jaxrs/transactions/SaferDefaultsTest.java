// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.transactions;

import java.net.http.HttpRequest;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.ext.ExceptionMapper;

import io.idempotent.Idempotent;
import io.idempotent.KeyType;
import io.idempotent.KeyedCall;
import io.idempotent.OnErrorStatus;
import io.idempotent.Recovery;
import io.idempotent.jaxrs.fixtures.Database;
import io.idempotent.jaxrs.fixtures.RunningServer;
import io.idempotent.testing.RedisProcess;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

/** Without any setting, plain {@code @Transactional} rolls back every failure, and a duplicate waits. */
public class SaferDefaultsTest {
    private static final CountDownLatch ENTERED = new CountDownLatch(1);
    private static final CountDownLatch RELEASED = new CountDownLatch(1);

    private static RedisProcess redis;
    private static RunningServer server;

    private final String event = UUID.randomUUID().toString();

    @BeforeAll
    static void start() throws Exception {
        redis = RedisProcess.started();
        server = RunningServer.with(
                Map.of(
                        "idempotent.max-waiting-calls", "1",
                        "idempotent.http.allow-anonymous", "true",
                        "idempotent.store", "auto",
                        "idempotent.datasource", "default",
                        "idempotent.redis.address", redis.address()),
                Invoices.class,
                Mapper.class);
        server.bean(Database.class).execute("CREATE TABLE paid(event VARCHAR(40))");
    }

    @AfterAll
    static void stop() {
        server.close();
        redis.close();
    }

    @ParameterizedTest
    @CsvSource({
        "plain, 200, 200, true",
        "plain, 400, 400, true",
        "plain, 429, 429, false",
        "plain, 500, 500, false",
        "plain, 503, 503, false",
        "plain, declined, 402, false",
        "replaying, declined, 402, false",
        "committing, declined, 402, true",
        "committing, 503, 503, true",
        "stage, 200, 200, true",
        "stage, 503, 503, false",
        "stage, declined, 402, false"
    })
    void whatCommits_doesNotDependOnTheHeader(String method, String ending, int status, boolean commits) {
        String path = method + "?ending=" + ending + "&event=" + event;

        assertThat(post(path, "X-No-Key")).isEqualTo(status);
        assertThat(rows()).isEqualTo(commits ? 1 : 0);
        assertThat(post(path, "Idempotency-Key")).isEqualTo(status);
        assertThat(rows()).isEqualTo(commits ? 2 : 0);
    }

    @Test
    void javaCall_rollsBackItsOwnTransaction_butNotItsCallers() throws Exception {
        Invoices invoices = server.bean(Invoices.class);
        KeyedCall.Action calls = () -> {
            assertThatThrownBy(() -> invoices.plain("declined", event)).isInstanceOf(Declined.class);
            assertThat(invoices.plain("503", event).getStatus()).isEqualTo(503);
        };

        calls.run();
        assertThat(rows()).isZero();
        invoices.inTransaction(calls);
        assertThat(rows()).isEqualTo(2);
    }

    @Test
    void duplicateWaits_unlessTooManyDo() throws Exception {
        CompletableFuture<Integer> first = held();
        assertThat(ENTERED.await(4, TimeUnit.MINUTES)).isTrue();
        CompletableFuture<Integer> second = held();
        CompletableFuture<Integer> third = held();

        CompletableFuture.anyOf(second, third).join();
        RELEASED.countDown();

        assertThat(List.of(first.join(), second.join(), third.join())).containsExactlyInAnyOrder(204, 204, 409);
    }

    private CompletableFuture<Integer> held() {
        return CompletableFuture.supplyAsync(() -> post("held", "Idempotency-Key"), task -> new Thread(task).start());
    }

    private int post(String path, String header) {
        return assertDoesNotThrow(() -> server.send(server.request("safer/" + path)
                        .header(header, event)
                        .POST(HttpRequest.BodyPublishers.noBody())))
                .statusCode();
    }

    private long rows() {
        return server.bean(Database.class).number("SELECT COUNT(*) FROM paid WHERE event = '" + event + "'");
    }

    public static class Declined extends Exception {
        private static final long serialVersionUID = 1L;

        public Declined(String message) {
            super(message);
        }
    }

    public static class Mapper implements ExceptionMapper<Declined> {
        @Override
        public Response toResponse(Declined declined) {
            return Response.status(402).build();
        }
    }

    @Path("safer")
    @ApplicationScoped
    public static class Invoices {
        @Inject
        Database database;

        @POST
        @Path("plain")
        @Transactional
        @Idempotent(type = KeyType.OPTIONAL_HEADER)
        public Response plain(@QueryParam("ending") String ending, @QueryParam("event") String event) throws Declined {
            return pay(ending, event);
        }

        @POST
        @Path("replaying")
        @Transactional
        @Idempotent(type = KeyType.OPTIONAL_HEADER, replayOn = Declined.class)
        public Response replaying(@QueryParam("ending") String ending, @QueryParam("event") String event)
                throws Declined {
            return pay(ending, event);
        }

        @POST
        @Path("committing")
        @Transactional(dontRollbackOn = Declined.class)
        @Idempotent(type = KeyType.OPTIONAL_HEADER, onErrorStatus = OnErrorStatus.COMMIT)
        public Response committing(@QueryParam("ending") String ending, @QueryParam("event") String event)
                throws Declined {
            return pay(ending, event);
        }

        @POST
        @Path("stage")
        @Transactional
        @Idempotent(type = KeyType.OPTIONAL_HEADER, recovery = Recovery.RETRY)
        public CompletionStage<Response> stage(@QueryParam("ending") String ending, @QueryParam("event") String event) {
            try {
                return CompletableFuture.completedFuture(pay(ending, event));
            } catch (Declined declined) {
                return CompletableFuture.failedFuture(declined);
            }
        }

        @POST
        @Path("held")
        @Transactional
        @Idempotent(type = KeyType.HEADER, lease = "PT4M", waitLimit = "PT4M")
        public void held() throws InterruptedException {
            ENTERED.countDown();
            RELEASED.await();
        }

        @Transactional
        public void inTransaction(KeyedCall.Action work) throws Exception {
            work.run();
        }

        private Response pay(String ending, String event) throws Declined {
            database.execute("INSERT INTO paid VALUES (?)", event);
            if (ending.equals("declined")) {
                throw new Declined(ending);
            }
            return Response.status(Integer.parseInt(ending)).build();
        }
    }
}
