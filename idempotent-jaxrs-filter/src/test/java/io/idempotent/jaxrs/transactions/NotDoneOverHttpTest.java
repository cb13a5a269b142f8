// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.transactions;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;

import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.spi.CDI;
import jakarta.inject.Inject;
import jakarta.interceptor.AroundInvoke;
import jakarta.interceptor.Interceptor;
import jakarta.interceptor.InterceptorBinding;
import jakarta.interceptor.InvocationContext;
import jakarta.transaction.Status;
import jakarta.transaction.Synchronization;
import jakarta.transaction.TransactionSynchronizationRegistry;
import jakarta.transaction.Transactional;
import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Response;

import io.idempotent.IdempotencyContext;
import io.idempotent.Idempotent;
import io.idempotent.KeyType;
import io.idempotent.Recovery;
import io.idempotent.jaxrs.RequestComparison;
import io.idempotent.jaxrs.fixtures.AbstractHttpTest;
import io.idempotent.jaxrs.fixtures.RunningServer;
import io.idempotent.testing.RedisProcess;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/** The first delivery of a webhook fails, and its response asks the provider to retry. */
public class NotDoneOverHttpTest {
    private static final List<String> COMMITTED = new CopyOnWriteArrayList<>();

    private static RedisProcess redis;
    private static RunningServer server;

    private final String id = UUID.randomUUID().toString();

    @Path("not-done")
    @ApplicationScoped
    @Produces("text/plain")
    @RequestComparison(ignoredHeaders = "Signature")
    public static class Hooks {
        @Inject
        IdempotencyContext context;

        @Inject
        TransactionSynchronizationRegistry transaction;

        @POST
        @Path("status")
        @Transactional
        @Idempotent(type = KeyType.OPTIONAL_HEADER)
        public Response status(@HeaderParam("Signature") String signature) {
            book(signature);
            return response(signature);
        }

        @POST
        @Path("listed")
        @Transactional
        @Idempotent(type = KeyType.OPTIONAL_HEADER, replayStatuses = 400)
        public Response listed(@HeaderParam("Signature") String signature) {
            book(signature);
            return response(signature);
        }

        @POST
        @Path("word")
        @Transactional
        @Idempotent(type = KeyType.OPTIONAL_HEADER)
        public String word(@HeaderParam("Signature") String signature) {
            book(signature);
            return (String) response(signature).getEntity();
        }

        @POST
        @Path("stage")
        @Transactional
        @Idempotent(type = KeyType.OPTIONAL_HEADER, recovery = Recovery.RETRY)
        public CompletionStage<Response> stage(@HeaderParam("Signature") String signature) {
            book(signature);
            return CompletableFuture.completedFuture(response(signature));
        }

        @POST
        @Path("retried")
        @Transactional
        @RetriedWithNewSignature
        @Idempotent(type = KeyType.OPTIONAL_HEADER)
        public Response retried(@HeaderParam("Signature") String signature) {
            book(signature);
            return response(signature);
        }

        @POST
        @Path("outer")
        @Transactional
        @Idempotent(type = KeyType.HEADER)
        public String outer(@HeaderParam("Signature") String signature) {
            book("outer");
            return CDI.current().select(Hooks.class).get().inner(signature);
        }

        @POST
        @Path("inner")
        @Transactional(Transactional.TxType.REQUIRES_NEW)
        @Idempotent(type = KeyType.OPTIONAL_HEADER)
        public String inner(@HeaderParam("Signature") String signature) {
            book(signature);
            return (String) response(signature).getEntity();
        }

        private Response response(String signature) {
            if (signature.equals("old")) {
                context.markNotDone();
                return Response.status(400).entity("failure").build();
            }
            return Response.ok("success").build();
        }

        private void book(String signature) {
            transaction.registerInterposedSynchronization(new Synchronization() {
                @Override
                public void beforeCompletion() {
                    // Only the outcome is of interest.
                }

                @Override
                public void afterCompletion(int status) {
                    if (status == Status.STATUS_COMMITTED) {
                        COMMITTED.add(signature);
                    }
                }
            });
        }
    }

    @BeforeAll
    static void start() throws Exception {
        redis = RedisProcess.started();
        server = RunningServer.with(
                RunningServer.tieredSettings(redis, Map.of("idempotent.http.allow-anonymous", "true")), Hooks.class);
    }

    @AfterAll
    static void stop() {
        server.close();
        redis.close();
    }

    @BeforeEach
    void forget() {
        COMMITTED.clear();
    }

    private String deliver(String path, String signature) throws Exception {
        return deliver(server.request("not-done/" + path).header("Idempotency-Key", id), signature);
    }

    private static String deliver(HttpRequest.Builder request, String signature) throws Exception {
        HttpResponse<byte[]> response =
                server.send(request.header("Signature", signature).POST(HttpRequest.BodyPublishers.noBody()));
        return response.statusCode() + " " + AbstractHttpTest.text(response);
    }

    private void assertRedeliveryBooksOnce(String path) throws Exception {
        assertThat(deliver(path, "new")).isEqualTo("200 success");
        assertThat(deliver(path, "new")).isEqualTo("200 success");
        assertThat(COMMITTED).containsExactly("new");
    }

    @ParameterizedTest
    @CsvSource({"status, 400 failure", "listed, 400 failure", "word, 200 failure", "stage, 400 failure"})
    void responseThatIsMarkedNotDone_isSent_butNotStored(String path, String response) throws Exception {
        assertThat(deliver(path, "old")).isEqualTo(response);

        assertThat(deliver(server.request("not-done/" + path), "old"))
                .as("without a key")
                .isEqualTo(response);
        assertRedeliveryBooksOnce(path);
        assertThat(deliver(server.request("not-done/" + path), "keyless")).isEqualTo("200 success");
        assertThat(COMMITTED).containsExactly("new", "keyless");
    }

    @Test
    void nestedCallWithoutAKey_keepsTheOuterSuccessFromCommitting() throws Exception {
        assertThat(deliver("outer", "old")).startsWith("500 ").contains("invalid-operation");
        assertThat(COMMITTED).isEmpty();
    }

    @InterceptorBinding
    @Retention(RetentionPolicy.RUNTIME)
    public @interface RetriedWithNewSignature {}

    @RetriedWithNewSignature
    @Interceptor
    @Priority(Interceptor.Priority.APPLICATION)
    public static class Retrying {
        @AroundInvoke
        Object retry(InvocationContext invocation) throws Exception {
            invocation.proceed();
            invocation.setParameters(new Object[] {"new"});
            return invocation.proceed();
        }
    }

    @Test
    void retryInTheSameTransaction_reportsNoSuccess() throws Exception {
        assertThat(deliver("retried", "old")).startsWith("500");
        assertThat(deliver(server.request("not-done/retried"), "old")).startsWith("500");
        assertThat(COMMITTED).isEmpty();
    }
}
