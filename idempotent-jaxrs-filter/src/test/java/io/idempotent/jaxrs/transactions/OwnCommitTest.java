// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.transactions;

import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.NotSupportedException;
import jakarta.transaction.SystemException;
import jakarta.transaction.TransactionManager;
import jakarta.transaction.Transactional;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerResponseContext;
import jakarta.ws.rs.container.ContainerResponseFilter;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.ext.ReaderInterceptor;
import jakarta.ws.rs.ext.ReaderInterceptorContext;

import io.idempotent.Durability;
import io.idempotent.Idempotent;
import io.idempotent.KeyType;
import io.idempotent.Recovery;
import io.idempotent.jaxrs.fixtures.AbstractHttpTest;
import io.idempotent.jaxrs.fixtures.Database;
import io.idempotent.jaxrs.fixtures.RunningServer;
import io.idempotent.testing.Eventually;
import io.idempotent.testing.LogBook;
import io.idempotent.testing.RedisProcess;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/** A reader interceptor begins the transaction, and the resource method commits it. */
@Tag("smoke")
public class OwnCommitTest {
    private static final TransactionManager MANAGER = com.arjuna.ats.jta.TransactionManager.transactionManager();

    private static RedisProcess redis;
    private static RunningServer server;

    public record Receipt(String number) {}

    public static class Beginning implements ReaderInterceptor {
        @Override
        public Object aroundReadFrom(ReaderInterceptorContext context) throws IOException {
            try {
                MANAGER.begin();
            } catch (NotSupportedException | SystemException failure) {
                throw new IOException(failure);
            }
            return context.proceed();
        }
    }

    @Path("own-commit")
    @Produces("application/json")
    @ApplicationScoped
    public static class Samples {
        @Inject
        Database database;

        @POST
        @Path("header")
        @Idempotent(name = "own-commit-header", type = KeyType.OPTIONAL_HEADER, recovery = Recovery.RETRY)
        public Receipt addByHeader(String sample) throws Exception {
            return addAndCommit(sample);
        }

        @POST
        @Path("expression")
        @Idempotent(name = "own-commit-expression", key = "#{sample}", recovery = Recovery.RETRY)
        public Receipt addByExpression(String sample) throws Exception {
            return addAndCommit(sample);
        }

        @POST
        @Path("response")
        @Idempotent(name = "own-commit-response", key = "#{sample}", recovery = Recovery.RETRY)
        public Response addWithResponse(String sample) throws Exception {
            return Response.ok(addAndCommit(sample)).build();
        }

        @POST
        @Path("volatile")
        @Idempotent(name = "own-commit-volatile", type = KeyType.HEADER, durability = Durability.VOLATILE)
        public Receipt addWithoutRecovery(String sample) throws Exception {
            return addAndCommit(sample);
        }

        @POST
        @Path("transactional")
        @Transactional
        @Idempotent(name = "own-commit-transactional", type = KeyType.HEADER)
        public Receipt addTransactionally(String sample) throws Exception {
            return addAndCommit(sample);
        }

        /** Leaves a second transaction open, which {@link Ending} rolls back. */
        @POST
        @Path("unfinished")
        @Idempotent(name = "own-commit-unfinished", type = KeyType.HEADER, recovery = Recovery.RETRY)
        public Receipt addAndGoOn(String sample) throws Exception {
            Receipt receipt = addAndCommit(sample);
            MANAGER.begin();
            return receipt;
        }

        @POST
        @Path("rollback")
        @Idempotent(name = "own-commit-rollback", type = KeyType.HEADER, recovery = Recovery.RETRY)
        public Receipt rollBack(String sample) throws Exception {
            database.execute("INSERT INTO sample VALUES (?)", sample);
            MANAGER.rollback();
            return new Receipt("lost");
        }

        private Receipt addAndCommit(String sample) throws Exception {
            database.execute("INSERT INTO sample VALUES (?)", sample);
            MANAGER.commit();
            return new Receipt(UUID.randomUUID().toString());
        }
    }

    /** Ends a transaction that is still open, such as that of a replay under a key expression. */
    public static class Ending implements ContainerResponseFilter {
        @Override
        public void filter(ContainerRequestContext request, ContainerResponseContext response) throws IOException {
            try {
                if (MANAGER.getTransaction() != null) {
                    MANAGER.rollback();
                }
            } catch (SystemException failure) {
                throw new IOException(failure);
            }
        }
    }

    @BeforeAll
    static void start() throws Exception {
        redis = RedisProcess.started();
        Map<String, String> guests = Map.of("idempotent.http.allow-anonymous", "true");
        server = RunningServer.with(
                RunningServer.tieredSettings(redis, guests), Samples.class, Beginning.class, Ending.class);
        server.bean(Database.class).execute("CREATE TABLE sample (name VARCHAR(50))");
    }

    @AfterAll
    static void stop() {
        server.close();
        redis.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"header", "expression", "response"})
    void underRetry_theCallerGetsTheResult_andARetryItsReplay(String method) {
        String sample = UUID.randomUUID().toString();
        try (LogBook log = LogBook.open()) {
            String first = post(method, sample);

            assertThat(first).startsWith("200 [] {\"number\"");
            assertThat(post(method, sample)).isEqualTo(first);
            assertThat(countRows(sample)).isOne();
            assertThat(post(method, "other-" + sample)).startsWith("200").isNotEqualTo(first);
            assertThat(log.warnings()).noneMatch(line -> line.startsWith("IDEMPOTENT-800"));
        }
    }

    @ParameterizedTest
    @CsvSource({"volatile, answer-gone", "unfinished, answer-gone", "transactional, ''"})
    void otherwise_theLogNamesTheCommit_andNoRetryIsToldToRetry(String method, String problem) {
        String sample = UUID.randomUUID().toString();
        try (LogBook log = LogBook.open()) {
            assertThat(post(method, sample)).startsWith("50");

            // The interceptor of @Transactional misses its transaction, and throws an exception of its own.
            assertThat(post(method, sample)).matches("(?s)(409|500) \\[] .*" + problem + ".*");
            assertThat(countRows(sample)).isOne();
            assertThat(log.warnings())
                    .filteredOn(line -> line.startsWith("IDEMPOTENT-800"))
                    .singleElement()
                    .asString()
                    .contains(
                            "committed the transaction",
                            "recovery = RETRY",
                            "second transaction",
                            "PLATFORM_BEFORE + 100")
                    .doesNotContain("rolls back");
        }
    }

    @Test
    void successAfterTheMethodsOwnRollback_isStillRejected() {
        String sample = UUID.randomUUID().toString();

        assertThat(post("rollback", sample)).startsWith("503");
        assertThat(post("rollback", sample)).startsWith("503");
        assertThat(countRows(sample)).isZero();
    }

    private static long countRows(String sample) {
        return server.bean(Database.class).number("SELECT COUNT(*) FROM sample WHERE name = '" + sample + "'");
    }

    /** The client can have its response before the record has it, so a request in progress is sent again. */
    private static String post(String method, String sample) {
        AtomicReference<String> seen = new AtomicReference<>();
        Eventually.holds(Duration.ofSeconds(30), () -> {
            seen.set(send(method, sample));
            return !seen.get().contains("in-progress");
        });
        return seen.get();
    }

    /** Returns the status, the header {@code Retry-After} and the body. */
    private static String send(String method, String sample) {
        try {
            HttpResponse<byte[]> response = server.send(AbstractHttpTest.post(
                    server.request("own-commit/" + method).header("Idempotency-Key", sample), "text/plain", sample));
            return response.statusCode() + " " + response.headers().allValues("Retry-After") + " "
                    + new String(response.body(), StandardCharsets.UTF_8);
        } catch (IOException | InterruptedException failure) {
            throw new IllegalStateException(failure);
        }
    }
}
