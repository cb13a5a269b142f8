// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.replay;

import java.io.IOException;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;

import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.spi.CDI;
import jakarta.inject.Inject;
import jakarta.interceptor.AroundInvoke;
import jakarta.interceptor.Interceptor;
import jakarta.interceptor.InterceptorBinding;
import jakarta.interceptor.InvocationContext;
import jakarta.transaction.Transactional;
import jakarta.ws.rs.ClientErrorException;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriInfo;
import jakarta.ws.rs.ext.ExceptionMapper;

import io.idempotent.Durability;
import io.idempotent.Idempotent;
import io.idempotent.KeyType;
import io.idempotent.OperationInProgressException;
import io.idempotent.WhenInProgress;
import io.idempotent.jaxrs.IdempotencyExceptionMapper;
import io.idempotent.jaxrs.RepeatableProvider;
import io.idempotent.jaxrs.fixtures.AbstractHttpTest;
import io.idempotent.jaxrs.fixtures.RunningServer;
import io.idempotent.testing.Eventually;
import io.idempotent.testing.RedisProcess;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/** A request fails because a call within it is in progress elsewhere. A response that asks for a retry is never stored. */
@Tag("smoke")
public class StoredRejectionTest {
    private static RedisProcess redis;
    private static RunningServer server;

    /** Its path only keeps this bean out of the servers of other tests. */
    @Path("rejected-stock")
    @ApplicationScoped
    public static class Stock {
        @Idempotent(
                name = "rejected-stock",
                key = "#{article}",
                durability = Durability.VOLATILE,
                whenInProgress = WhenInProgress.REJECT)
        public String reserve(String article, Runnable meanwhile) {
            meanwhile.run();
            return "reserved";
        }
    }

    @InterceptorBinding
    @Retention(RetentionPolicy.RUNTIME)
    public @interface ReservesAfterCommit {}

    @Interceptor
    @ReservesAfterCommit
    @RepeatableProvider
    @Priority(Interceptor.Priority.PLATFORM_BEFORE + 100)
    public static class Reserving {
        @AroundInvoke
        Object reserve(InvocationContext call) throws Exception {
            Object result = call.proceed();
            CDI.current().select(Stock.class).get().reserve((String) call.getParameters()[0], () -> {});
            return result;
        }
    }

    public static class DeclinedException extends Exception {
        private static final long serialVersionUID = 1L;

        DeclinedException(Throwable cause) {
            super(cause);
        }
    }

    public static class DeclinedMapper implements ExceptionMapper<DeclinedException> {
        @Override
        public Response toResponse(DeclinedException declined) {
            return decline();
        }
    }

    /** Makes a response of its own for the paths that end in "mapped", and leaves the others to the library. */
    public static class OwnMapper implements ExceptionMapper<OperationInProgressException> {
        @Context
        UriInfo address;

        @Override
        public Response toResponse(OperationInProgressException busy) {
            return address.getPath().endsWith("mapped")
                    ? Response.status(409).header("Retry-After", 1).build()
                    : new IdempotencyExceptionMapper().toResponse(busy);
        }
    }

    @Path("rejected")
    @Produces("text/plain")
    @ApplicationScoped
    public static class Orders {
        @Inject
        Stock stock;

        @POST
        @Path("expression")
        @Transactional(dontRollbackOn = OperationInProgressException.class)
        @Idempotent(name = "rejected-expression", key = "#{article}")
        public Response commitUnderExpression(String article) {
            return Response.ok(stock.reserve(article, () -> {})).build();
        }

        @POST
        @Path("wrapped")
        @Transactional
        @Idempotent(name = "rejected-wrapped", type = KeyType.HEADER, replayStatuses = 422)
        public String wrapRejection(String article) {
            try {
                return stock.reserve(article, () -> {});
            } catch (OperationInProgressException busy) {
                throw new ClientErrorException(
                        Response.status(422).header("Retry-After", 1).build(), busy);
            }
        }

        @POST
        @Path("committed")
        @Transactional(dontRollbackOn = OperationInProgressException.class)
        @Idempotent(name = "rejected-committed", type = KeyType.HEADER)
        public String commitAnyway(String article) {
            return stock.reserve(article, () -> {});
        }

        @POST
        @Path("intercepted")
        @Transactional
        @ReservesAfterCommit
        @Idempotent(name = "rejected-intercepted", type = KeyType.HEADER)
        public String order(String article) {
            return "ordered";
        }

        @POST
        @Path("intercepted-mapped")
        @Transactional
        @ReservesAfterCommit
        @Idempotent(name = "rejected-intercepted-mapped", type = KeyType.HEADER)
        public String orderBehindOwnMapper(String article) {
            return "ordered";
        }

        @POST
        @Path("committed-mapped")
        @Transactional(dontRollbackOn = OperationInProgressException.class)
        @Idempotent(name = "rejected-committed-mapped", type = KeyType.HEADER)
        public String commitBehindOwnMapper(String article) {
            return stock.reserve(article, () -> {});
        }

        @POST
        @Path("final")
        @Transactional
        @Idempotent(name = "rejected-final", type = KeyType.HEADER, replayStatuses = 422)
        public String declineForGood(String article) {
            try {
                return stock.reserve(article, () -> {});
            } catch (OperationInProgressException taken) {
                throw new ClientErrorException(decline(), taken);
            }
        }

        @POST
        @Path("final-committed")
        @Transactional(dontRollbackOn = DeclinedException.class)
        @Idempotent(name = "rejected-final-committed", type = KeyType.HEADER)
        public String declineAndCommit(String article) throws DeclinedException {
            try {
                return stock.reserve(article, () -> {});
            } catch (OperationInProgressException taken) {
                throw new DeclinedException(taken);
            }
        }

        @POST
        @Path("own")
        @Transactional
        @Idempotent(name = "rejected-own", type = KeyType.HEADER, replayStatuses = 422)
        public String rejectItself(String article) {
            throw new ClientErrorException(decline());
        }
    }

    private static Response decline() {
        return Response.status(422)
                .type("text/plain")
                .entity(UUID.randomUUID().toString())
                .build();
    }

    @BeforeAll
    static void start() throws Exception {
        redis = RedisProcess.started();
        Map<String, String> guests = Map.of("idempotent.http.allow-anonymous", "true");
        server = RunningServer.with(
                RunningServer.tieredSettings(redis, guests), Orders.class, DeclinedMapper.class, OwnMapper.class);
    }

    @AfterAll
    static void stop() {
        server.close();
        redis.close();
    }

    @ParameterizedTest
    @CsvSource({
        "expression, 409, '\"code\":\"failed\"'",
        "wrapped, 200, reserved",
        "committed, 409, '\"code\":\"failed\"'",
        "committed-mapped, 409, '\"code\":\"failed\"'",
        "intercepted, 200, ordered",
        "intercepted-mapped, 200, ordered"
    })
    void retry_isNotToldToRetry(String method, int status, String body) {
        String article = UUID.randomUUID().toString();
        AtomicReference<String> first = new AtomicReference<>();

        server.bean(Stock.class).reserve(article, () -> first.set(send(method, article)));

        assertThat(first.get()).matches("4.. \\[\\d+].*");
        assertThat(retry(method, article)).startsWith(status + " []").contains(body);
    }

    @ParameterizedTest
    @ValueSource(strings = {"own", "final", "final-committed"})
    void applicationsFinalError_isStillReplayed(String method) {
        String article = UUID.randomUUID().toString();
        AtomicReference<String> first = new AtomicReference<>();

        server.bean(Stock.class).reserve(article, () -> first.set(send(method, article)));

        assertThat(retry(method, article)).startsWith("422").isEqualTo(first.get());
        assertThat(send(method, "other-" + article)).isNotEqualTo(first.get());
    }

    /** The client can have its response before the record has it, so a retry that is told to wait is sent again. */
    private static String retry(String method, String article) {
        Eventually.becomesTrue(
                Duration.ofSeconds(10), () -> send(method, article).contains(" [] "));
        return send(method, article);
    }

    /** Returns the status, the header {@code Retry-After} and the body. */
    private static String send(String method, String article) {
        try {
            HttpResponse<byte[]> response = server.send(AbstractHttpTest.post(
                    server.request("rejected/" + method).header("Idempotency-Key", article), "text/plain", article));
            return response.statusCode() + " " + response.headers().allValues("Retry-After") + " "
                    + new String(response.body(), StandardCharsets.UTF_8);
        } catch (IOException | InterruptedException failure) {
            throw new IllegalStateException(failure);
        }
    }
}
