// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.calls.keys;

import java.lang.reflect.Proxy;
import java.security.Principal;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicInteger;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.control.RequestContextController;
import jakarta.enterprise.inject.Produces;
import jakarta.servlet.http.HttpServletRequest;

import io.idempotent.Refusal;
import io.idempotent.internal.bridge.RequestSender;
import io.idempotent.internal.cdi.HttpBridge;
import io.idempotent.spi.PrincipalResolver;
import io.idempotent.testing.Application;
import io.quarkus.vertx.http.runtime.CurrentVertxRequest;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.eclipse.microprofile.jwt.JsonWebToken;
import org.junit.jupiter.api.Test;

import static io.idempotent.testkit.Callers.asGuest;
import static io.idempotent.testkit.Callers.asUser;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** Two callers stay apart, whichever of an application's sources names them, and whichever server takes the request. */
class CallerSourcesTest {
    /** Names only the holders of API keys, and leaves other users to the server. */
    @ApplicationScoped
    public static class ApiKeys implements PrincipalResolver {
        private final AtomicInteger questions = new AtomicInteger();
        private volatile PrincipalResolver reply = Optional::empty;

        @Override
        public Optional<String> principal() {
            questions.incrementAndGet();
            return reply.principal();
        }

        void replyWith(PrincipalResolver next) {
            reply = next;
        }

        int questions() {
            return questions.get();
        }
    }

    private record Sender(Optional<Principal> principal) implements RequestSender {
        @Override
        public Optional<String> credential() {
            return Optional.empty();
        }

        @Override
        public String describeRequest() {
            return "";
        }
    }

    @Test
    void resolverWithoutAName_leavesRunAsToTheRequestsUser() throws Exception {
        try (Application application = start(PerUserService.class, PrincipalTest.Server.class, ApiKeys.class)) {
            PerUserService own = application.bean(PerUserService.class);
            application.bean(PrincipalTest.Server.class).is("system");
            asUser("ann", () -> own.own("1", "ann's"));

            assertNotAllowed(() -> asUser("bob", () -> own.own("1", "bob's")));
            assertThat(asUser("ann", () -> own.own("1", "again"))).isEqualTo("ann's");
        }
    }

    @Test
    void resolverWithoutAName_leavesNamesakesToTheirTokens() throws Exception {
        try (Application application = start(PerUserService.class, ApiKeys.class)) {
            Callable<String> call = () -> application.bean(PerUserService.class).own("1", "the first");
            send(application, token("north", "1"), call);

            assertNotAllowed(() -> send(application, token("south", "1"), call));
            assertThat(send(application, token("north", "1"), call)).isEqualTo("the first");
        }
    }

    @Test
    void resolverWithAName_decidesAlone_andIsAskedOnce() throws Exception {
        try (Application application = start(PerUserService.class, ApiKeys.class)) {
            Callable<String> call = () -> application.bean(PerUserService.class).own("1", "the first");
            ApiKeys resolver = application.bean(ApiKeys.class);
            resolver.replyWith(() -> Optional.of("customer 7"));
            send(application, token("north", "1"), call);

            assertThat(resolver.questions()).isOne();
            assertThat(send(application, token("south", "1"), call)).isEqualTo("the first");
        }
    }

    /** Provides the servlet request, which throws unless the thread serves one. */
    @ApplicationScoped
    public static class Servlets {
        private volatile Map<String, Object> request;

        @Produces
        HttpServletRequest request() {
            if (request == null) {
                throw new IllegalStateException("There is no request");
            }
            return stub(HttpServletRequest.class, request);
        }

        void serve(Principal sender) {
            request = Map.of("getMethod", "POST", "getUserPrincipal", sender);
        }

        void serveWithoutUser(String authorization) {
            request = Map.of("getMethod", "POST", "getHeader", authorization);
        }
    }

    @Test
    void servletsAuthorizationHeader_namesACaller_alsoWithoutTheHttpModule() {
        try (Application application = start(Expenses.class, Servlets.class)) {
            Expenses expenses = application.bean(Expenses.class);
            Servlets servlets = application.bean(Servlets.class);
            servlets.serveWithoutUser("Bearer of-ann");
            String first = expenses.submit("1");

            assertThat(expenses.submit("1")).isEqualTo(first);
            servlets.serveWithoutUser("Bearer of-bob");
            assertNotAllowed(() -> expenses.submit("1"));
            assertThat(expenses.submit("2")).isNotEqualTo(first);
            servlets.serveWithoutUser("");
            assertNotAllowed(() -> expenses.submit("1"));
        }
    }

    @Test
    void servletsUser_comesBeforeRunAs() {
        try (Application application = start(Expenses.class, PrincipalTest.Server.class, Servlets.class)) {
            Expenses expenses = application.bean(Expenses.class);
            Servlets servlets = application.bean(Servlets.class);
            application.bean(PrincipalTest.Server.class).is("system");
            servlets.serve(() -> "ann");
            String first = expenses.submit("1");

            servlets.serve(() -> "bob");
            assertNotAllowed(() -> expenses.submit("1"));
            servlets.serve(() -> "ann");
            assertThat(expenses.submit("1")).isEqualTo(first);
        }
    }

    /** The container's principal is a proxy, which does not show that it is a token. */
    @Test
    void servletsToken_tellsNamesakesApart() {
        try (Application application = start(Expenses.class, PrincipalTest.Server.class, Servlets.class)) {
            Expenses expenses = application.bean(Expenses.class);
            application.bean(PrincipalTest.Server.class).is("ann");
            application.bean(Servlets.class).serve(token("north", "1"));
            expenses.submit("1");

            application.bean(Servlets.class).serve(token("north", "2"));
            assertNotAllowed(() -> expenses.submit("1"));
        }
    }

    @Test
    void guestOfQuarkus_isNoJob_alsoWithoutTheHttpModule() throws Exception {
        try (Application application = start(Expenses.class, PrincipalTest.Server.class, CurrentVertxRequest.class)) {
            Callable<String> submit = () -> application.bean(Expenses.class).submit("1");
            application.bean(PrincipalTest.Server.class).is("ann");
            String first = submit.call();
            application.bean(PrincipalTest.Server.class).is("");

            assertNotAllowed(() -> inRequestScope(application, () -> {
                application.bean(CurrentVertxRequest.class).setCurrent("a request");
                return submit.call();
            }));
            assertThat(inRequestScope(application, submit)).as("a job").isEqualTo(first);
            assertThat(submit.call()).as("a job without a request scope").isEqualTo(first);
        }
    }

    @Test
    void resultOfARequest_whoseResolverFails_doesNotGoToAnyone() throws Exception {
        try (Application application = start(Expenses.class, ApiKeys.class)) {
            Callable<String> submit = () -> application.bean(Expenses.class).submit("1");
            ApiKeys resolver = application.bean(ApiKeys.class);
            resolver.replyWith(CallerSourcesTest::fail);
            String first = send(application, null, submit);

            assertThat(send(application, null, submit)).as("a retry").isEqualTo(first);
            assertThat(submit.call()).as("a job").isEqualTo(first);
            resolver.replyWith(() -> Optional.of("bob"));
            assertNotAllowed(() -> send(application, null, submit));
            resolver.replyWith(Optional::empty);
            assertNotAllowed(() -> send(application, null, submit));
        }
    }

    @Test
    void resultOfAJob_whoseResolverFails_goesToAnyone() throws Exception {
        try (Application application = start(Expenses.class, ApiKeys.class)) {
            Callable<String> submit = () -> application.bean(Expenses.class).submit("1");
            application.bean(ApiKeys.class).replyWith(CallerSourcesTest::fail);
            String first = submit.call();

            application.bean(ApiKeys.class).replyWith(() -> Optional.of("bob"));
            assertThat(send(application, null, submit)).isEqualTo(first);
        }
    }

    private static Optional<String> fail() {
        throw new IllegalStateException("The directory of API keys is down");
    }

    @Test
    void tokensWithoutASubject_areToldApartByTheirIssuers() throws Exception {
        try (Application application = start(Expenses.class)) {
            Callable<String> submit = () -> application.bean(Expenses.class).submit("1");
            String first = send(application, token("north", null), submit);

            assertNotAllowed(() -> send(application, token("south", null), submit));
            assertThat(send(application, token("north", null), submit)).isEqualTo(first);
        }
    }

    @Test
    void testKit_toleratesAResolverThatThrows_asACallDoes() throws Exception {
        try (Application application = start(Expenses.class, ApiKeys.class)) {
            Callable<String> submit = () -> application.bean(Expenses.class).submit("1");
            application.bean(ApiKeys.class).replyWith(CallerSourcesTest::fail);
            asUser("ann", submit);

            assertNotAllowed(() -> asGuest(submit));
        }
    }

    private static Application start(Class<?>... beans) {
        return Application.start(Map.of("idempotent.store", "memory"), beans);
    }

    /** Makes a call in a JAX-RS request, whose user may be null. */
    private static String send(Application application, Principal user, Callable<String> call) throws Exception {
        Sender sender = new Sender(Optional.ofNullable(user));
        return inRequestScope(
                application, () -> application.bean(HttpBridge.class).callAs(sender, call));
    }

    private static String inRequestScope(Application application, Callable<String> call) throws Exception {
        RequestContextController scope = application.bean(RequestContextController.class);
        scope.activate();
        try {
            return call.call();
        } finally {
            scope.deactivate();
        }
    }

    /** Returns a token with the name Ann. */
    private static JsonWebToken token(String issuer, String subject) {
        Map<String, Object> claims = new HashMap<>(Map.of("getName", "ann", "getIssuer", issuer));
        claims.put("getSubject", subject);
        return stub(JsonWebToken.class, claims);
    }

    private static <T> T stub(Class<T> type, Map<String, Object> results) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(), new Class<?>[] {type}, (proxy, method, none) -> results.get(method.getName())));
    }

    private static void assertNotAllowed(ThrowingCallable call) {
        assertThatThrownBy(call).hasFieldOrPropertyWithValue("refusal", Refusal.NOT_ALLOWED);
    }
}
