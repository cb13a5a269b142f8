// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.golden;

import java.nio.file.Path;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

import jakarta.json.JsonObject;

import io.idempotent.jaxrs.fixtures.GoldenServer;
import io.idempotent.testing.RedisProcess;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * During a rolling upgrade nodes of the last release read what this version writes. So the same requests must leave the same
 * digests, fingerprints and formats as they did then, even if this version could read both.
 */
@Tag("smoke")
class WrittenFormatsTest {
    private static final String LAST_RELEASE = "2.0.0";
    private static final Path DIRECTORY = Store.H2.directory(LAST_RELEASE);
    private static final String SECRET = "idempotent:secret";

    /** Without this setting, a header key or token encrypts its record, which the last release does not read. */
    static final Map<String, String> READABLE = Map.of("idempotent.records.show-keys", "true");

    /** The results of these operations contain the time of the call. */
    private static final List<String> WITH_TIME = List.of("clock", "calendar-job", "interval-job");

    /** In hexadecimal digits: the envelope's version and each kind of outcome that has an HTTP response. */
    private static final List<String> RESPONSE_KINDS = List.of("0105", "010a", "010b");

    /** In hexadecimal digits: the envelope's version and kind, and the version or rule of its content. */
    private static final int VERSIONS = 6;

    /** In hexadecimal digits: the version of an envelope that names its caller. */
    private static final String WITH_CALLER = "04";

    /** In hexadecimal digits: the length of that envelope, which the outcome follows. */
    private static final int CALLER_LENGTH = 68;

    /** The hash of this operation's guest differs in each run. */
    private static final String WITH_CHANGING_GUEST = "account-entity";

    /** In hexadecimal digits: the version and state of a Redis value, and its fingerprint. */
    private static final int REDIS_HEAD = 36;

    private static List<JsonObject> requests;
    private static List<JsonObject> rowsThen;
    private static List<JsonObject> rowsNow;
    private static List<JsonObject> redisNow;
    private static String token;

    @BeforeAll
    static void repeatTheFirstRequests() throws Exception {
        requests = GoldenFiles.read(DIRECTORY.resolve("first-requests.jsonl"));
        rowsThen = GoldenFiles.read(DIRECTORY.resolve("rows.jsonl"));
        Optional<String> database = Store.H2.newDatabase();
        try (RedisProcess redis = RedisProcess.started();
                GoldenServer server = Store.H2.start(LAST_RELEASE, database, redis, READABLE)) {
            Rows.restore(
                    database.orElseThrow(),
                    rowsThen.stream()
                            .filter(row -> operation(row).equals(SECRET))
                            .toList());
            for (JsonObject exchange : requests) {
                Request.of(exchange.getJsonObject("request")).sendTo(server);
            }
            token = GoldenWriter.token(server, "");
            rowsNow = Rows.dump(database.orElseThrow());
            redisNow = RedisValues.dump(redis);
        }
    }

    @Test
    void digestsAndFingerprints_ofRequestsAndPayloads_areUnchanged() {
        assertUnchanged(columns ->
                String.join(" ", columns.getString("state"), hex(columns, "fingerprint"), secondFingerprint(columns)));
    }

    /** A service method stores its request's fingerprint there. The last release then compares only the first one. */
    private static String secondFingerprint(JsonObject columns) {
        return columns.getString("operation").equals("transfer-service") ? "" : hex(columns, "fingerprint_by_name");
    }

    @Test
    void resultsAndReplayedExceptions_areUnchanged() {
        assertUnchanged(columns -> isResponse(columns) || hasTime(columns) ? "" : outcome(columns));
    }

    @Test
    void callers_areUnchanged() {
        assertThat(rowsThen)
                .anyMatch(row -> !caller(row.getJsonObject("columns")).isEmpty());

        assertUnchanged(columns -> columns.getString("operation").equals(WITH_CHANGING_GUEST) ? "" : caller(columns));
    }

    /** The rest depends on the JAX-RS runtime or on the time. */
    @Test
    void versionsOfResponsesAndTimedResults_areUnchanged() {
        assertThat(rowsThen).anyMatch(row -> isResponse(row.getJsonObject("columns")));

        assertUnchanged(columns -> isResponse(columns) || hasTime(columns) ? versions(columns) : "");
    }

    /** Only operations without a database have the same names in every installation. */
    @Test
    void namesVersionsAndFingerprints_inRedis_areUnchanged() throws Exception {
        Map<String, String> then = heads(GoldenFiles.read(DIRECTORY.resolve("redis.jsonl")));
        then.keySet()
                .retainAll(heads(GoldenFiles.read(
                                Store.REDIS.directory(LAST_RELEASE).resolve("redis.jsonl")))
                        .keySet());

        assertThat(then).hasSizeGreaterThan(3);
        assertThat(heads(redisNow)).containsAllEntriesOf(then);
    }

    @Test
    void versionAndLayoutOfTokens_areUnchanged() {
        byte[] then = requests.stream()
                .map(exchange -> Request.of(exchange.getJsonObject("request")))
                .filter(request -> request.path().equals("orders/checkout"))
                .map(request -> Base64.getUrlDecoder().decode(request.headers().get(Request.KEY)))
                .findFirst()
                .orElseThrow();

        assertThat(Base64.getUrlDecoder().decode(token)).hasSameSizeAs(then).startsWith(Arrays.copyOf(then, 4));
    }

    private static void assertUnchanged(Function<JsonObject, String> property) {
        assertThat(byRecord(rowsNow, property)).containsAllEntriesOf(byRecord(rowsThen, property));
    }

    private static Map<String, String> byRecord(List<JsonObject> rows, Function<JsonObject, String> property) {
        Map<String, String> values = new TreeMap<>();
        for (JsonObject row : rows) {
            JsonObject columns = row.getJsonObject("columns");
            // The running and held calls are not among the first requests, and series of numbers have no operation.
            boolean isHeld = columns.getString("key_text", "").equals("unsent");
            if (!isHeld && !List.of("", "running").contains(operation(row))) {
                values.put(operation(row) + " " + hex(columns, "digest"), property.apply(columns));
            }
        }
        assertThat(values).hasSizeGreaterThan(25);
        return values;
    }

    private static Map<String, String> heads(List<JsonObject> values) {
        Map<String, String> heads = new TreeMap<>();
        for (JsonObject value : values) {
            String hex = value.getString("hex");
            heads.put(value.getString("name"), hex.substring(0, Math.min(hex.length(), REDIS_HEAD)));
        }
        return heads;
    }

    private static boolean isResponse(JsonObject columns) {
        return RESPONSE_KINDS.stream().anyMatch(outcome(columns)::startsWith);
    }

    private static String versions(JsonObject columns) {
        return outcome(columns).substring(0, VERSIONS);
    }

    private static String caller(JsonObject columns) {
        String result = hex(columns, "result");
        return result.startsWith(WITH_CALLER) ? result.substring(0, CALLER_LENGTH) : "";
    }

    private static String outcome(JsonObject columns) {
        return hex(columns, "result").substring(caller(columns).length());
    }

    private static boolean hasTime(JsonObject columns) {
        return WITH_TIME.contains(columns.getString("operation", ""));
    }

    private static String operation(JsonObject row) {
        return row.getJsonObject("columns").getString("operation", "");
    }

    private static String hex(JsonObject columns, String name) {
        return columns.containsKey(name) ? columns.getJsonObject(name).getString("hex") : "";
    }
}
