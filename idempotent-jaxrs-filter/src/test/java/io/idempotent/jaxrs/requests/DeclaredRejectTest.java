// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.requests;

import java.net.http.HttpRequest;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;

import io.idempotent.Idempotent;
import io.idempotent.OperationInProgressException;
import io.idempotent.Recovery;
import io.idempotent.WhenInProgress;
import io.idempotent.jaxrs.fixtures.AbstractHttpTest;
import io.idempotent.jaxrs.fixtures.RunningServer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** A declared {@code REJECT} applies even where an omitted attribute means to wait or to skip. */
public class DeclaredRejectTest {
    private static RunningServer server;

    @Path("declared-reject")
    @ApplicationScoped
    public static class Desk {
        /** Sends its own duplicate, which would wait for longer than its client does. */
        @POST
        @Produces("text/plain")
        @Idempotent(
                name = "declared-reject",
                recovery = Recovery.RETRY,
                whenInProgress = WhenInProgress.REJECT,
                lease = "5m",
                waitLimit = "5m")
        public String pay() throws Exception {
            return "the duplicate got " + server.send(payment()).statusCode();
        }

        @Idempotent(name = "rejecting-job", period = "1h", whenInProgress = WhenInProgress.REJECT)
        public void rejectingJob() {
            meanwhile.run();
        }

        @Idempotent(name = "skipping-job", period = "1h")
        public void skippingJob() {
            meanwhile.run();
        }
    }

    private static volatile Runnable meanwhile = () -> {};

    @BeforeAll
    static void start() throws Exception {
        server = RunningServer.with(Map.of("idempotent.http.allow-anonymous", "true"), Desk.class);
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    private static HttpRequest.Builder payment() {
        return server.request("declared-reject")
                .header("Idempotency-Key", "payment-1")
                .timeout(Duration.ofMinutes(1))
                .POST(HttpRequest.BodyPublishers.noBody());
    }

    @Test
    void requestWithAHeaderKey_doesNotWait() throws Exception {
        assertThat(AbstractHttpTest.text(server.send(payment()))).isEqualTo("the duplicate got 409");
    }

    @Test
    void overlappingJob_isRejectedIfDeclared_andOtherwiseSkipped() {
        Desk desk = server.bean(Desk.class);

        assertThatThrownBy(() -> overlap(desk::rejectingJob)).hasCauseInstanceOf(OperationInProgressException.class);
        assertThatCode(() -> overlap(desk::skippingJob)).doesNotThrowAnyException();
    }

    private static void overlap(Runnable job) {
        meanwhile = () -> CompletableFuture.runAsync(job).join();
        job.run();
    }
}
