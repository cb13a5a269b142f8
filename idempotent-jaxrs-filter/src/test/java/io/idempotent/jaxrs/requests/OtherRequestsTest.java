// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.requests;

import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import jakarta.ws.rs.CookieParam;
import jakarta.ws.rs.FormParam;
import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;

import io.idempotent.Idempotent;
import io.idempotent.KeyType;
import io.idempotent.jaxrs.RequestComparison;
import io.idempotent.jaxrs.fixtures.AbstractHttpTest;
import io.idempotent.jaxrs.fixtures.RunningServer;
import io.idempotent.jaxrs.fixtures.TestLogin;
import io.idempotent.jaxrs.fixtures.TestTenant;
import io.idempotent.testing.RedisProcess;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** A request that asks for something else under a known key never gets the first one's response, and a retry always does. */
class OtherRequestsTest {
    private static final List<String> DONE = new CopyOnWriteArrayList<>();

    private static RedisProcess redis;
    private static RunningServer server;

    private final String key = UUID.randomUUID().toString();

    @Path("others")
    @ApplicationScoped
    @Produces("text/plain")
    @Transactional
    public static class Payouts {
        private static String done(String what) {
            DONE.add(what);
            return what;
        }

        @POST
        @Path("payouts")
        @Idempotent(type = KeyType.HEADER)
        @RequestComparison(
                headers = "X-Account",
                ignoredFields = {"card", "sentAt", "items.try"})
        public String pay(@HeaderParam("X-Account") String account, String body) {
            return done("paid from " + account);
        }

        @POST
        @Path("things")
        @Idempotent(type = KeyType.HEADER)
        @RequestComparison(cookies = "organisation")
        public String make(@CookieParam("organisation") String organisation, String body) {
            return done("made in " + organisation);
        }

        @POST
        @Path("payouts/{number}/cancellation")
        @Idempotent(type = KeyType.HEADER)
        public String cancel(@PathParam("number") String number, String body) {
            return done("cancelled " + number);
        }

        @POST
        @Path("forms")
        @Idempotent(type = KeyType.HEADER)
        @RequestComparison(ignoredFields = "sentAt")
        public String form(@FormParam("amount") String amount, @FormParam("sentAt") String sentAt) {
            return done(amount + " at " + sentAt);
        }

        @POST
        @Path("uploads")
        @Idempotent(type = KeyType.HEADER)
        @RequestComparison(ignoredFields = "sentAt")
        public String upload(byte[] body) {
            return done("uploaded");
        }
    }

    @Path("suppressed")
    @ApplicationScoped
    @Transactional
    public static class Suppressed {
        @POST
        @Idempotent(type = KeyType.HEADER)
        public String pay(@HeaderParam("X-Account") String account) {
            return account;
        }
    }

    @BeforeAll
    static void start() throws Exception {
        redis = RedisProcess.started();
        server = RunningServer.with(
                RunningServer.tieredSettings(
                        redis, Map.of("idempotent.suppress-checks", Suppressed.class.getName() + ":175")),
                Payouts.class,
                Suppressed.class,
                TestLogin.class,
                TestTenant.Filter.class);
    }

    @AfterAll
    static void stop() {
        server.close();
        redis.close();
    }

    @BeforeEach
    void forget() {
        DONE.clear();
    }

    private HttpResponse<byte[]> send(String path, String body, String... headers) throws Exception {
        HttpRequest.Builder request =
                server.request("others/" + path).header(TestLogin.HEADER, "ann").header("Idempotency-Key", key);
        return server.send(AbstractHttpTest.post(
                headers.length == 0 ? request : request.headers(headers), AbstractHttpTest.JSON, body));
    }

    private static void assertRunOrRejected(HttpResponse<byte[]> response, String its) {
        if (response.statusCode() != 422) {
            assertThat(response.statusCode() + " " + AbstractHttpTest.text(response))
                    .isEqualTo("200 " + its);
        }
    }

    private static void assertRejected(HttpResponse<byte[]> response) {
        assertThat(AbstractHttpTest.problem(response)).isEqualTo("key-reused");
        assertThat(DONE).hasSize(1);
    }

    private static void assertReplayed(HttpResponse<byte[]> response) {
        assertThat(AbstractHttpTest.isReplay(response))
                .as(AbstractHttpTest.text(response))
                .isTrue();
        assertThat(DONE).hasSize(1);
    }

    private HttpResponse<byte[]> sendAs(String type, String path, String body) throws Exception {
        return server.send(AbstractHttpTest.post(
                server.request("others/" + path).headers(TestLogin.HEADER, "ann", "Idempotency-Key", key), type, body));
    }

    @Test
    void undeclaredHeader_whoseErrorIsSuppressed_isNotCompared() throws Exception {
        for (String account : List.of("north", "south")) {
            HttpResponse<byte[]> response = server.send(server.request("suppressed")
                    .headers(TestLogin.HEADER, "ann", "Idempotency-Key", key, "X-Account", account)
                    .POST(HttpRequest.BodyPublishers.noBody()));
            assertThat(AbstractHttpTest.text(response)).isEqualTo("north");
        }
    }

    /** Its record must not pass for one that was stored before the header was compared. */
    @Test
    void firstRequestWithoutTheHeader_differsFromOneWithIt() throws Exception {
        send("payouts", "{}");
        assertRejected(send("payouts", "{}", "X-Account", "south"));
        assertReplayed(send("payouts", "{}"));
    }

    @Test
    void ignoredJsonField_isIgnoredAtItsPathAlone() throws Exception {
        send("payouts", "{\"items\":[{\"id\":1,\"try\":1,\"card\":1}],\"try\":1}");
        assertReplayed(send("payouts", "{\"items\":[{\"id\":1,\"card\":1}],\"try\":1,\"card\":{\"a\":2}}"));
        assertRejected(send("payouts", "{\"items\":[{\"id\":2,\"try\":1,\"card\":1}],\"try\":1}"));
        assertRejected(send("payouts", "{\"items\":[{\"id\":1,\"try\":1,\"card\":2}],\"try\":1}"));
        assertRejected(send("payouts", "{\"items\":[{\"id\":1,\"try\":1,\"card\":1}],\"try\":2}"));
    }

    @Test
    void ignoredFieldOfALongBody_isIgnored() throws Exception {
        String note = "{\"note\":\"" + "x".repeat(200_000);
        send("payouts", note + "\",\"sentAt\":1}");
        assertReplayed(send("payouts", note + "\",\"sentAt\":2}"));
    }

    @Test
    void ignoredFormField_reachesTheMethod_andCountsInTheQuery() throws Exception {
        String type = "application/x-www-form-urlencoded";
        assertThat(AbstractHttpTest.text(sendAs(type, "forms", "amount=5&sentAt=1")))
                .isEqualTo("5 at 1");
        assertReplayed(sendAs(type, "forms", "sent%41t=2&amount=5"));
        assertRejected(sendAs(type, "forms", "amount=6&sentAt=1"));
        assertRejected(sendAs(type, "forms?sentAt=1", "amount=5&sentAt=1"));
    }

    @Test
    void ignoredPart_isIgnoredByItsNameAlone() throws Exception {
        String type = "multipart/form-data;boundary=b";
        String body = "--b\r\nContent-Disposition: form-data; name=\"sentAt\"\r\n\r\n%d\r\n--b\r\n"
                + "Content-Disposition: form-data; filename=\"sentAt\"; name=\"scan\"\r\n\r\n%d\r\n--b--\r\n";
        sendAs(type, "uploads", body.formatted(1, 1));
        assertReplayed(sendAs(type, "uploads", body.formatted(2, 1)));
        assertRejected(sendAs(type, "uploads", body.formatted(1, 2)));
    }

    @Test
    void otherAccountInAHeaderThatTheMethodTakes() throws Exception {
        send("payouts", "{\"amount\": 5}", "X-Account", "north");
        assertRejected(send("payouts", "{\"amount\": 5}", "X-Account", "south"));
        assertRejected(send("payouts", "{\"amount\": 5}"));
    }

    @Test
    void otherOrganisationInACookieThatTheMethodTakes() throws Exception {
        send("things", "{}", "Cookie", "organisation=north");
        assertRejected(send("things", "{}", "Cookie", "organisation=south"));
        assertReplayed(send("things", "{}", "Cookie", "theme=dark; organisation=north"));
    }

    @Test
    void otherAccountThatAResolverNames() throws Exception {
        send("payouts", "{}", "X-Account", "north", TestTenant.HEADER, "north");
        assertRunOrRejected(send("payouts", "{}", "X-Account", "south", TestTenant.HEADER, "south"), "paid from south");
    }

    @Test
    void otherEndpoint_andOtherNumberInThePath() throws Exception {
        send("payouts", "{}", "X-Account", "north");
        assertRunOrRejected(send("payouts/1/cancellation", "{}"), "cancelled 1");
        assertRunOrRejected(send("payouts/2/cancellation", "{}"), "cancelled 2");
    }

    @Test
    void sameRequestThroughAnotherGateway_isReplayed() throws Exception {
        send("payouts", "{}", "X-Account", "north", "X-Request-Id", "1", "X-Forwarded-Prefix", "/v1");
        assertThat(AbstractHttpTest.isReplay(
                        send("payouts", "{}", "X-Account", "north", "X-Request-Id", "2", "Via", "1.1 b")))
                .isTrue();
        assertThat(DONE).hasSize(1);
    }

    @Test
    void samePaymentWithItsCardEncryptedAnew_isReplayed() throws Exception {
        send("payouts", "{\"amount\": 5, \"card\": \"AAAA\", \"sentAt\": 1}", "X-Account", "north");
        assertThat(send("payouts", "{\"amount\": 5, \"card\": \"BBBB\", \"sentAt\": 2}", "X-Account", "north")
                        .statusCode())
                .isEqualTo(200);
        assertThat(DONE).hasSize(1);
    }
}
