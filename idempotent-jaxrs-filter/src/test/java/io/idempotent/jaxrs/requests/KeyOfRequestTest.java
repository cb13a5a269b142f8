// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.requests;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.UUID;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Stereotype;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;

import io.idempotent.AnonymousAccess;
import io.idempotent.Idempotent;
import io.idempotent.InvalidOperationException;
import io.idempotent.KeyType;
import io.idempotent.jaxrs.OpenApiFilter;
import io.idempotent.jaxrs.TokenResource;
import io.idempotent.jaxrs.fixtures.Database;
import io.idempotent.jaxrs.fixtures.RunningServer;
import io.idempotent.jaxrs.fixtures.TestLogin;
import org.eclipse.microprofile.openapi.OASFactory;
import org.eclipse.microprofile.openapi.models.Paths;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** A resource that names no key takes the request's, and so can any bean that the request calls. No datasource is named. */
@SuppressWarnings("NullAway.Init") // JUnit and CDI set the fields.
class KeyOfRequestTest {
    private static RunningServer server;

    private final String key = UUID.randomUUID().toString();

    @Stereotype
    @Transactional
    @Idempotent
    @ApplicationScoped
    @Retention(RetentionPolicy.RUNTIME)
    public @interface SafeToRetry {}

    @ApplicationScoped
    public static class Accounts {
        @Inject
        Database database;

        @Transactional
        @Idempotent(name = "debit", type = KeyType.HEADER)
        public String debit(String amount) {
            return book(amount);
        }

        @Transactional
        @Idempotent(name = "tip", type = KeyType.OPTIONAL_HEADER, anonymous = AnonymousAccess.ALLOW)
        public String tip(String amount) {
            return book(amount);
        }

        @Transactional
        @Idempotent(name = "traced", type = KeyType.HEADER, payload = "#{amount}")
        public String traced(String amount, UUID trace) {
            return book(amount);
        }

        @Transactional
        @Idempotent(
                name = "line",
                key = {"#{key}", "#{position}"})
        public void line(String key, int position) {
            book("line");
        }

        public String book(String amount) {
            database.execute("INSERT INTO booking VALUES (?)", amount);
            if (amount.equals("refused")) {
                throw new IllegalArgumentException("The amount is refused");
            }
            return UUID.randomUUID().toString();
        }
    }

    @Path("bank")
    @ApplicationScoped
    public static class Bank {
        @Inject
        Accounts accounts;

        @POST
        @Path("bare")
        @Transactional
        @Idempotent
        public String bare(String amount) {
            return accounts.book(amount);
        }

        @POST
        @Path("service")
        public String service(String amount) {
            return accounts.debit(amount);
        }

        @POST
        @Path("joined")
        @Transactional
        public String joined(String amount) {
            return accounts.debit(amount);
        }

        @POST
        @Path("traced")
        public String traced(String amount) {
            return accounts.traced(amount, UUID.randomUUID());
        }

        @POST
        @Path("tip")
        public String tip(String amount) {
            return accounts.tip(amount);
        }

        @POST
        @Path("twice")
        @Transactional
        public String twice(String second) {
            return accounts.debit("10") + accounts.debit(second);
        }

        @POST
        @Path("again")
        public String again(String amount) {
            try {
                return accounts.debit("refused");
            } catch (IllegalArgumentException rolledBack) {
                return accounts.debit(amount);
            }
        }

        @POST
        @Path("lines")
        @Transactional
        public void lines(@HeaderParam("Idempotency-Key") String key, String secondPosition) {
            accounts.line(key, 1);
            accounts.line(key, Integer.parseInt(secondPosition));
        }
    }

    @Path("bank/stereotype")
    @SafeToRetry
    public static class Branch {
        @Inject
        Accounts accounts;

        @POST
        public String book(String amount) {
            return accounts.book(amount);
        }

        @GET
        public String open() {
            return describe();
        }

        public String describe() {
            return "open";
        }
    }

    @BeforeAll
    static void start() throws Exception {
        server = RunningServer.with(
                Map.of("idempotent.store", "auto"), Bank.class, Branch.class, TokenResource.class, TestLogin.class);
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

    /** An empty user or key is not sent. */
    private static HttpResponse<byte[]> post(String path, String user, String key, String body) throws Exception {
        HttpRequest.Builder request = server.request("bank/" + path).POST(HttpRequest.BodyPublishers.ofString(body));
        if (!user.isEmpty()) {
            request.header(TestLogin.HEADER, user);
        }
        return server.send(key.isEmpty() ? request : request.header("Idempotency-Key", key));
    }

    private static String text(HttpResponse<byte[]> response) {
        return new String(response.body(), StandardCharsets.UTF_8);
    }

    @ParameterizedTest
    @ValueSource(strings = {"bare", "stereotype", "service", "joined", "traced", "tip"})
    void retryIsReplayed_whileAnotherKeyOrUserHasItsOwnEffect(String path) throws Exception {
        HttpResponse<byte[]> first = post(path, "ann", key, "10");
        HttpResponse<byte[]> retry = post(path, "ann", '"' + key + '"', "10");

        assertThat(first.statusCode()).isEqualTo(200);
        assertThat(first.headers().allValues("Idempotent-Replayed")).isEmpty();
        assertThat(retry.headers().allValues("Idempotent-Replayed")).containsExactly("true");
        assertThat(text(retry)).isEqualTo(text(first));
        assertThat(post(path, "ann", key, "11").statusCode()).isEqualTo(422);
        assertThat(bookings()).isEqualTo(1);

        assertThat(text(post(path, "ann", key + "-2", "10"))).isNotEqualTo(text(first));
        assertThat(text(post(path, "bob", key, "10"))).isNotEqualTo(text(first));
        assertThat(bookings()).isEqualTo(3);
    }

    @ParameterizedTest
    @CsvSource({
        "ann, '', 400, key-missing",
        "ann, 'a,b', 400, key-invalid",
        "ann, undefined, 400, key-invalid",
        "'', k, 401, anonymous"
    })
    void serviceRejects_asAResourceDoes(String user, String sent, int status, String code) throws Exception {
        for (String path : new String[] {"bare", "service"}) {
            HttpResponse<byte[]> response = post(path, user, sent, "10");

            assertThat(response.statusCode()).as(path).isEqualTo(status);
            assertThat(text(response)).as(path).contains(code);
        }
        assertThat(bookings()).isZero();
    }

    @Test
    void allowedGuests_areDeduplicated_apartFromUsers() throws Exception {
        String ofUser = text(post("tip", "ann", key, "10"));

        assertThat(text(post("tip", "", key, "10")))
                .isEqualTo(text(post("tip", "", key, "10")))
                .isNotEqualTo(ofUser);
        assertThat(bookings()).isEqualTo(2);
    }

    @Test
    void optionalKey_mayBeMissing_andSoMayTheRequest() throws Exception {
        post("tip", "ann", "", "10");
        post("tip", "ann", "", "10");
        server.bean(Accounts.class).tip("10");

        assertThat(bookings()).isEqualTo(3);
    }

    @Test
    void requiredKey_needsARequest() {
        assertThatThrownBy(() -> server.bean(Accounts.class).debit("10"))
                .isInstanceOf(InvalidOperationException.class)
                .hasMessageContaining("OPTIONAL_HEADER");
        assertThat(bookings()).isZero();
    }

    @ParameterizedTest
    @CsvSource({"twice, 10", "twice, 11", "lines, 1"})
    void secondCallOfARequest_isRejected_andNothingCommits(String path, String body) throws Exception {
        assertThat(post(path, "ann", key, body).statusCode()).isEqualTo(500);
        assertThat(bookings()).isZero();
    }

    @Test
    void secondCall_runsAfterARollback_orWithAKeyOfItsOwn() throws Exception {
        assertThat(post("again", "ann", key, "10").statusCode()).isEqualTo(200);
        assertThat(post("lines", "ann", key, "2").statusCode()).isEqualTo(204);
        assertThat(post("lines", "ann", key, "2").statusCode()).isEqualTo(204);
        assertThat(bookings()).isEqualTo(3);
    }

    @Test
    void stereotype_leavesReadingAlone() throws Exception {
        assertThat(server.get("bank/stereotype").body()).isEqualTo("open");
    }

    @Test
    void withoutATokenOperation_theOpenApiDocumentHasNoTokenPath() {
        Paths paths = OASFactory.createPaths().addPathItem("/idempotent/token", OASFactory.createPathItem());

        new OpenApiFilter().filterOpenAPI(OASFactory.createOpenAPI().paths(paths));

        assertThat(paths.hasPathItem("/idempotent/token")).isFalse();
    }

    @Test
    void withoutATokenOperation_thereIsNoTokenEndpoint() throws Exception {
        HttpRequest.Builder request = server.request("idempotent/token").header(TestLogin.HEADER, "ann");

        assertThat(server.send(request.POST(HttpRequest.BodyPublishers.noBody()))
                        .statusCode())
                .isEqualTo(404);
    }
}
