// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.replay;

import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.Map;
import java.util.UUID;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerRequestFilter;

import io.idempotent.AnonymousAccess;
import io.idempotent.Idempotent;
import io.idempotent.jaxrs.fixtures.RunningServer;
import io.idempotent.jaxrs.fixtures.TestLogin;
import io.idempotent.testing.LogBook;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static io.idempotent.jaxrs.fixtures.AbstractHttpTest.problem;
import static io.idempotent.jaxrs.fixtures.AbstractHttpTest.text;
import static org.assertj.core.api.Assertions.assertThat;

/** The header {@code Authorization} names the caller of a bean, as it does at a resource method. */
@SuppressWarnings("NullAway.Init") // JUnit and CDI set the fields.
class BeanCallersTest {
    private static final String AUTHORIZATION = "Authorization";

    private static RunningServer server;

    private final String month = UUID.randomUUID().toString();

    @ApplicationScoped
    public static class Statements {
        @Transactional
        @Idempotent(name = "bean-statement", key = "#{month}")
        public String issue(String month) {
            return UUID.randomUUID().toString();
        }

        @Transactional
        @Idempotent(name = "open-statement", key = "#{month}", anonymous = AnonymousAccess.ALLOW)
        public String issueToGuests(String month) {
            return UUID.randomUUID().toString();
        }
    }

    @Path("bean-statements")
    @ApplicationScoped
    public static class StatementResource {
        @Inject
        Statements statements;

        @POST
        @Path("{kind:plain|stripped}")
        public String issue(String month) {
            return statements.issue(month);
        }

        @POST
        @Path("open")
        public String issueToGuests(String month) {
            return statements.issueToGuests(month);
        }

        @POST
        @Path("resource")
        @Transactional
        @Idempotent(name = "resource-statement", key = "#{month}")
        public String issueItself(String month) {
            return UUID.randomUUID().toString();
        }

        @POST
        @Path("open-resource")
        @Transactional
        @Idempotent(name = "open-resource-statement", key = "#{month}", anonymous = AnonymousAccess.ALLOW)
        public String issueItselfToGuests(String month) {
            return UUID.randomUUID().toString();
        }
    }

    /** Removes the token after it has verified it, so that no later code can log it. */
    public static class Stripping implements ContainerRequestFilter {
        @Override
        public void filter(ContainerRequestContext request) {
            if (request.getUriInfo().getPath().endsWith("stripped")) {
                request.getHeaders().remove(AUTHORIZATION);
            }
        }
    }

    @BeforeAll
    static void start() throws Exception {
        server = RunningServer.with(
                Map.of("idempotent.store", "auto"), StatementResource.class, Stripping.class, TestLogin.class);
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"plain", "stripped"})
    void result_goesOnlyToItsToken_andToAJob(String path) throws Exception {
        String first = text(post(path, month, AUTHORIZATION, "Bearer of-ann"));

        assertThat(problem(post(path, month, AUTHORIZATION, "Bearer of-bob"))).isEqualTo("not-allowed");
        assertThat(problem(post(path, month, "X-Guest", "yes"))).isEqualTo("not-allowed");
        assertThat(problem(post(path, month, TestLogin.HEADER, "bob"))).isEqualTo("not-allowed");
        assertThat(text(post(path, month, AUTHORIZATION, "Bearer of-ann"))).isEqualTo(first);
        assertThat(server.bean(Statements.class).issue(month)).isEqualTo(first);
        assertThat(text(post(path, month + "-2", AUTHORIZATION, "Bearer of-bob")))
                .hasSameSizeAs(first)
                .isNotEqualTo(first);
    }

    /** Releases up to 2.0.0 stored such a record for a request with a token, too. */
    @Test
    void recordThatNamesNoCaller_isReplayedToEveryToken() throws Exception {
        String first = server.bean(Statements.class).issue(month);

        assertThat(text(post("plain", month, AUTHORIZATION, "Bearer of-ann"))).isEqualTo(first);
        assertThat(text(post("plain", month, AUTHORIZATION, "Bearer of-bob"))).isEqualTo(first);
    }

    @Test
    void allowedGuests_mayChangeTheirToken_andGetNoUsersResult() throws Exception {
        String first = text(post("open", month, AUTHORIZATION, "Bearer first"));
        post("open", month + "-2", TestLogin.HEADER, "ann");

        assertThat(text(post("open", month, AUTHORIZATION, "Bearer renewed"))).isEqualTo(first);
        assertThat(text(post("open", month, TestLogin.HEADER, "ann"))).isEqualTo(first);
        assertThat(problem(post("open", month + "-2", AUTHORIZATION, "Bearer first")))
                .isEqualTo("not-allowed");
    }

    @ParameterizedTest
    @CsvSource({
        "plain, only a status, anonymous = ALLOW",
        "resource, anonymous = ALLOW, only a status",
        "open-resource, includePrincipal = true, anonymous = ALLOW"
    })
    void rejection_namesOnlyTheRemediesThatFitTheMethod(String path, String fitting, String unfitting)
            throws Exception {
        post(path, month, TestLogin.HEADER, "ann");

        try (LogBook log = LogBook.open()) {
            assertThat(problem(post(path, month, "X-Guest", "yes"))).isEqualTo("not-allowed");
            assertThat(log.warnings())
                    .singleElement()
                    .asString()
                    .contains("IDEMPOTENT-886", fitting)
                    .doesNotContain(unfitting);
        }
    }

    private static HttpResponse<byte[]> post(String path, String month, String header, String value) throws Exception {
        return server.send(server.request("bean-statements/" + path)
                .header(header, value)
                .POST(HttpRequest.BodyPublishers.ofString(month)));
    }
}
