// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.keys;

import java.io.StringReader;
import java.io.StringWriter;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

import jakarta.json.Json;

import io.idempotent.jaxrs.fixtures.GoldenServer;
import io.idempotent.jaxrs.fixtures.OneRuntime;
import io.idempotent.testing.Page;
import io.idempotent.testing.TestDatabase;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.postgresql.PGConnection;
import org.postgresql.copy.CopyManager;

import static org.assertj.core.api.Assertions.assertThat;

/** Follows the steps of {@code copy-tenant.sh}: the tenant "north" leaves the database that it shares with "south". */
@Tag("slow")
@OneRuntime
class TenantMoveTest {
    /** Matches a {@code psql} command, or the assignment of a variable. */
    private static final Pattern COMMAND =
            Pattern.compile("(?:(\\w+)=\\$\\()?psql \"\\$(\\w+)\" -\\w+ \"([^\"]+)\"|(\\w+)=\"([^\"]+)\"");

    /** The application is compiled apart, because its beans would route the databases of all other tests. */
    private static final String SHOP = """
            package shop;

            import io.agroal.api.AgroalDataSource;
            import io.idempotent.*;
            import io.idempotent.jaxrs.fixtures.Database;
            import io.idempotent.spi.*;
            import jakarta.enterprise.context.ApplicationScoped;
            import jakarta.inject.Inject;
            import jakarta.transaction.Transactional;
            import jakarta.ws.rs.*;
            import jakarta.ws.rs.container.*;
            import java.lang.reflect.Proxy;
            import java.util.*;
            import java.util.concurrent.Callable;
            import javax.sql.DataSource;

            @Path("")
            @ApplicationScoped
            public class Shop {
                static final ThreadLocal<String> TENANT = new ThreadLocal<>();

                @Inject IdempotencyContext context;
                @Inject DocumentNumbers numbers;

                @POST @Path("orders") @Transactional
                @Idempotent(name = "order", type = KeyType.HEADER)
                public String order() { return Long.toString(context.fence().orElseThrow()); }

                @POST @Path("forms") @Transactional
                @Idempotent(name = "form", type = KeyType.TOKEN)
                public String form() { return "form " + numbers.next("forms"); }

                @jakarta.ws.rs.ext.Provider @PreMatching
                public static class Login implements ContainerRequestFilter {
                    public void filter(ContainerRequestContext request) { TENANT.set(request.getHeaderString("X-Tenant")); }
                }

                @ApplicationScoped
                public static class Tenants implements TenantResolver, TenantDatabases, PrincipalResolver {
                    final Map<String, AgroalDataSource> pools = Map.of(
                            "north", Database.pool(System.getProperty("shop.north")),
                            "south", Database.pool(System.getProperty("shop.south")));

                    public Optional<String> principal() { return Optional.of("ann"); }
                    public Optional<String> tenant() { return Optional.ofNullable(TENANT.get()); }
                    public Collection<String> tenants() { return pools.keySet(); }

                    public <T> T callAs(String tenant, Callable<T> task) throws Exception {
                        String before = TENANT.get();
                        TENANT.set(tenant);
                        try { return task.call(); } finally { TENANT.set(before); }
                    }

                    @jakarta.enterprise.inject.Produces @ApplicationScoped
                    DataSource routing() {
                        return (DataSource) Proxy.newProxyInstance(
                                getClass().getClassLoader(),
                                new Class<?>[] {DataSource.class},
                                (self, method, arguments) -> method.invoke(pools.get(tenant().orElse("south")), arguments));
                    }

                    @jakarta.annotation.PreDestroy
                    void close() { pools.values().forEach(AgroalDataSource::close); }
                }
            }""";

    private final Map<String, String> variables =
            new HashMap<>(Map.of("OLD", TestDatabase.POSTGRESQL.newUrl(), "NEW", TestDatabase.POSTGRESQL.newUrl()));

    @Test
    void movedTenant_keepsItsRecordsNumbersTokensAndFencingTokens(@TempDir Path sources, @TempDir Path classes)
            throws Exception {
        Files.writeString(sources.resolve("Shop.java"), SHOP);
        GoldenServer.compile(List.of(sources), classes);
        Map<String, String> settings = new HashMap<>(Map.of(
                "idempotent.store",
                "auto",
                "idempotent.datasource",
                "default",
                "shop.north",
                variables.get("OLD"),
                "shop.south",
                variables.get("OLD")));
        String used;
        String unused;
        String order;
        String ofSouth;
        try (GoldenServer server = new GoldenServer(classes, settings)) {
            ofSouth = post(server, "south", "orders", "order-1");
            used = token(server);
            unused = token(server);
            assertThat(post(server, "north", "forms", used)).isEqualTo("form 1");
            order = post(server, "north", "orders", "order-1");
        }

        String security = Page.source("docs/operations/security.md");
        String secret = security.substring(security.indexOf("SELECT '0:'"))
                .lines()
                .findFirst()
                .orElseThrow();
        settings.put("idempotent.http.token.keys", run("OLD", secret));
        run("NEW", Page.source("idempotent-cdi/src/main/resources/io/idempotent/sql/postgresql/schema.sql"));
        variables.put("TENANT", "north");
        // This also runs the deletions that the script's last comment prescribes.
        runShell(Page.source("docs/examples/cookbook/src/main/sql/copy-tenant.sh"));
        settings.put("shop.north", variables.get("NEW"));

        try (GoldenServer server = new GoldenServer(classes, settings)) {
            String next = post(server, "north", "orders", "order-2");
            assertThat(Long.parseLong(next)).as("the fencing token").isGreaterThan(Long.parseLong(order));
            assertThat(post(server, "north", "orders", "order-1")).isEqualTo(order);
            assertThat(post(server, "north", "forms", used)).isEqualTo("form 1");
            assertThat(post(server, "north", "forms", unused)).isEqualTo("form 2");
            assertThat(post(server, "south", "orders", "order-1")).isEqualTo(ofSouth);
        }
        String ofNorth = "SELECT COUNT(*) FROM idempotency_reservation WHERE tenant_id = '=north'";
        assertThat(List.of(run("OLD", ofNorth), run("NEW", ofNorth))).containsExactly("0", "4");
    }

    private static String token(GoldenServer server) throws Exception {
        return Json.createReader(new StringReader(post(server, "north", "idempotent/token", "unused")))
                .readObject()
                .getString("token");
    }

    private static String post(GoldenServer server, String tenant, String path, String key) throws Exception {
        HttpResponse<byte[]> response = server.send(server.request(path)
                .header("X-Tenant", tenant)
                .header("X-Requested-With", "test")
                .header("Idempotency-Key", key)
                .POST(HttpRequest.BodyPublishers.noBody()));
        String body = new String(response.body(), StandardCharsets.UTF_8);
        assertThat(response.statusCode()).as(body).isIn(200, 201);
        return body;
    }

    /** Runs a text's commands through JDBC, because the tests' PostgreSQL comes without {@code psql}. */
    private void runShell(String text) throws Exception {
        StringWriter pipe = new StringWriter();
        for (MatchResult command : COMMAND.matcher(text).results().toList()) {
            if (command.group(4) != null) {
                variables.put(command.group(4), command.group(5));
                continue;
            }
            String sql = Pattern.compile("\\$(\\w+)")
                    .matcher(command.group(3))
                    .replaceAll(name -> variables.get(name.group(1)));
            if (sql.startsWith("COPY")) {
                copy(command.group(2), sql, pipe);
            } else {
                variables.put(command.group(1), run(command.group(2), sql));
            }
        }
    }

    private void copy(String database, String sql, StringWriter pipe) throws Exception {
        try (Connection connection = DriverManager.getConnection(variables.get(database))) {
            CopyManager copier = connection.unwrap(PGConnection.class).getCopyAPI();
            if (sql.endsWith("STDOUT")) {
                pipe.getBuffer().setLength(0);
                copier.copyOut(sql, pipe);
            } else {
                copier.copyIn(sql, new StringReader(pipe.toString()));
            }
        }
    }

    /** Runs a statement, and returns its first value, if it has one. */
    private String run(String database, String sql) throws SQLException {
        try (Connection connection = DriverManager.getConnection(variables.get(database));
                Statement statement = connection.createStatement()) {
            if (!statement.execute(sql)) {
                return "";
            }
            ResultSet rows = statement.getResultSet();
            rows.next();
            return rows.getString(1);
        }
    }
}
