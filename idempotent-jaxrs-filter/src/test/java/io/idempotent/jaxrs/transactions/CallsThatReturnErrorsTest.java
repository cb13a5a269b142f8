// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.transactions;

import java.net.http.HttpRequest;
import java.util.Map;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.ext.ExceptionMapper;

import io.idempotent.IdempotencyRecord;
import io.idempotent.IdempotencyRecords;
import io.idempotent.Idempotent;
import io.idempotent.jaxrs.fixtures.RunningServer;
import io.idempotent.testing.RedisProcess;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** A webhook whose checked exception is mapped to an error status must not lose its event in silence. */
public class CallsThatReturnErrorsTest {
    static RedisProcess redis;
    static RunningServer server;

    public static class NoSuchArticle extends Exception {
        private static final long serialVersionUID = 1L;
    }

    public static class Mapper implements ExceptionMapper<NoSuchArticle> {
        @Override
        public Response toResponse(NoSuchArticle missing) {
            return Response.status(404).build();
        }
    }

    @Path("stock")
    @ApplicationScoped
    public static class Stock {
        @POST
        @Path("throws")
        @Transactional(dontRollbackOn = NoSuchArticle.class)
        @Idempotent(name = "stock-throws", key = "#{event}")
        public Response throwsChecked(@HeaderParam("X-Event") String event) throws NoSuchArticle {
            throw new NoSuchArticle();
        }
    }

    @BeforeAll
    static void start() throws Exception {
        redis = RedisProcess.started();
        server = RunningServer.with(
                Map.of(
                        "idempotent.store", "auto",
                        "idempotent.datasource", "default",
                        "idempotent.redis.address", redis.address()),
                Stock.class,
                Mapper.class);
    }

    @AfterAll
    static void stop() {
        server.close();
        redis.close();
    }

    private static int deliver(String path, String event) throws Exception {
        return server.send(server.request("stock/" + path)
                        .header("X-Event", event)
                        .POST(HttpRequest.BodyPublishers.noBody()))
                .statusCode();
    }

    /** docs/reference/transactions.md: the console lists the record as failed. */
    @Test
    void checkedExceptionThatCommits_isListedAsFailed() throws Exception {
        assertThat(deliver("throws", "S-19")).isEqualTo(404);

        assertThat(server.bean(IdempotencyRecords.class).failed(10))
                .extracting(IdempotencyRecord::operation)
                .contains("stock-throws");
    }
}
