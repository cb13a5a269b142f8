// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.guarantee;

import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

import io.idempotent.it.scenarios.tasks.ends.Ending;
import io.idempotent.it.server.Http;
import io.idempotent.it.server.ServerProcess;
import io.idempotent.testing.Eventually;
import org.assertj.core.api.SoftAssertions;

/**
 * Sends a request with each {@link Ending} to each endpoint of one resource.
 *
 * @param resource the path of the resource
 * @param connections the size of the application's pool
 */
record CommitEndings(Http http, String resource, CartTables tables, int connections, SoftAssertions softly) {
    private enum Endpoint {
        WITHOUT_ANNOTATION,
        WITHOUT_KEY,
        HEADER_KEY,
        KEY_EXPRESSION,
        CALLERS_TRANSACTION;

        boolean hasKey() {
            return this != WITHOUT_ANNOTATION && this != WITHOUT_KEY;
        }
    }

    void failFlushes() throws SQLException {
        for (Ending ending : List.of(Ending.CONSTRAINT, Ending.STALE_VERSION)) {
            String expected =
                    send(Endpoint.WITHOUT_ANNOTATION, ending, prepareName(), "").join();
            softly.assertThat(expected)
                    .as(describe(Endpoint.WITHOUT_ANNOTATION, ending))
                    .startsWith("409");
            for (Endpoint endpoint : Endpoint.values()) {
                failFlush(endpoint, ending, expected);
            }
        }
    }

    private void failFlush(Endpoint endpoint, Ending ending, String expected) throws SQLException {
        String name = prepareName();
        String description = describe(endpoint, ending);
        softly.assertThat(send(endpoint, ending, name, name).join())
                .as(description)
                .isEqualTo(expected);
        softly.assertThat(tables.countCarts(name)).as(description + ": carts").isZero();

        for (int retry = 0; retry < 2; retry++) {
            Eventually.becomesTrue(
                    Duration.ofSeconds(30),
                    () -> !send(endpoint, Ending.COMMIT, name, name).join().contains("in-progress"));
        }
        softly.assertThat(tables.countCarts(name))
                .as(description + ": carts after two retries")
                .isEqualTo(endpoint.hasKey() ? 1 : 2);
    }

    /** The library logs warning 487 if it cannot store the flushed result during the commit. */
    void returnStaticGetter(ServerProcess server) throws SQLException {
        String name = prepareName();
        String description = describe(Endpoint.HEADER_KEY, Ending.STATIC_GETTER);
        int earlierLog = server.log().length();
        for (int request = 0; request < 2; request++) {
            String response =
                    send(Endpoint.HEADER_KEY, Ending.STATIC_GETTER, name, name).join();
            softly.assertThat(response)
                    .as(description)
                    .contains("\"tax\":19", "\"text\":\"100 cents\"", "\"version\":2");
        }
        softly.assertThat(server.log().substring(earlierLog)).as(description).doesNotContain("IDEMPOTENT-487");
    }

    void returnQueryingGetter() throws SQLException {
        String name = prepareName();
        String description = describe(Endpoint.HEADER_KEY, Ending.QUERYING_GETTER);
        String response =
                send(Endpoint.HEADER_KEY, Ending.QUERYING_GETTER, name, name).join();
        softly.assertThat(response).as(description).startsWith("200").contains("\"count\":1");
        softly.assertThat(tables.countItems(name + "-1"))
                .as(description + ": items")
                .isOne();
    }

    void returnMergedCart() throws SQLException {
        String name = prepareName();
        String description = describe(Endpoint.HEADER_KEY, Ending.MERGED_CART);
        String response =
                send(Endpoint.HEADER_KEY, Ending.MERGED_CART, name, name).join();
        softly.assertThat(response).as(description).startsWith("200").contains("\"count\":1");
        softly.assertThat(tables.countCarts(name)).as(description + ": carts").isOne();
    }

    /** Stops at the first lost task, because an exhausted pool makes every later case wait for its timeout. */
    void runTasksOnBusyPool() throws SQLException {
        for (Ending ending : List.of(Ending.TASK, Ending.TASK_BEFORE_JPA)) {
            for (Endpoint endpoint : Endpoint.values()) {
                runTasks(endpoint, ending);
                if (!softly.wasSuccess()) {
                    return;
                }
            }
        }
    }

    private void runTasks(Endpoint endpoint, Ending ending) throws SQLException {
        String name = prepareName();
        int callers = 2 * connections;
        List<CompletableFuture<String>> requests = IntStream.range(0, callers)
                .mapToObj(caller -> send(endpoint, ending, name, name + "-" + caller))
                .toList();
        List<String> responses = requests.stream().map(CompletableFuture::join).toList();
        String description = describe(endpoint, ending);
        softly.assertThat(responses).as(description).allMatch(response -> response.startsWith("20"));
        softly.assertThat(tables.countCarts(name)).as(description + ": carts").isEqualTo(callers);
        softly.assertThat(tables.countCarts(name + "-task"))
                .as(description + ": tasks")
                .isEqualTo(callers);
    }

    private String prepareName() throws SQLException {
        String name = UUID.randomUUID().toString();
        tables.addCart(name + "-1");
        tables.addCart(name + "-2");
        return name;
    }

    private String describe(Endpoint endpoint, Ending ending) {
        return http.address(resource).getPath() + " " + endpoint + " " + ending;
    }

    /** Returns the status and the body of the response. */
    private CompletableFuture<String> send(Endpoint endpoint, Ending ending, String name, String key) {
        String path = "%s/%s?ending=%s&name=%s&key=%s&connections=%s"
                .formatted(resource, endpoint, ending, name, key, connections);
        Map<String, String> headers = endpoint == Endpoint.HEADER_KEY ? Map.of("Idempotency-Key", key) : Map.of();
        return http.callLater(path, headers)
                .thenApply(response -> response.statusCode() + " " + Http.text(response))
                .exceptionally(Throwable::toString);
    }
}
