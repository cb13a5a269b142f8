// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.requests;

import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.spi.CDI;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.container.AsyncResponse;
import jakarta.ws.rs.container.Suspended;
import jakarta.ws.rs.core.Response;

import io.idempotent.Durability;
import io.idempotent.IdempotencyContext;
import io.idempotent.IdempotencyEvent;
import io.idempotent.Idempotent;
import io.idempotent.KeyType;
import io.idempotent.Recovery;
import io.idempotent.jaxrs.fixtures.AbstractHttpTest;
import io.idempotent.jaxrs.fixtures.RunningServer;
import io.idempotent.jaxrs.fixtures.TestTenant;
import io.idempotent.testing.RedisProcess;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/** A method that sends a child key must still serve the clients that send no key. */
public class KeylessContextTest {
    private static final List<String> CHARGES = new CopyOnWriteArrayList<>();
    private static final List<String> UNGUARDED = new CopyOnWriteArrayList<>();

    private static final BlockingQueue<Runnable> DECLINES = new LinkedBlockingQueue<>();

    private static RedisProcess redis;
    private static RunningServer server;

    @Path("keyless")
    @ApplicationScoped
    @Produces("text/plain")
    @Transactional
    public static class Payments {
        @Inject
        IdempotencyContext context;

        @POST
        @Path("pay")
        @Idempotent(name = "pay", type = KeyType.OPTIONAL_HEADER)
        public String pay() {
            return describe(context);
        }

        @POST
        @Path("stage")
        @Idempotent(name = "stage", type = KeyType.OPTIONAL_HEADER, recovery = Recovery.RETRY)
        public CompletionStage<String> stage() {
            IdempotencyContext captured = context.capture();
            return CompletableFuture.supplyAsync(() -> describe(captured));
        }

        @POST
        @Path("failing-order")
        @Idempotent(name = "order", type = KeyType.HEADER)
        public Response payAndFail() {
            CHARGES.add(CDI.current().select(Payments.class).get().pay());
            return Response.status(503).build();
        }

        @POST
        @Path("later")
        @Transactional(Transactional.TxType.NOT_SUPPORTED)
        @Idempotent(
                name = "keyless-later",
                type = KeyType.OPTIONAL_HEADER,
                recovery = Recovery.RETRY,
                durability = Durability.VOLATILE)
        public void declineLater(@Suspended AsyncResponse response) {
            IdempotencyContext captured = context.capture();
            DECLINES.add(() -> {
                captured.markNotDone();
                response.resume("declined");
            });
        }

        @POST
        @Path("outer")
        @Idempotent(name = "keyless-outer", type = KeyType.OPTIONAL_HEADER)
        public String outer(@QueryParam("depth") int depth) {
            return depth == 0
                    ? "end"
                    : "outer " + CDI.current().select(Payments.class).get().inner(depth);
        }

        @POST
        @Path("inner")
        @Idempotent(name = "keyless-inner", type = KeyType.OPTIONAL_HEADER)
        public String inner(@QueryParam("depth") int depth) {
            return "inner " + CDI.current().select(Payments.class).get().outer(depth - 1);
        }

        @POST
        @Path("switching")
        @Idempotent(name = "keyless-switching", type = KeyType.OPTIONAL_HEADER)
        public String switchTenant() {
            TestTenant.onThisThread(() -> Optional.of("other"));
            return "switched";
        }

        private static String describe(IdempotencyContext call) {
            assertThat(call.childKey("card")).isEqualTo(call.childKey("card")).isNotEqualTo(call.childKey("bonus"));
            return String.join(
                    " ",
                    call.operation(),
                    "active=" + call.isActive(),
                    "owner=" + call.isOwner(),
                    call.childKey("card"));
        }
    }

    @ApplicationScoped
    public static class Unguarded {
        void count(@Observes IdempotencyEvent event) {
            if (event.outcome() == IdempotencyEvent.Outcome.UNGUARDED) {
                UNGUARDED.add(event.operation());
            }
        }
    }

    @BeforeAll
    static void start() throws Exception {
        redis = RedisProcess.started();
        server = RunningServer.with(
                RunningServer.tieredSettings(redis, Map.of("idempotent.http.allow-anonymous", "true")), Payments.class);
    }

    @AfterAll
    static void stop() {
        server.close();
        redis.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"pay", "stage"})
    void requestWithoutKey_hasTheWholeContext_andItsOwnChildKeys(String operation) throws Exception {
        String first = post(server.request("keyless/" + operation));

        assertThat(first).startsWith(operation + " active=true owner=true ");
        assertThat(post(server.request("keyless/" + operation)))
                .startsWith(operation + " active=true owner=true ")
                .isNotEqualTo(first);
    }

    @Test
    void javaCallWithinACall_sendsTheSameChildKeyInARetry_andAnotherForAnotherKey() throws Exception {
        for (String key : List.of("order-1", "order-1", "order-2")) {
            post(server.request("keyless/failing-order").header("Idempotency-Key", key));
        }

        assertThat(CHARGES).hasSize(3);
        assertThat(CHARGES.get(1)).isEqualTo(CHARGES.get(0)).isNotEqualTo(CHARGES.get(2));
    }

    @Test
    void lateMarkWithoutKey_isAccepted_asItIsWithAKey() throws Exception {
        HttpRequest request = server.request("keyless/later")
                .POST(HttpRequest.BodyPublishers.noBody())
                .build();
        try (HttpClient client = HttpClient.newHttpClient()) {
            var response = client.sendAsync(request, HttpResponse.BodyHandlers.ofString());
            DECLINES.take().run();
            assertThat(response.get().body()).isEqualTo("declined");
        }
    }

    @Test
    void methodThatReachesItselfThroughAnother_runsAsAJavaCall() throws Exception {
        UNGUARDED.clear();

        assertThat(post(server.request("keyless/outer?depth=1").header("Idempotency-Key", "ring")))
                .isEqualTo("outer inner end");
        assertThat(UNGUARDED).containsExactly("keyless-inner", "keyless-outer");
    }

    @Test
    void requestThatNeverReachesTheMethod_isCountedOnce_likeOneThatDoes() throws Exception {
        UNGUARDED.clear();

        assertThat(post(server.request("keyless/outer?depth=0"))).isEqualTo("end");
        assertThat(post(server.request("keyless/inner?depth=x"))).doesNotContain("inner end");
        assertThat(UNGUARDED).containsExactly("keyless-outer", "keyless-inner");
    }

    @Test
    void javaCall_needsNoTenant_andMaySetOne() {
        Payments payments = server.bean(Payments.class);
        try {
            TestTenant.onThisThread(() -> {
                throw new IllegalStateException("No request has set a tenant");
            });
            assertThat(payments.pay()).startsWith("pay active=true");
            assertThat(payments.switchTenant()).isEqualTo("switched");
        } finally {
            TestTenant.onThisThread(Optional::empty);
        }
    }

    private static String post(HttpRequest.Builder request) throws Exception {
        return AbstractHttpTest.text(server.send(request.POST(HttpRequest.BodyPublishers.noBody())));
    }
}
