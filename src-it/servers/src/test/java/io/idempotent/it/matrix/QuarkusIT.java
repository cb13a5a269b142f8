// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.matrix;

import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Stream;

import io.idempotent.it.archive.Applications;
import io.idempotent.it.server.Http;
import io.idempotent.it.server.QuarkusServer;
import io.idempotent.testing.Dashboards;
import io.idempotent.testing.Eventually;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertAll;

/** Runs the server suite on Quarkus, and tests its event loop. */
@Tag("smoke")
class QuarkusIT extends ServerSuite {
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    QuarkusIT() {
        super(new QuarkusServer("Quarkus"), Applications.program());
    }

    /** In a {@code @Startup} bean. Tenants change the schemas of the pool's connections, so they get one of these processes. */
    @Test
    @Order(6)
    @DisplayName("Flyway runs first; Hibernate's schema per tenant")
    @Override
    @Tag("slow")
    void flyway() {
        assertMigratesFirst(new QuarkusServer("Quarkus validate"), "validate", SchemaPerTenant::play);
        assertMigratesFirst(new QuarkusServer("Quarkus none"), "none", http -> {});
    }

    @Test
    @Order(6)
    @DisplayName("same responses with Jackson")
    @Tag("slow")
    void sameResponsesWithJackson() {
        String[] methods = {"secured", "list", "response", "rest", "mapper"};
        try (QuarkusServer jackson = new QuarkusServer("Quarkus Jackson", "jackson")) {
            jackson.start(
                    Map.of("IDEMPOTENT_REDIS_ADDRESS", redis().address(), "IDEMPOTENT_REDIS_TIMEOUT", "PT5S"),
                    Applications.program().all());
            Http http = new Http(jackson.address(Applications.program().scenarios()));

            assertThat(jackson.log())
                    .doesNotContain("IDEMPOTENT-451")
                    .containsOnlyOnce("net.gateway.Redactions.Blanking is not declared repeatable");
            ResponseComparison declared = new ResponseComparison(http, "declared", List.of("optional", "argument"));
            ResponseComparison xml = new ResponseComparison(http, "xml", List.of("optional", "argument"));
            assertAll(
                    () -> xml.assertSame("entity", "response", "element", "unannotated", "callback", "cursor"),
                    () -> ResponseComparison.assertStandardShapes(http),
                    () -> declared.assertSame("created"),
                    () -> declared.assertRetries("created"),
                    () -> new ResponseComparison(http, "jackson", ResponseComparison.KEY_TYPES).assertSame(methods),
                    () -> new ResponseComparison(http, "annotated", ResponseComparison.KEY_TYPES)
                            .assertSame("response", "view", "custom"),
                    () -> new ResponseComparison(http, "class-view", ResponseComparison.KEY_TYPES)
                            .assertSame("entity", "response"),
                    () -> new ResponseComparison(http, "uni", List.of("header", "optional", "token", "argument"))
                            .assertSame(methods));
            assertThat(jackson.log()).doesNotContain("ImportMapper");
        }
    }

    @Test
    @Order(6)
    @DisplayName("settings from a run-time source")
    void runTimeSettings() {
        try (QuarkusServer configured = new QuarkusServer("Quarkus settings")) {
            configured.start(
                    Map.of("IDEMPOTENT_REDIS_ADDRESS", redis().address(), "SECRET_STORE", RunTimeSettings.SETTINGS),
                    Applications.program().all());
            RunTimeSettings.assertApplied(
                    new Http(configured.address(Applications.program().scenarios())), configured.log());
        }
    }

    @Test
    @Order(3)
    @DisplayName("rollback for a failed stage or Uni")
    void rollbackCheckOfLaterFailures() {
        SoftAssertions.assertSoftly(softly -> {
            Checkouts.check(http(), "checkout-later/stage", softly);
            Checkouts.check(http(), "checkout-later/uni", softly);
        });
    }

    /** It runs after the console's test, since it leaves a call in doubt. */
    @Test
    @Order(4)
    @DisplayName("dashboard and alerts with Micrometer")
    void micrometer() throws IOException {
        String key = fresh();
        assertThat(http().call("quarkus/job").statusCode()).isEqualTo(204);
        http().keyed("request/remote/UNCHECKED_FIRST", key, key);

        Eventually.holds(
                PATIENCE,
                () -> Stream.of("in_doubt_age_seconds{", "in_doubt_calls{", "last_success_seconds{")
                        .allMatch(http().get("/q/metrics")::contains));
        Dashboards.assertServedBy(http().get("/q/metrics"));
    }

    /** The header {@code X-Stranger} keeps the application's {@code PrincipalResolver} from naming the caller. */
    @Test
    @Order(3)
    @DisplayName("includePrincipal for the user of a filter")
    void userOfAFilter() {
        String path = "personal/" + fresh();
        List<HttpResponse<byte[]>> responses = Stream.of("ann", "ann", "bob")
                .map(user -> http().call(path, Map.of("X-Stranger", "1", "X-Member", user)))
                .toList();

        assertThat(responses).extracting(HttpResponse::statusCode).containsOnly(200);
        assertThat(responses.get(0).body())
                .isEqualTo(responses.get(1).body())
                .isNotEqualTo(responses.get(2).body());
        assertProblem(http().call(path, Map.of("X-Stranger", "1")), 401, "anonymous");
    }

    /** It would make all other requests wait. */
    @Test
    @Order(3)
    @DisplayName("synchronous call on an event loop rejected")
    void eventLoop() {
        String key = fresh();

        assertProblem(http().keyed("quarkus/loop", key, key), 500, "invalid-operation");
        assertThat(server().log()).contains("IDEMPOTENT-140", "'loop'", "@Blocking");
    }

    @Test
    @Order(3)
    @DisplayName("Uni on the event loop")
    void reactiveEndpoint() {
        String key = "held-" + fresh();
        CompletableFuture<HttpResponse<byte[]>> running = http().keyedLater("reactive/created", key, key);
        await("runs/" + key, "1");
        HttpResponse<byte[]> duplicate = http().keyed("reactive/created", key, key);
        http().call("reactive/open/" + key);
        HttpResponse<byte[]> first = running.join();
        HttpResponse<byte[]> replay = http().keyed("reactive/created", key, key);
        HttpResponse<byte[]> other = http().keyed("reactive/created", key, "other");

        assertProblem(duplicate, 409, "in-progress");
        assertProblem(other, 422, "key-reused");
        assertReplayed(first, replay, 201, key, 1);
        assertThat(replay.headers().allValues("Location"))
                .hasSize(1)
                .isEqualTo(first.headers().allValues("Location"));
        assertThat(List.of(first, duplicate, replay, other))
                .allSatisfy(response ->
                        assertThat(response.headers().firstValue("X-Intact")).hasValue("true"));
    }

    @Test
    @Order(3)
    @DisplayName("bodies and results on the event loop")
    void reactiveShapes() {
        assertRunsOnce(200, key -> http().keyed("reactive/stage", key, key));
        assertRunsOnce(202, key -> http().call("reactive/webhook/" + key));
        assertRunsOnce(204, key -> http().keyed("reactive/nothing/" + key, key, ""));
        assertRunsOnce(201, key -> http().keyed("reactive/created", key, key + " ".repeat(200_000)));
        assertRunsOnce(200, key -> http().form("reactive/form", key, "key=" + key, Duration.ZERO));
        assertRunsOnce(200, key -> http().keyed("reactive/service", key, key + " ".repeat(200_000)));
        assertRunsOnce(200, key -> http().form("reactive/service-form", key, "key=" + key, Duration.ZERO));
        assertRunsOnce(
                200,
                key -> typed(
                        "reactive/form",
                        key,
                        "multipart/form-data; boundary=b",
                        "--b\r\nContent-Disposition: form-data; name=\"key\"\r\n\r\n" + key + "\r\n--b--\r\n"));

        String key = fresh();
        HttpResponse<byte[]> blocking = http().keyed("reactive/blocking", key, key);
        assertSameResponse(blocking, http().keyed("reactive/blocking", key, key), 200);
        assertThat(Http.text(blocking)).contains("executor-thread");
    }

    @Test
    @Order(3)
    @DisplayName("failure on the event loop releases the key")
    void reactiveFailure() {
        String key = "failing-" + fresh();

        assertThat(json("", key).statusCode()).isEqualTo(500);
        assertReplayed(json("", key), json("", key), 200, key, 2);
    }

    /** Quarkus shows an exception without a mapper to no filter, so that key is released after the response. */
    @Test
    @Order(3)
    @DisplayName("request that fails before its Uni releases the key")
    void reactiveBadRequest() {
        String mapped = fresh();
        String unmapped = fresh();

        assertThat(json("?count=none", mapped).statusCode()).isEqualTo(404);
        assertThat(typed("reactive/json", unmapped, "application/json", "{\"key\":{}}")
                        .statusCode())
                .isEqualTo(500);

        assertReplayed(json("", mapped), json("", mapped), 200, mapped, 1);
        Eventually.holds(PATIENCE, () -> json("", unmapped).statusCode() == 200);
    }

    @Test
    @Order(3)
    @DisplayName("status of a RestResponse")
    void restResponse() {
        String key = "failing-" + fresh();

        assertThat(http().keyed("reactive/rest-response", key, key).statusCode())
                .isEqualTo(503);
        assertReplayed(
                http().keyed("reactive/rest-response", key, key),
                http().keyed("reactive/rest-response", key, key),
                202,
                key,
                2);
    }

    @Test
    @Order(3)
    @DisplayName("Uni goes on when its client has left")
    void reactiveDisconnect() throws IOException {
        String key = "held-" + fresh();
        URI address = http().address("reactive/created");
        try (Socket client = new Socket(address.getHost(), address.getPort())) {
            String request = "POST " + address.getPath() + " HTTP/1.1\r\nHost: " + address.getAuthority()
                    + "\r\nIdempotency-Key: " + key + "\r\nContent-Type: text/plain\r\nContent-Length: " + key.length()
                    + "\r\n\r\n" + key;
            client.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
            await("runs/" + key, "1");
        }
        await("ended/" + key, "true");

        http().call("reactive/open/" + key);
        Eventually.holds(
                PATIENCE, () -> http().keyed("reactive/created", key, key).statusCode() != 409);

        assertReplayed(
                http().keyed("reactive/created", key, key), http().keyed("reactive/created", key, key), 201, key, 1);
    }

    @Test
    @Order(3)
    @DisplayName("user of a Uni is not taken for a guest")
    void reactiveUser() {
        String path = "quotes/" + fresh();
        HttpResponse<byte[]> first = http().call(path, Map.of("X-Stranger", "1", "X-Known", "before"));

        assertThat(Http.text(first)).startsWith("discount");
        assertProblem(http().call(path, Map.of("X-Stranger", "1")), 403, "not-allowed");
        assertSameResponse(first, http().call(path, Map.of("X-Stranger", "1", "X-Known", "after")), 200);
        assertThat(http().get(path)).isEqualTo("1");
    }

    /** No filter sees the error response, so only Quarkus can report that the request is over. */
    @Test
    @Order(3)
    @DisplayName("retry does not wait for a Uni's unsent response")
    void reactiveResponseThatEndsUnseen() {
        String path = "quotes/" + fresh();

        assertThat(http().call(path, Map.of("X-Fail", "1")).statusCode()).isEqualTo(500);

        Eventually.holds(PATIENCE, () -> Http.text(http().call(path)).contains("answer-gone"));
        assertThat(http().get(path)).isEqualTo("1");
    }

    @Test
    @Order(3)
    @DisplayName("Uni of a bean, with @Retry")
    void reactiveBean() {
        String key = "failing-" + fresh();

        assertSameResponse(http().call("reactive/bean/" + key), http().call("reactive/bean/" + key), 200);
        assertThat(http().get("reactive/runs/" + key)).isEqualTo("2");
    }

    private void assertRunsOnce(int status, Function<String, HttpResponse<byte[]>> request) {
        String key = fresh();
        assertReplayed(request.apply(key), request.apply(key), status, key, 1);
    }

    private void assertReplayed(
            HttpResponse<byte[]> first, HttpResponse<byte[]> second, int status, String key, int runs) {
        assertSameResponse(first, second, status);
        assertSameType(first, second);
        assertThat(second.headers().firstValue("Idempotent-Replayed")).hasValue("true");
        assertThat(http().get("reactive/runs/" + key)).isEqualTo(String.valueOf(runs));
    }

    private void await(String path, String expected) {
        Eventually.holds(PATIENCE, () -> http().get("reactive/" + path).equals(expected));
    }

    private HttpResponse<byte[]> json(String query, String key) {
        return typed("reactive/json" + query, key, "application/json", "{\"key\":\"" + key + "\"}");
    }

    private HttpResponse<byte[]> typed(String path, String key, String type, String body) {
        HttpRequest request = HttpRequest.newBuilder(http().address(path))
                .version(HttpClient.Version.HTTP_1_1)
                .timeout(PATIENCE)
                .headers("Idempotency-Key", key, "Content-Type", type)
                .POST(HttpRequest.BodyPublishers.ofString(body))
                .build();
        return HttpClient.newHttpClient()
                .sendAsync(request, HttpResponse.BodyHandlers.ofByteArray())
                .join();
    }

    @Test
    @Order(3)
    @DisplayName("text of no declared type")
    void undeclaredText() {
        String key = fresh();
        HttpResponse<byte[]> first = http().keyed("quarkus/text", key, key);
        HttpResponse<byte[]> second = http().keyed("quarkus/text", key, key);

        assertSameResponse(first, second, 200);
        assertSameType(first, second);
        assertThat(http().effects(key)).isEqualTo(1);
    }

    @Test
    @Order(3)
    @DisplayName("value of no declared type")
    void undeclaredValue() {
        String key = fresh();

        HttpResponse<byte[]> first = http().keyed("quarkus/value", key, key);
        HttpResponse<byte[]> second = http().keyed("quarkus/value", key, key);

        assertSameResponse(first, second, 200);
        assertSameType(first, second);
        assertThat(http().effects(key)).isEqualTo(1);
    }

    @Test
    @Order(3)
    @DisplayName("retries of a Rest Client keep their key")
    void clientRetries() {
        assertThat(List.of("blocking", "uni", "uni-later", "parameter"))
                .allSatisfy(kind -> assertThat(clientCall(kind)).as(kind).isEqualTo("[k, k, k] charged"));
    }

    /** Fault Tolerance schedules the retry of a plain stage from a thread that has no context. */
    @Test
    @Order(3)
    @DisplayName("retry that lost its key is not sent")
    void clientRetryWithoutKey() {
        assertThat(clientCall("stage")).startsWith("[k] ").contains("IDEMPOTENT-177");
    }

    private String clientCall(String kind) {
        return Http.text(http().call("clients/" + kind + "/" + fresh()));
    }
}
