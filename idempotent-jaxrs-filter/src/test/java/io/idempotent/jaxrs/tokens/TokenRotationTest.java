// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.tokens;

import java.io.StringReader;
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
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

import jakarta.json.Json;

import io.idempotent.jaxrs.fixtures.GoldenServer;
import io.idempotent.jaxrs.fixtures.OneRuntime;
import io.idempotent.testing.LogBook;
import io.idempotent.testing.Page;
import io.idempotent.testing.TestDatabase;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Rotates the signing keys as {@code docs/operations/security.md} prescribes. One node places an order, and a node with other keys
 * gets its retry. The nodes share only their database, and take turns because a process has one CDI container.
 */
@Tag("slow")
@OneRuntime
class TokenRotationTest {
    private static final String OLD_KEY = "k1:" + "A".repeat(44);
    private static final String NEW_KEY = "k2:" + "B".repeat(44);
    private static final String GENERATED_KEY = "";
    private static final Pattern STEP = Pattern.compile("(?m)^\\d\\. Deploy `(.*?)`");

    private static final String SHOP = """
            package shop;

            import io.agroal.api.AgroalDataSource;
            import io.idempotent.*;
            import io.idempotent.jaxrs.fixtures.Database;
            import jakarta.enterprise.context.ApplicationScoped;
            import jakarta.ws.rs.*;

            @Path("orders")
            @ApplicationScoped
            public class Shop {
                @jakarta.inject.Inject DocumentNumbers numbers;

                @POST @jakarta.transaction.Transactional
                @Idempotent(name = "order", type = KeyType.TOKEN)
                public String order() { return "order " + numbers.next("orders"); }

                @ApplicationScoped
                public static class Pool {
                    @jakarta.enterprise.inject.Produces @ApplicationScoped
                    AgroalDataSource open() { return Database.pool(System.getProperty("shop.database")); }

                    void close(@jakarta.enterprise.inject.Disposes AgroalDataSource pool) { pool.close(); }
                }
            }""";

    @TempDir
    static Path classes;

    private final String database = TestDatabase.POSTGRESQL.newUrl();

    @BeforeAll
    static void compile(@TempDir Path sources) throws Exception {
        Files.writeString(sources.resolve("Shop.java"), SHOP);
        GoldenServer.compile(List.of(sources), classes);
    }

    @Test
    void keyThatSignsBeforeAllNodesKnowIt_placesAnOrderTwice_andIsLogged() throws Exception {
        String token;
        try (GoldenServer newNode = node(NEW_KEY + "," + OLD_KEY)) {
            token = token(newNode);
            assertThat(order(newNode, token)).isEqualTo("order 1");
        }
        try (GoldenServer oldNode = node(OLD_KEY);
                LogBook log = LogBook.open()) {
            assertThat(order(oldNode, token)).isEqualTo("order 2");
            assertThat(log.warnings()).anyMatch(line -> line.startsWith("IDEMPOTENT-750"));
        }
    }

    @Test
    void documentedSteps_placeEachOrderOnce_whicheverNodeGetsTheRetry() throws Exception {
        String token;
        try (GoldenServer node = node(GENERATED_KEY)) {
            token = token(node);
            assertThat(order(node, token)).isEqualTo("order 1");
        }
        List<String> steps = documentedSteps();
        assertThat(steps).hasSize(3);

        // During each deployment, a retry can go from an old node to a new one, or from a new node to an old one.
        int orders = 1;
        for (String keys :
                List.of(steps.get(0), steps.get(1), steps.get(2), steps.get(1), steps.get(0), GENERATED_KEY)) {
            try (GoldenServer node = node(keys)) {
                assertThat(order(node, token)).as("the retry").isEqualTo("order " + orders);
                token = token(node);
                orders++;
                assertThat(order(node, token)).isEqualTo("order " + orders);
            }
        }
    }

    /** Returns the keys of each deployment that replaces the generated secret. */
    private List<String> documentedSteps() throws Exception {
        String section =
                Page.source("docs/operations/security.md").replaceAll("(?s).*## Token signing keys(.*?)\n## .*", "$1");
        String generated = query(section.replaceAll("(?s).*```sql(.*?)```.*", "$1"));
        return STEP.matcher(section)
                .results()
                .map(step -> step.group(1).replace("k1:…", generated).replace("k2:…", NEW_KEY))
                .toList();
    }

    private String query(String sql) throws SQLException {
        try (Connection connection = DriverManager.getConnection(database);
                Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(sql)) {
            assertThat(rows.next()).isTrue();
            return rows.getString(1);
        }
    }

    private GoldenServer node(String keys) throws Exception {
        return new GoldenServer(
                classes,
                Map.of(
                        "idempotent.store", "auto",
                        "idempotent.datasource", "default",
                        "idempotent.http.allow-anonymous", "true",
                        "idempotent.http.token.keys", keys,
                        "shop.database", database));
    }

    /** Orders like a client that gets a new token after a 410. */
    private static String order(GoldenServer node, String token) throws Exception {
        HttpRequest.Builder request = post(node, "orders").header("Idempotency-Key", token);
        HttpResponse<byte[]> response = node.send(request);
        return text(
                response.statusCode() == 410 ? node.send(request.setHeader("Idempotency-Key", token(node))) : response);
    }

    private static String token(GoldenServer node) throws Exception {
        return Json.createReader(new StringReader(text(node.send(post(node, "idempotent/token")))))
                .readObject()
                .getString("token");
    }

    private static HttpRequest.Builder post(GoldenServer node, String path) {
        return node.request(path).POST(HttpRequest.BodyPublishers.noBody());
    }

    private static String text(HttpResponse<byte[]> response) {
        return new String(response.body(), StandardCharsets.UTF_8);
    }
}
