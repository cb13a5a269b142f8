// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs;

import java.io.IOException;
import java.net.http.HttpRequest;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

import jakarta.ws.rs.ext.Provider;

import io.idempotent.jaxrs.fixtures.Database;
import io.idempotent.jaxrs.fixtures.RunningServer;
import io.idempotent.testing.Page;
import io.idempotent.testing.RedisProcess;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/** What the README and the guide show runs, and their commands print what stands there. */
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "the pages' commands are for a POSIX shell")
@Tag("one-runtime")
@Tag("slow")
class HowToPagesTest {

    private static final String LOGIN = """
            package shop;

            @jakarta.enterprise.context.RequestScoped
            public class Login {
                private String userId;

                public String userId() { return userId; }
                public void set(String id) { userId = id; }
            }
            """;

    private static final String LOGIN_FILTER = """
            package shop;

            import jakarta.ws.rs.container.*;

            @jakarta.ws.rs.ext.Provider
            @jakarta.enterprise.context.ApplicationScoped
            public class LoginFilter implements ContainerRequestFilter {
                @jakarta.inject.Inject Login login;

                public void filter(ContainerRequestContext request) { login.set(request.getHeaderString("X-Test-User")); }
            }
            """;

    /** Other beans of these tests are on the class path, too, and some of them need it. */
    private static RedisProcess redis;

    @TempDir
    Path folder;

    @BeforeAll
    static void startRedis() {
        redis = RedisProcess.started();
    }

    @AfterAll
    static void stopRedis() {
        redis.close();
    }

    private interface Play {
        void on(RunningServer server) throws Exception;
    }

    private static Page ledger() throws IOException {
        return Page.of("guide/first-method.md", "Ledger", "LedgerResource");
    }

    /** Serves the pages' classes and those that they borrow from other pages, and types the pages' commands in order. */
    private void play(List<Page> borrowed, List<Page> pages, Play afterwards) throws Exception {
        Thread thread = Thread.currentThread();
        ClassLoader tests = thread.getContextClassLoader();
        Page[] all = Stream.concat(borrowed.stream(), pages.stream()).toArray(Page[]::new);
        Page.Application types = Page.compiled(folder, all);
        Map<String, String> settings = new HashMap<>();
        for (Page page : all) {
            settings.putAll(page.settings());
        }
        settings.put("idempotent.store", "auto");
        settings.put("idempotent.datasource", "default");
        settings.put("idempotent.redis.address", redis.address());
        List<Class<?>> served = new ArrayList<>(List.of(TokenResource.class));
        Stream.of(types.types())
                .filter(type ->
                        type.isAnnotationPresent(jakarta.ws.rs.Path.class) || type.isAnnotationPresent(Provider.class))
                .forEach(served::add);
        thread.setContextClassLoader(types.loader());
        try (RunningServer server = RunningServer.with(settings, served.toArray(Class<?>[]::new))) {
            for (Page page : pages) {
                page.play(address(server));
            }
            afterwards.on(server);
        } finally {
            thread.setContextClassLoader(tests);
        }
    }

    private static UnaryOperator<String> address(RunningServer server) {
        return command -> command.replace("localhost:8080/shop", "127.0.0.1:" + server.port());
    }

    private static long rows(RunningServer server, String order) {
        return server.bean(Database.class).number("SELECT COUNT(*) FROM ledger WHERE order_no = '" + order + "'");
    }

    @Test
    void firstPage() throws Exception {
        play(List.of(), List.of(Page.of("../README.md", "PaymentResource")), server -> {});
    }

    /** Runs the recipes for "write, then throw" and for an application's own authentication, with one server. */
    @Test
    void existingEndpoint() throws Exception {
        String payouts = Page.source("docs/snippets/PayoutResource.java");
        List<Page> classes = List.of(
                Page.snippet("Holds"),
                Page.snippet("PayoutResource"),
                Page.ofJava(variant(payouts, "Naive", "@Transactional")),
                Page.ofJava(
                        variant(payouts, "Committing", "@Transactional(dontRollbackOn = ForbiddenException.class)")),
                Page.snippet("Callers"),
                Page.ofJava(LOGIN),
                Page.ofJava(LOGIN_FILTER),
                Page.ofSettings("idempotent.http.allow-anonymous=false"));
        play(List.of(ledger()), classes, server -> {
            for (String resource : List.of("payouts", "Naive", "Committing")) {
                for (String key : List.of("k-1", "k-1", "")) {
                    assertThat(payOut(server, resource + "/" + resource + "/5000", "ann", key))
                            .isEqualTo(403);
                }
            }
            assertThat(rows(server, "Naive")).as("the write is rolled back").isZero();
            assertThat(rows(server, "Committing")).as("each retry writes").isEqualTo(3);
            assertThat(rows(server, "payouts")).as("the recipe").isOne();

            for (String user : List.of("ann", "bob", "ann")) {
                assertThat(payOut(server, "payouts/SO-9/5", user, "k-2")).isEqualTo(204);
            }
            assertThat(payOut(server, "payouts/SO-9/5", "", "k-2")).isEqualTo(401);
            assertThat(rows(server, "SO-9")).as("one row for each caller").isEqualTo(2);
        });
    }

    /** Returns the recipe's resource under another name and path, with its write in the endpoint's own transaction. */
    private static String variant(String payouts, String name, String transactional) {
        return payouts.replaceAll("PayoutResource|payouts|pay-out", name)
                .replace("@Transactional", transactional)
                .replace("holds.place(order)", "ledger.add(order, BigDecimal.ZERO)");
    }

    /** Returns the status. An empty user or key leaves its header out. */
    private static int payOut(RunningServer server, String path, String user, String key) throws Exception {
        HttpRequest.Builder request = server.request(path).POST(HttpRequest.BodyPublishers.noBody());
        if (!user.isEmpty()) {
            request.header("X-Test-User", user);
        }
        if (!key.isEmpty()) {
            request.header("Idempotency-Key", key);
        }
        return server.send(request).statusCode();
    }

    @Test
    void guide() throws Exception {
        List<Page> pages = List.of(
                Page.of("guide/first-method.md"),
                Page.of("guide/keys.md", "Payment", "PaymentDesk", "NotificationResource"),
                Page.of("guide/failures.md"));
        play(List.of(), pages, server -> assertThat(rows(server, "bob")).isOne());
    }
}
