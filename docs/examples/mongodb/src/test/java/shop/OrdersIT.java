// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package shop;

import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

import com.mongodb.client.MongoCollection;
import com.mongodb.client.model.Updates;
import org.bson.Document;
import org.bson.conversions.Bson;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import store.MongoStore;
import testing.Cluster;
import testing.Node;
import testing.Pause;
import testing.Wire;

import static com.mongodb.client.model.Filters.eq;
import static org.assertj.core.api.Assertions.assertThat;
import static testing.Clients.order;
import static testing.Processes.eventually;

/** Each kind of key works across two nodes. */
class OrdersIT {
    private static final String DAILY = "shop.report-every=24h";

    @AutoClose
    static Cluster mongo;

    @AutoClose
    static Node first;

    /** The tokens that this node issues expire soon. */
    @AutoClose
    static Node second;

    final String number = UUID.randomUUID().toString();
    final String other = UUID.randomUUID().toString();

    @BeforeAll
    static void start(@TempDir Path folder) throws IOException {
        mongo = Cluster.replicaSet(folder, 1);
        first = new Node(mongo, DAILY);
        eventually().until(() -> reports() > 0);
        second = new Node(
                mongo, DAILY, "idempotent.http.token.lifetime=5s", "quarkus.mongodb.server-selection-timeout=3s");
        eventually()
                .until(() -> second.wire().commands().stream()
                        .anyMatch(sent -> sent.text().contains("write-report")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"/orders", "/orders/form", "/orders/import"})
    void retryGetsTheSameReceipt_andAnotherOrderItsOwn(String path) {
        String key = newKey(path);
        assertThat(first.post(path, key, "{").statusCode()).isEqualTo(400);
        assertThat(first.post(path, key, order(number, 0)).statusCode()).isEqualTo(400);

        String receipt = confirmed(first.post(path, key, order(number, 1)));

        assertThat(confirmed(second.post(path, key, order(number, 1)))).isEqualTo(receipt);
        assertThat(second.post(path, key, order(number, 2)).statusCode()).isEqualTo(422);
        assertThat(second.get("/orders/" + number).body()).isEqualTo("[" + receipt + "]");
        confirmed(second.post(path, newKey(path), order(other, 1)));
        assertThat(stored(other)).isOne();
    }

    @Test
    void batch_commitsItsGoodOrdersOnce() {
        String withBadOrder = List.of(order(number, 1), order(other, 0), "{}").toString();
        String corrected = List.of(order(number, 1), order(other, 1)).toString();

        assertThat(confirmed(first.post("/orders/batch", "", withBadOrder)))
                .isEqualTo("[\"RAN\",\"FAILED\",\"FAILED\"]");
        assertThat(confirmed(second.post("/orders/batch", "", corrected))).isEqualTo("[\"REPLAYED\",\"RAN\"]");

        assertThat(stored(number)).isOne();
        assertThat(stored(other)).isOne();
    }

    @Test
    void concurrentBatches_secondGets503AndItsRetryIsReplayed() throws Exception {
        String batch = List.of(order(number, 1)).toString();
        Pause pause = first.wire().pauseAt(Pause.Step.BEFORE_COMMIT, number);
        CompletableFuture<HttpResponse<String>> running = first.postAsync("/orders/batch", "", batch);
        pause.awaitReached();

        HttpResponse<String> concurrent = second.post("/orders/batch", "", batch);
        pause.resume();

        assertThat(concurrent.statusCode()).as(concurrent.body()).isEqualTo(503);
        assertThat(confirmed(running.join())).isEqualTo("[\"RAN\"]");
        assertThat(confirmed(second.post("/orders/batch", "", batch))).isEqualTo("[\"REPLAYED\"]");
        assertThat(stored(number)).isOne();
    }

    @Test
    void job_runsOnOneNode_andAShorterScheduleAppliesAtOnce() throws IOException {
        assertThat(reports()).as("Both nodes have fired their daily timer").isOne();

        try (Node redeployed = new Node(mongo, "shop.report-every=1s")) {
            eventually().until(() -> reports() >= 3);
        }
    }

    @Test
    void firstCallAddsTwoCommands_andADuplicateOne() {
        Queue<Wire.Command> commands = first.wire().commands();
        commands.clear();
        confirmed(first.post("/orders", number, order(number, 1)));
        assertThat(commands)
                .extracting(Wire.Command::name)
                .containsExactly("findAndModify", "insert", "update", "commitTransaction");

        commands.clear();
        confirmed(first.post("/orders", number, order(number, 1)));
        assertThat(commands).extracting(Wire.Command::name).containsExactly("findAndModify");
    }

    @Test
    void expiredRecordIsRemoved_andItsTokenNeverRunsAgain() {
        String receipt = confirmed(first.post("/orders", other, order(other, 1)));
        String token = token(second);
        Instant expiry = Instant.now().plusSeconds(6);
        confirmed(first.post("/orders/form", token, order(number, 1)));
        eventually().until(() -> Instant.now().isAfter(expiry));

        // The records become as old as they would be after the retention of seven days and the margin of one.
        Bson ofTokens = eq("operation", "submit-order");
        Document earlier =
                new Document("$subtract", List.of("$until", Duration.ofDays(8).toMillis()));
        MongoCollection<Document> records = mongo.collection(MongoStore.RECORDS);
        assertThat(records.updateMany(ofTokens, List.of(Updates.set("until", earlier)))
                        .getModifiedCount())
                .isPositive();
        eventually().until(() -> records.countDocuments(ofTokens) == 0);

        assertThat(first.post("/orders/form", token, order(number, 1)).statusCode())
                .isEqualTo(410);
        assertThat(stored(number)).isOne();
        assertThat(confirmed(first.post("/orders", other, order(other, 1)))).isEqualTo(receipt);
    }

    @Test
    void outageHidesACommit_nodeIsNotReady_andTheRetryIsReplayed() throws Exception {
        Pause pause = second.wire().pauseAt(Pause.Step.AFTER_COMMIT, number);
        CompletableFuture<HttpResponse<String>> unconfirmed = second.postAsync("/orders", number, order(number, 1));
        pause.awaitReached();

        second.wire().setCut(true);
        pause.drop();
        try {
            assertThat(second.post("/orders", other, order(other, 1)).statusCode())
                    .isEqualTo(503);
            eventually().until(() -> second.get("/q/health/ready").statusCode() == 503);
            assertThat(unconfirmed.join().statusCode()).isGreaterThanOrEqualTo(500);
        } finally {
            second.wire().setCut(false);
        }

        eventually().until(() -> second.get("/q/health/ready").statusCode() == 200);
        confirmed(second.post("/orders", number, order(number, 1)));
        assertThat(stored(number)).isOne();
        assertThat(stored(other)).isZero();
    }

    private static String newKey(String path) {
        return switch (path) {
            case "/orders" -> UUID.randomUUID().toString();
            case "/orders/form" -> token(first);
            default -> "";
        };
    }

    private static String token(Node node) {
        return Document.parse(node.post("/idempotent/token", "", "").body()).getString("token");
    }

    private static String confirmed(HttpResponse<String> response) {
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        return response.body();
    }

    private static long stored(String number) {
        return mongo.collection("orders").countDocuments(eq("number", number));
    }

    private static long reports() {
        return mongo.collection("reports").countDocuments();
    }
}
