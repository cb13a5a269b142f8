// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.transactions;

import java.net.http.HttpRequest;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Paths;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Response;

import io.idempotent.Idempotent;
import io.idempotent.KeyType;
import io.idempotent.OnErrorStatus;
import io.idempotent.Recovery;
import io.idempotent.jaxrs.TokenResource;
import io.idempotent.jaxrs.fixtures.Database;
import io.idempotent.jaxrs.fixtures.RunningServer;
import io.idempotent.jaxrs.fixtures.TestLogin;
import io.idempotent.testing.LogBook;
import io.idempotent.testing.RedisProcess;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Reads the table "Which responses are stored", and sends a request for each status in each of its cells. */
@Tag("slow")
public class CommitTableTest {
    private static final Pattern ENDING = Pattern.compile("\\d{3}|throws");

    private static RedisProcess redis;
    private static RunningServer server;

    @BeforeAll
    static void start() throws Exception {
        redis = RedisProcess.started();
        server = RunningServer.with(
                RunningServer.tieredSettings(redis), Audited.class, TokenResource.class, TestLogin.class);
        server.bean(Database.class).execute("CREATE TABLE audited(ending VARCHAR(10))");
    }

    @AfterAll
    static void stop() {
        server.close();
        redis.close();
    }

    @ParameterizedTest
    @EnumSource(KeyType.class)
    void cellsAreTrue_andTheFirstRollbackIsLogged(KeyType type) throws Exception {
        List<List<String>> table =
                Files.readAllLines(Paths.get(System.getProperty("basedir", "."), "../docs/reference/http.md")).stream()
                        .dropWhile(line -> !line.startsWith("| the method |"))
                        .takeWhile(line -> line.startsWith("|"))
                        .map(line -> List.of(line.split(" *\\| *")))
                        .toList();
        int column = (int) table.get(0).stream()
                .takeWhile(title -> !title.contains("`" + type + "`"))
                .count();
        boolean hasRolledBack = false;
        try (LogBook log = LogBook.open()) {
            for (List<String> row : table.subList(2, table.size())) {
                List<String> endings = ENDING.matcher(row.get(1))
                        .results()
                        .map(MatchResult::group)
                        .toList();
                assertThat(endings).isNotEmpty();
                hasRolledBack |= row.get(column).equals("roll back");
                for (String ending : endings) {
                    for (boolean hasKey : type.name().startsWith("OPTIONAL") ? List.of(false, true) : List.of(true)) {
                        assertThat(writes(type.name(), ending, hasKey))
                                .as("%s, key: %s", ending, hasKey)
                                .isEqualTo(row.get(column));
                        assertThat(writes(type + "-COMMIT", ending, hasKey))
                                .as("%s under COMMIT, key: %s", ending, hasKey)
                                .isEqualTo(ending.equals("throws") ? "roll back" : "commit");
                        assertThat(notices(log)).hasSize(hasRolledBack ? 1 : 0);
                    }
                }
            }
            assertThat(notices(log)).singleElement().asString().contains("'" + type + "'");
        }
    }

    @Test
    void statusOfAStage_isLogged_butAnExceptionIsNot() throws Exception {
        try (LogBook log = LogBook.open()) {
            assertThat(writes("stage", "throws", true)).isEqualTo("roll back");
            assertThat(notices(log)).isEmpty();
            assertThat(writes("stage", "500", true)).isEqualTo("roll back");
            assertThat(notices(log)).hasSize(1);
        }
    }

    private static List<String> notices(LogBook log) {
        return log.records().stream()
                .filter(record -> record.getLevel().equals(Level.INFO))
                .map(LogRecord::getMessage)
                .filter(text -> text.contains("onErrorStatus = COMMIT"))
                .toList();
    }

    /** Sends one request, and returns what has become of its write, in the table's words. */
    private static String writes(String operation, String ending, boolean hasKey) throws Exception {
        Database database = server.bean(Database.class);
        database.execute("DELETE FROM audited");
        String key = operation.startsWith("TOKEN") ? token() : UUID.randomUUID().toString();
        HttpRequest.Builder request = hasKey
                ? post("audited/" + operation + "?id=" + key, ending).header("Idempotency-Key", key)
                : post("audited/" + operation, ending);
        var response = server.send(request);
        assertThat(response.statusCode()).isEqualTo(ending.equals("throws") ? 404 : Integer.parseInt(ending));
        assertThat(response.headers().firstValue("X-Written")).isPresent();
        return database.number("SELECT COUNT(*) FROM audited") == 0 ? "roll back" : "commit";
    }

    private static String token() throws Exception {
        return new String(server.send(post("idempotent/token", "")).body(), StandardCharsets.UTF_8)
                .replaceAll("(?s).*\"token\": *\"([^\"]+)\".*", "$1");
    }

    private static HttpRequest.Builder post(String path, String body) {
        return server.request(path)
                .header(TestLogin.HEADER, "ann")
                .header("Content-Type", "text/plain")
                .POST(HttpRequest.BodyPublishers.ofString(body));
    }

    @Path("audited")
    @ApplicationScoped
    @Transactional
    public static class Audited {
        @Inject
        Database database;

        @POST
        @Path("HEADER")
        @Idempotent(name = "HEADER", type = KeyType.HEADER)
        public Response header(String ending) {
            return write(ending);
        }

        @POST
        @Path("HEADER-COMMIT")
        @Idempotent(name = "HEADER-COMMIT", type = KeyType.HEADER, onErrorStatus = OnErrorStatus.COMMIT)
        public Response headerCommit(String ending) {
            return write(ending);
        }

        @POST
        @Path("OPTIONAL_HEADER")
        @Idempotent(name = "OPTIONAL_HEADER", type = KeyType.OPTIONAL_HEADER)
        public Response optionalHeader(String ending) {
            return write(ending);
        }

        @POST
        @Path("OPTIONAL_HEADER-COMMIT")
        @Idempotent(
                name = "OPTIONAL_HEADER-COMMIT",
                type = KeyType.OPTIONAL_HEADER,
                onErrorStatus = OnErrorStatus.COMMIT)
        public Response optionalHeaderCommit(String ending) {
            return write(ending);
        }

        @POST
        @Path("PARAM")
        @Idempotent(
                name = "PARAM",
                type = KeyType.PARAM,
                key = "#{id}",
                payload = {})
        public Response param(@QueryParam("id") String id, String ending) {
            return write(ending);
        }

        @POST
        @Path("PARAM-COMMIT")
        @Idempotent(
                name = "PARAM-COMMIT",
                type = KeyType.PARAM,
                key = "#{id}",
                onErrorStatus = OnErrorStatus.COMMIT,
                payload = {})
        public Response paramCommit(@QueryParam("id") String id, String ending) {
            return write(ending);
        }

        @POST
        @Path("OPTIONAL_PARAM")
        @Idempotent(
                name = "OPTIONAL_PARAM",
                type = KeyType.OPTIONAL_PARAM,
                key = "#{id}",
                payload = {})
        public Response optionalParam(@QueryParam("id") String id, String ending) {
            return write(ending);
        }

        @POST
        @Path("OPTIONAL_PARAM-COMMIT")
        @Idempotent(
                name = "OPTIONAL_PARAM-COMMIT",
                type = KeyType.OPTIONAL_PARAM,
                key = "#{id}",
                onErrorStatus = OnErrorStatus.COMMIT,
                payload = {})
        public Response optionalParamCommit(@QueryParam("id") String id, String ending) {
            return write(ending);
        }

        @POST
        @Path("TOKEN")
        @Idempotent(name = "TOKEN", type = KeyType.TOKEN)
        public Response token(String ending) {
            return write(ending);
        }

        @POST
        @Path("TOKEN-COMMIT")
        @Idempotent(name = "TOKEN-COMMIT", type = KeyType.TOKEN, onErrorStatus = OnErrorStatus.COMMIT)
        public Response tokenCommit(String ending) {
            return write(ending);
        }

        @POST
        @Path("stage")
        @Idempotent(type = KeyType.HEADER, recovery = Recovery.RETRY)
        public CompletionStage<Response> stage(String ending) {
            return CompletableFuture.completedFuture(write(ending));
        }

        private Response write(String ending) {
            database.execute("INSERT INTO audited VALUES (?)", ending);
            Response.ResponseBuilder response = Response.status(404).header("X-Written", "true");
            if (ending.equals("throws")) {
                throw new NotFoundException(response.build());
            }
            return response.status(Integer.parseInt(ending)).build();
        }
    }
}
