// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.transactions;

import java.net.http.HttpRequest;
import java.util.Map;
import java.util.UUID;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.NewCookie;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.ext.ExceptionMapper;

import io.idempotent.Idempotent;
import io.idempotent.OnErrorStatus;
import io.idempotent.jaxrs.RequestComparison;
import io.idempotent.jaxrs.fixtures.Database;
import io.idempotent.jaxrs.fixtures.RunningServer;
import io.idempotent.jaxrs.fixtures.TestLogin;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/** A failure that a later retry can overcome neither commits nor uses up the key of a business id. */
@SuppressWarnings("NullAway.Init") // JUnit and CDI set the fields.
class EarlyEventsTest {
    private static RunningServer server;

    private final String event = UUID.randomUUID().toString();

    public static class Declined extends Exception {
        private static final long serialVersionUID = 1L;
    }

    public static class Mapper implements ExceptionMapper<Declined> {
        @Override
        public Response toResponse(Declined declined) {
            return Response.status(412).build();
        }
    }

    @ApplicationScoped
    public static class Payments {
        @Inject
        Database database;

        @Transactional
        @Idempotent(
                name = "early-pay",
                key = "#{event}",
                payload = {})
        public void pay(String event, int status) throws Declined {
            if (book(status).getStatus() >= 400) {
                throw new Declined();
            }
        }

        public Response book(int status) {
            database.execute("INSERT INTO booking VALUES ('10')");
            return Response.status(status).build();
        }
    }

    /** The header stands for the state of the shop, which changes between two deliveries. */
    @Path("refunds")
    @ApplicationScoped
    @Transactional
    public static class Refunds {
        @Inject
        Payments payments;

        @POST
        @Path("id")
        @Idempotent(
                name = "early-id",
                key = "#{event}",
                payload = {})
        public Response byId(String event, @HeaderParam("X-Status") int status) {
            return payments.book(status);
        }

        @POST
        @Path("listed")
        @Idempotent(
                name = "early-listed",
                key = "#{event}",
                payload = {},
                replayStatuses = 404)
        public Response listed(String event, @HeaderParam("X-Status") int status) {
            return payments.book(status);
        }

        @POST
        @Path("commits")
        @Idempotent(
                name = "early-commits",
                key = "#{event}",
                payload = {},
                onErrorStatus = OnErrorStatus.COMMIT)
        public Response commits(String event, @HeaderParam("X-Status") int status) {
            return payments.book(status);
        }

        @POST
        @Path("header")
        @Idempotent(name = "early-header")
        @RequestComparison(ignoredHeaders = "X-Status")
        public Response byHeader(String event, @HeaderParam("X-Status") int status) {
            return payments.book(status);
        }

        @POST
        @Path("joined")
        public Response joined(String event, @HeaderParam("X-Status") int status) throws Declined {
            payments.pay(event, status);
            return Response.ok().build();
        }

        @POST
        @Path("cookie")
        @Idempotent(name = "early-cookie")
        public Response cookie(String event) {
            NewCookie ticket = new NewCookie.Builder("ticket").value(event).build();
            return Response.fromResponse(payments.book(200)).cookie(ticket).build();
        }
    }

    @BeforeAll
    static void start() throws Exception {
        server = RunningServer.with(Map.of("idempotent.store", "auto"), Refunds.class, Mapper.class, TestLogin.class);
        server.bean(Database.class).execute("CREATE TABLE booking(amount VARCHAR(20))");
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    @BeforeEach
    void empty() {
        server.bean(Database.class).execute("DELETE FROM booking");
    }

    private static long bookings() {
        return server.bean(Database.class).number("SELECT COUNT(*) FROM booking");
    }

    private int deliver(String path, int status) throws Exception {
        return server.send(server.request("refunds/" + path)
                        .header(TestLogin.HEADER, "provider")
                        .header("Idempotency-Key", event)
                        .header("X-Status", String.valueOf(status))
                        .POST(HttpRequest.BodyPublishers.ofString(event)))
                .statusCode();
    }

    @ParameterizedTest
    @CsvSource({"id, 404", "id, 409", "joined, 412"})
    void earlyEvent_rollsBack_andItsRedeliveryRunsOnce(String path, int status) throws Exception {
        assertThat(deliver(path, status)).isEqualTo(status);
        assertThat(bookings()).isZero();

        assertThat(deliver(path, 200)).isEqualTo(200);
        assertThat(deliver(path, 200)).isEqualTo(200);
        assertThat(bookings()).isEqualTo(1);
    }

    @ParameterizedTest
    @CsvSource({"id, 402", "id, 422", "listed, 404", "commits, 409", "header, 404", "header, 409"})
    void finalStatus_commits_andIsReplayed(String path, int status) throws Exception {
        assertThat(deliver(path, status)).isEqualTo(status);
        assertThat(deliver(path, 200)).isEqualTo(status);
        assertThat(bookings()).isEqualTo(1);
    }

    @Test
    void cookieThatAReplayWouldLack_isRejectedBeforeTheCommit() throws Exception {
        assertThat(deliver("cookie", 200)).isEqualTo(500);
        assertThat(bookings()).isZero();
    }
}
