// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package migration;

import java.io.IOException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/** Calls each endpoint as it was before, as the annotations alone have harmed it, and with its cure. */
@ParameterizedClass(name = "with a key: {0}")
@ValueSource(booleans = {false, true})
class MigrationIT {
    private static Server server;

    private String order = UUID.randomUUID().toString();
    private String key = UUID.randomUUID().toString();

    @Parameter
    boolean hasKey;

    @BeforeAll
    static void start() throws IOException {
        server = new Server(Map.of("database.url", "jdbc:h2:./target/tests-" + UUID.randomUUID()));
        server.start();
    }

    @AfterAll
    static void stop() throws InterruptedException {
        server.kill();
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            events/before?via=EVENT              | 204 | charged, placed
            events/harmed?via=EVENT              | 204 | not found, placed
            events/cured?via=EVENT               | 204 | charged, placed
            events/before?via=EXECUTOR           | 204 | charged, placed
            events/harmed?via=EXECUTOR           | 204 | not found, placed
            events/cured?via=EXECUTOR            | 204 | charged, placed
            events/before?via=EJB                | 204 | charged, placed
            events/harmed?via=EJB                | 204 | not found, placed
            events/cured?via=EJB                 | 204 | charged, placed
            events/without-transaction?via=EVENT | 204 | charged, placed
            bonus/before?points=-1               | 204 | placed
            bonus/cured?points=-1                | 204 | placed
            bonus/without-transaction?points=-1  | 204 | placed
            bonus/dont-rollback?points=-1        | 204 | bonus, placed
            bonus/before?points=1                | 204 | bonus, placed
            bonus/cured?points=1                 | 204 | bonus, placed
            bonus/requires-new?points=1          | 204 | not found, placed
            bonus/cured-then-failing?points=1    | 403 | ''
            mask/before                          | 200 | placed
            mask/harmed                          | 200 | ***
            mask/cured                           | 200 | placed
            audit/before?forbidden=true          | 403 | failed
            audit/harmed?forbidden=true          | 403 | ''
            audit/cured?forbidden=true           | 403 | failed
            audit/cured                          | 204 | succeeded
            audit/not-migrated                   | 204 | succeeded
            catalog/before                       | 204 | placed for 5
            catalog/cured                        | 204 | placed for 5
            decline/before                       | 500 | declined
            decline/harmed                       | 500 | ''
            decline/cured                        | 500 | declined
            """)
    void request_leavesTheseEntries(String path, int status, String entries) {
        assertThat(post(path).statusCode()).isEqualTo(status);
        awaitEntries(entries);
    }

    /** A retry repeats what the resource itself does, but not the service's write. */
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            events/in-service?via=EVENT     | 204 | charged, placed | charged, charged, placed
            events/in-service?via=EXECUTOR  | 204 | charged, placed | charged, charged, placed
            events/in-service?via=EJB       | 204 | charged, placed | charged, charged, placed
            bonus/in-service?points=-1      | 204 | placed          | placed
            bonus/in-service-requires-new   | 204 | bonus, placed   | bonus, bonus, placed
            mask/in-service                 | 200 | placed          | placed
            audit/in-service                | 204 | succeeded       | succeeded, succeeded
            audit/in-service?forbidden=true | 403 | failed          | failed, failed
            catalog/in-service              | 204 | placed for 5    | placed for 5
            decline/in-service              | 500 | declined        | declined
            payouts/in-service?amount=5000  | 403 | held            | held
            """)
    void keyInTheService_leavesTheFirstRequestAsItWas(String path, int status, String entries, String afterRetry) {
        assertThat(post(path).statusCode()).isEqualTo(status);
        awaitEntries(entries);

        if (hasKey) {
            assertThat(post(path).statusCode()).isEqualTo(status);
            awaitEntries(afterRetry);
        }
    }

    @Test
    void keyInTheService_returnsTheFirstResult_andMarksIt() {
        String id = post("orders").body();
        HttpResponse<String> retry = post("orders");

        assertThat(retry.body().equals(id)).isEqualTo(hasKey);
        assertThat(retry.headers().firstValue("Idempotent-Replayed").isPresent())
                .isEqualTo(hasKey);
        awaitEntries(hasKey ? "placed" : "placed, placed");
    }

    @Test
    void keyInTheService_belongsToOneCallerAndPayload() {
        assertThat(List.of(statusAs("ann", "orders"), statusAs("bob", "orders")))
                .containsOnly(200);
        awaitEntries("placed, placed");
        // The settings allow anonymous callers, whose keys are not those of users.
        assertThat(server.send(request("orders")).statusCode()).isEqualTo(200);
        awaitEntries("placed, placed, placed");

        order = UUID.randomUUID().toString();
        assertThat(statusAs("ann", "orders")).isEqualTo(hasKey ? 422 : 200);
    }

    @Test
    void caughtException_losesTheOrder_andTheCallerGets503() {
        assertThat(post("bonus/harmed?points=-1").statusCode()).isEqualTo(503);
        awaitEntries("");
    }

    @Test
    void secondDatasource_failsTheRequest() {
        assertThat(post("catalog/harmed").statusCode()).isGreaterThanOrEqualTo(500);
        awaitEntries("");
    }

    @ParameterizedTest
    @CsvSource({"before, true", "harmed, false", "cured, true", "returning, true", "in-service, true"})
    void constraintViolation_isCaughtOnlyAfterAFlush(String variant, boolean isCaught) {
        assertThat(post("flush/" + variant).statusCode()).isEqualTo(204);
        key = UUID.randomUUID().toString();

        assertThat(post("flush/" + variant).statusCode()).isIn(isCaught ? List.of(409) : List.of(500, 503));
    }

    @ParameterizedTest
    @CsvSource({"before, 1", "harmed, 0", "cured, 1", "in-service, 1"})
    void version_risesOnlyAtAFlush(String variant, int rise) {
        post("flush/before");
        int version = Integer.parseInt(post("flush/version-before").body());

        assertThat(post("flush/version-" + variant).body()).asInt().isEqualTo(version + rise);
    }

    @ParameterizedTest
    @CsvSource({"before, failed", "harmed, succeeded", "cured, failed", "not-migrated, failed", "in-service, failed"})
    void constraintViolation_leavesThisAudit(String variant, String entries) {
        post("flush/before");

        assertThat(post("audit/" + variant).statusCode()).isGreaterThanOrEqualTo(500);
        awaitEntries(entries);
    }

    @ParameterizedTest
    @ValueSource(strings = {"bonus/cured?points=1", "bonus/without-transaction?points=1"})
    void retry_runsAgainOnlyWithoutAKey(String path) {
        post(path);
        post(path);

        awaitEntries(hasKey ? "bonus, placed" : "bonus, bonus, placed, placed");
    }

    @Test
    void withoutATransaction_theRetryOfAFailureWritesAgain() {
        post("decline/without-transaction");
        post("decline/without-transaction");

        awaitEntries("declined, declined");
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            before        | held, held
            harmed        | ''
            dont-rollback | held, held
            cured         | held
            """)
    void writeBeforeAnException_leavesTheseEntriesAfterARetry(String variant, String entries) {
        String path = "payouts/" + variant + "?amount=5000";

        assertThat(List.of(statusAs("ann", path), statusAs("ann", path))).containsOnly(403);
        awaitEntries(entries);
    }

    @Test
    void eachCallerOfTheResolver_hasSeparateKeys() {
        String path = "payouts/cured?amount=5";
        for (String user : List.of("ann", "bob", "ann")) {
            assertThat(statusAs(user, path)).isEqualTo(204);
        }
        awaitEntries(hasKey ? "paid, paid" : "paid, paid, paid");

        assertThat(statusAs("stranger", path)).isEqualTo(401);
        assertThat(server.send(request(path)).statusCode())
                .as("an anonymous caller")
                .isEqualTo(hasKey ? 401 : 204);
    }

    private int statusAs(String user, String path) {
        return server.send(request(path).header("X-Api-Key", "secret-of-" + user))
                .statusCode();
    }

    private HttpResponse<String> post(String path) {
        return server.send(request(path).header("X-Api-Key", "secret-of-ann"));
    }

    private HttpRequest.Builder request(String path) {
        String separator = path.contains("?") ? "&" : "?";
        var request =
                server.request("api/" + path + separator + "order=" + order).POST(HttpRequest.BodyPublishers.noBody());
        return hasKey ? request.header("Idempotency-Key", key) : request;
    }

    private void awaitEntries(String entries) {
        var request = server.request("api/journal?order=" + order);
        await().atMost(Duration.ofSeconds(30))
                .untilAsserted(() -> assertThat(server.send(request).body()).isEqualTo(entries));
    }
}
