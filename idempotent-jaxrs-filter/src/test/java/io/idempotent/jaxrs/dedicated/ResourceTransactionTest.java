// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.dedicated;

import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import jakarta.transaction.Transactional.TxType;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.RedirectionException;
import jakarta.ws.rs.core.Response;

import io.idempotent.IdempotencyContext;
import io.idempotent.Idempotent;
import io.idempotent.KeyType;
import io.idempotent.WhenSucceeded;
import io.idempotent.jaxrs.OnServer;
import io.idempotent.jaxrs.RunningServer;
import io.idempotent.jaxrs.testing.Database;
import io.idempotent.testing.LogBook;
import io.idempotent.testing.RedisProcess;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/** An idempotent service returns 502 in its caller's transaction. {@code ServerGuaranteeIT} varies keys, statuses and EJBs. */
public class ResourceTransactionTest {
    private static RedisProcess redis;
    private static RunningServer server;

    private final String event = UUID.randomUUID().toString();

    @BeforeAll
    static void start() throws Exception {
        redis = RedisProcess.started();
        server = RunningServer.with(
                Map.of(
                        "idempotent.defaults", "1.1",
                        "idempotent.http.allow-anonymous", "true",
                        "idempotent.store", "auto",
                        "idempotent.datasource", "default",
                        "idempotent.redis.address", redis.address()),
                Checkout.class);
        server.bean(Database.class).execute("CREATE TABLE charged(event VARCHAR(40))");
    }

    @AfterAll
    static void stop() {
        server.close();
        redis.close();
    }

    @ParameterizedTest
    @CsvSource({
        "plain/passes-on, 502",
        "keyed/passes-on, 502",
        "plain/translates, 422",
        "keyed/translates, 422",
        "plain/ignores, 503",
        "keyed/ignores, 503",
        // A runtime maps only one exception per request.
        "plain/redirects, 500",
        "keyed/redirects, 500",
        "plain/not-done, 503",
        "keyed/ignores-in-another-transaction, 503",
        "without-transaction/ignores-in-another-transaction, 503"
    })
    void errorStatus_rollsBack_andIsNeverHiddenByASuccess(String path, int status) throws Exception {
        HttpResponse<byte[]> first = post(path);

        assertThat(first.statusCode()).isEqualTo(status);
        if (status == 503) {
            assertThat(OnServer.problem(first)).isEqualTo("outcome-unknown");
        }
        assertThat(rows()).isZero();
        assertThat(post(path).statusCode()).isEqualTo(200);
        assertThat(rows()).isOne();
    }

    @Test
    void retryInANewTransaction_isASuccess() throws Exception {
        assertThat(post("plain/retries").statusCode()).isEqualTo(200);
        assertThat(rows()).isOne();
    }

    @Test
    void successOfARolledBackCall_staysTheApplicationsDecision_butIsReported() throws Exception {
        try (LogBook log = LogBook.open()) {
            assertThat(post("plain/passes-on").statusCode()).isEqualTo(502);
            assertThat(post("plain/passes-on").statusCode()).isEqualTo(200);
            assertThat(log.warnings().toString()).doesNotContain("IDEMPOTENT-602");

            assertThat(post("plain/catches").statusCode()).isEqualTo(200);
            assertThat(log.warnings().toString()).contains("IDEMPOTENT-602");
        }
    }

    private HttpResponse<byte[]> post(String path) throws Exception {
        return server.send(server.request("checkout/" + path + "/" + event)
                .header("Idempotency-Key", event)
                .POST(HttpRequest.BodyPublishers.noBody()));
    }

    private long rows() {
        return server.bean(Database.class).number("SELECT COUNT(*) FROM charged WHERE event = '" + event + "'");
    }

    /** The first call for an event returns 502. */
    @ApplicationScoped
    public static class Charging {
        private final Set<String> tried = ConcurrentHashMap.newKeySet();

        @Inject
        Database database;

        @Inject
        IdempotencyContext context;

        @Transactional
        @Idempotent(name = "checkout-charge", key = "#{event}", whenSucceeded = WhenSucceeded.REJECT)
        public Response charge(String event, boolean marksNotDone) {
            database.execute("INSERT INTO charged VALUES (?)", event);
            boolean isFirst = tried.add(event);
            if (isFirst && marksNotDone) {
                context.markNotDone();
            }
            return Response.status(isFirst ? 502 : 200).build();
        }

        @Transactional
        @Idempotent(name = "checkout-note", key = "#{event}")
        public void note(String event) {
            // Its record is its only effect.
        }

        @Transactional
        public void fail() {
            throw new IllegalStateException("staged");
        }

        @Transactional(TxType.REQUIRES_NEW)
        public Response inNewTransaction(Supplier<Response> work) {
            return work.get();
        }
    }

    @Path("checkout")
    @ApplicationScoped
    public static class Checkout {
        @Inject
        Charging charging;

        @POST
        @Path("plain/{how}/{event}")
        @Transactional
        public Response plain(@PathParam("how") String how, @PathParam("event") String event) {
            return serve(how, event);
        }

        @POST
        @Path("keyed/{how}/{event}")
        @Transactional
        @Idempotent(name = "checkout-keyed", type = KeyType.HEADER)
        public Response keyed(@PathParam("how") String how, @PathParam("event") String event) {
            return serve(how, event);
        }

        @POST
        @Path("without-transaction/{how}/{event}")
        public Response withoutTransaction(@PathParam("how") String how, @PathParam("event") String event) {
            return serve(how, event);
        }

        private Response serve(String how, String event) {
            Supplier<Response> charge = () -> charging.charge(event, how.equals("not-done"));
            Response success = Response.ok().build();
            switch (how) {
                case "translates" -> {
                    return charge.get().getStatus() == 200
                            ? success
                            : Response.status(422).build();
                }
                case "redirects" -> {
                    if (charge.get().getStatus() != 200) {
                        throw new RedirectionException(303, URI.create("done"));
                    }
                }
                case "ignores" -> charging.charge(event, false);
                case "ignores-in-another-transaction" -> charging.inNewTransaction(charge);
                case "retries" -> {
                    charging.inNewTransaction(charge);
                    return charging.inNewTransaction(charge);
                }
                case "catches" -> catchAfter(() -> charging.note(event));
                default -> {
                    return charge.get();
                }
            }
            return success;
        }

        private void catchAfter(Runnable call) {
            call.run();
            try {
                charging.fail();
            } catch (IllegalStateException handled) {
                // The transaction is marked for rollback, and the container returns the result all the same.
            }
        }
    }
}
