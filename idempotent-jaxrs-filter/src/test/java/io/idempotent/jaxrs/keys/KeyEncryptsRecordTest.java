// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.keys;

import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;

import io.idempotent.Durability;
import io.idempotent.IdempotencyRecord;
import io.idempotent.IdempotencyRecords;
import io.idempotent.Idempotent;
import io.idempotent.KeyType;
import io.idempotent.jaxrs.RecordsResource;
import io.idempotent.jaxrs.TokenResource;
import io.idempotent.jaxrs.fixtures.Database;
import io.idempotent.jaxrs.fixtures.OneRuntime;
import io.idempotent.jaxrs.fixtures.RunningServer;
import io.idempotent.jaxrs.fixtures.TestLogin;
import io.idempotent.testing.RedisProcess;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static io.idempotent.jaxrs.fixtures.AbstractHttpTest.isReplay;
import static io.idempotent.jaxrs.fixtures.AbstractHttpTest.text;
import static org.assertj.core.api.Assertions.assertThat;

/** With default settings, a reader of the store learns nothing of a request with a random key, or of its response. */
@OneRuntime
@SuppressWarnings("NullAway.Init") // JUnit and CDI set the fields.
class KeyEncryptsRecordTest {
    private static final String PASSWORD = "hunter2";
    private static final String OF_CALLS = " FROM idempotency_reservation WHERE operation <> 'idempotent:secret'";

    private static RedisProcess redis;
    private static RunningServer server;

    @ApplicationScoped
    public static class Accounts {
        @Transactional
        @Idempotent(name = "sign-up-service", type = KeyType.HEADER)
        public String signUp(String password) {
            return issue();
        }

        @Transactional
        @Idempotent(name = "letter", type = KeyType.HEADER)
        public String letter(int length) {
            return "x".repeat(length);
        }

        @Transactional
        @Idempotent(
                name = "sign-up-line",
                key = {"#{key}", "#{position}"})
        public void addLine(String key, int position) {}

        static String issue() {
            return "api-key-" + UUID.randomUUID();
        }
    }

    @Path("sign-up")
    @ApplicationScoped
    public static class SignUp {
        @Inject
        Accounts accounts;

        @POST
        @Path("header")
        @Transactional
        @Idempotent(name = "sign-up-header")
        public String header(String password) {
            return Accounts.issue();
        }

        @POST
        @Path("token")
        @Transactional
        @Idempotent(name = "sign-up-token", type = KeyType.TOKEN)
        public String token(String password) {
            return Accounts.issue();
        }

        @POST
        @Path("service")
        public String service(String password) {
            return accounts.signUp(password);
        }

        @POST
        @Path("joined")
        @Transactional
        public String joined(String password) {
            return accounts.signUp(password);
        }

        @POST
        @Path("lines")
        @Transactional
        @Idempotent(name = "sign-up-lines")
        public String withLines(@HeaderParam("Idempotency-Key") String key) {
            return onlyLines(key);
        }

        @POST
        @Path("only-lines")
        public String onlyLines(@HeaderParam("Idempotency-Key") String key) {
            accounts.addLine(key, 1);
            return Accounts.issue();
        }

        @POST
        @Path("letter")
        public String letter(String length) {
            return accounts.letter(Integer.parseInt(length));
        }

        @POST
        @Path("volatile")
        @Idempotent(name = "sign-up-volatile", durability = Durability.VOLATILE)
        public String inRedis(String password) {
            return Accounts.issue();
        }
    }

    @BeforeAll
    static void start() throws Exception {
        redis = RedisProcess.started();
        server = RunningServer.with(
                RunningServer.tieredSettings(
                        redis, Map.of("idempotent.http.operators-role", "operator", "idempotent.max-result", "1000")),
                SignUp.class,
                TokenResource.class,
                RecordsResource.class,
                TestLogin.class);
    }

    @AfterAll
    static void stop() {
        server.close();
        redis.close();
    }

    @BeforeEach
    void empty() {
        server.bean(Database.class).execute("DELETE" + OF_CALLS);
        redis.command("FLUSHALL");
    }

    @ParameterizedTest
    @ValueSource(strings = {"header", "token", "service", "joined"})
    void rowsOfEqualRequests_revealNothing_andAreReplayed(String path) throws Exception {
        List<String> keys = List.of(newKey(path), newKey(path));
        List<String> issued = List.of(text(post(path, keys.get(0), PASSWORD)), text(post(path, keys.get(1), PASSWORD)));

        List<Map<String, String>> rows = readRows();
        assertThat(rows).hasSize(2);
        assertThat(rows).extracting(row -> row.get("FINGERPRINT")).doesNotHaveDuplicates();
        assertThat(rows).flatMap(Map::values).noneMatch(value -> value.contains("api-key-"));
        assertThat(rows)
                .extracting(row -> row.get("KEY_TEXT"))
                .allMatch(text -> text.matches("\\(hashed\\) [0-9a-f]{24}"));
        // A node of 2.0.0 does not know this code, and asks for a retry.
        assertThat(rows).extracting(row -> row.get("RECOVERY")).containsOnly("K");

        assertIsReplayedOnlyIfEqual(path, keys.get(0), issued.get(0));
        assertIsReplayedOnlyIfEqual(path, keys.get(1), issued.get(1));
    }

    @ParameterizedTest
    @CsvSource({"lines, 2, 0", "only-lines, 1, 1"})
    void headerKeyInAnExpression_isHiddenOnlyIfItEncryptsAnotherRecord(String path, int rows, int readable)
            throws Exception {
        String key = newKey(path);
        assertThat(post(path, key, PASSWORD).statusCode()).isEqualTo(200);

        assertThat(readRows())
                .hasSize(rows)
                .filteredOn(row -> row.getOrDefault("KEY_TEXT", "").contains(key))
                .hasSize(readable);
    }

    @Test
    void secondFingerprints_revealNothing() throws Exception {
        post("service", newKey("service"), PASSWORD);
        post("service", newKey("service"), PASSWORD);

        assertThat(readRows())
                .map(KeyEncryptsRecordTest::unmaskSecondFingerprint)
                .hasSize(2)
                .doesNotHaveDuplicates();
    }

    /** The column has the second fingerprint XOR the first one. */
    private static String unmaskSecondFingerprint(Map<String, String> row) {
        String first = row.getOrDefault("FINGERPRINT", "");
        String second = row.getOrDefault("FINGERPRINT_BY_NAME", "");
        StringBuilder unmasked = new StringBuilder();
        for (int i = 0; i < first.length(); i++) {
            unmasked.append((char) (first.charAt(i) ^ second.charAt(i)));
        }
        return unmasked.toString();
    }

    /** The result has two quotes as JSON, and encryption adds 31 bytes. */
    @ParameterizedTest
    @CsvSource({"967, 200", "968, 409"})
    void encryption_countsAgainstTheLargestResult(String length, int statusOfRetry) throws Exception {
        String key = newKey("letter");

        assertThat(post("letter", key, length).statusCode()).isEqualTo(200);
        assertThat(post("letter", key, length).statusCode()).isEqualTo(statusOfRetry);
    }

    @Test
    void recordInRedisAlone_revealsNothing_andHasItsOwnVersion() throws Exception {
        String key = newKey("volatile");
        String issued = text(post("volatile", key, PASSWORD));

        assertThat(redis.keys("*"))
                .flatMap(name -> redis.command("GET", name))
                .singleElement()
                .satisfies(value -> assertThat(value).startsWith("\4\2").doesNotContain("api-key-"));
        assertIsReplayedOnlyIfEqual("volatile", key, issued);
    }

    @ParameterizedTest
    @ValueSource(strings = {"header", "service"})
    void operatorWhoHasTheKey_findsTheCall_andLetsItRunAgain(String path) throws Exception {
        String key = newKey(path);
        String issued = text(post(path, key, PASSWORD));
        post(path, newKey(path), PASSWORD);
        IdempotencyRecords records = server.bean(IdempotencyRecords.class);

        IdempotencyRecord found = find("sign-up-" + path, key);
        assertThat(search(key)).containsOnlyOnce("\"began\"").contains(found.id());
        assertThat(search(key.substring(1))).doesNotContain(found.id());
        assertThat(records.runAgain(found.id(), "olga", "The account was deleted"))
                .isTrue();

        assertThat(text(post(path, key, PASSWORD))).startsWith("api-key-").isNotEqualTo(issued);
    }

    @Test
    void keyOfACrashedCall_isTakenOver_orReleasedByAnOperator() throws Exception {
        String expired = newKey("header");
        String released = newKey("header");
        post("header", released, PASSWORD);
        crash(Long.MAX_VALUE / 2);
        post("header", expired, PASSWORD);
        crash(1);
        IdempotencyRecords records = server.bean(IdempotencyRecords.class);

        assertThat(records.free(find("sign-up-header", released).id(), "olga", "It died"))
                .isTrue();

        for (String key : List.of(expired, released)) {
            HttpResponse<byte[]> retry = post("header", key, PASSWORD);
            assertThat(retry.statusCode()).isEqualTo(200);
            assertThat(isReplay(retry)).isFalse();
        }
    }

    private static IdempotencyRecord find(String operation, String key) {
        return server.bean(IdempotencyRecords.class)
                .find(operation, Optional.empty(), Optional.of("ann"), key)
                .orElseThrow();
    }

    private static void crash(long leaseUntil) {
        server.bean(Database.class)
                .execute(
                        "UPDATE idempotency_reservation SET state = 'P', result = NULL, lease_until = ?"
                                + " WHERE state = 'S' AND operation = 'sign-up-header'",
                        leaseUntil);
        redis.command("FLUSHALL");
    }

    private static void assertIsReplayedOnlyIfEqual(String path, String key, String issued) throws Exception {
        HttpResponse<byte[]> retry = post(path, key, PASSWORD);
        assertThat(isReplay(retry)).isTrue();
        assertThat(text(retry)).isEqualTo(issued).startsWith("api-key-");
        assertThat(post(path, key, "other").statusCode()).isEqualTo(422);
    }

    private static String search(String key) throws Exception {
        return text(server.send(server.request("idempotent/records/search-by-part")
                .header(TestLogin.HEADER, "olga operator")
                .header("X-Requested-By", "test")
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString("{\"part\": \"" + key + "\"}"))));
    }

    private static String newKey(String path) throws Exception {
        if (!path.equals("token")) {
            return UUID.randomUUID().toString();
        }
        HttpRequest.Builder request = server.request("idempotent/token").header(TestLogin.HEADER, "ann");
        return text(server.send(request.POST(HttpRequest.BodyPublishers.noBody())))
                .replaceAll(".*\"token\":\"([^\"]+)\".*", "$1");
    }

    private static HttpResponse<byte[]> post(String path, String key, String password) throws Exception {
        return server.send(server.request("sign-up/" + path)
                .header(TestLogin.HEADER, "ann")
                .header("Idempotency-Key", key)
                .POST(HttpRequest.BodyPublishers.ofString(password)));
    }

    /** Returns each column as a string, with one character for each byte. */
    private static List<Map<String, String>> readRows() throws SQLException {
        List<Map<String, String>> rows = new ArrayList<>();
        try (Connection connection = server.bean(Database.class).source().getConnection();
                Statement statement = connection.createStatement();
                ResultSet found = statement.executeQuery("SELECT *" + OF_CALLS)) {
            while (found.next()) {
                Map<String, String> row = new HashMap<>();
                for (int column = 1; column <= found.getMetaData().getColumnCount(); column++) {
                    Object value = found.getObject(column);
                    row.put(
                            found.getMetaData().getColumnName(column),
                            value instanceof byte[] bytes
                                    ? new String(bytes, StandardCharsets.ISO_8859_1)
                                    : String.valueOf(value));
                }
                rows.add(row);
            }
        }
        return rows;
    }
}
