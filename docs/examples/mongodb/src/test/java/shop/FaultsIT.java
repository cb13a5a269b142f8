// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package shop;

import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;

import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import org.bson.Document;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import testing.Clients;
import testing.Cluster;
import testing.Node;
import testing.Pause;
import testing.Pause.Step;

import static com.mongodb.client.model.Filters.eq;
import static org.assertj.core.api.Assertions.assertThat;
import static testing.Processes.eventually;

/**
 * Two nodes work under load on a replica set of three. Each test pauses one order on the first node, and causes a fault.
 * Afterwards the client retries that order, and all orders are counted. That order must exist exactly once.
 *
 * <pre>
 * fault                                        the first request gets   orders before the retry
 * kill -9 of the node before the commit        no response              0
 * kill -9 of the node after the commit         no response              1
 * the database rejects the commit              5xx                      0
 * the JTA transaction times out                5xx                      0
 * the method outlasts its first lease          200                      1
 * the database fails over before the commit    5xx                      0
 * the database fails over after the commit     200 or 5xx               1
 * </pre>
 */
class FaultsIT {
    private static final String[] SETTINGS = {
        "idempotent.lease=5s",
        "idempotent.http.wait-limit=0s",
        "quarkus.transaction-manager.default-transaction-timeout=15s"
    };

    @AutoClose
    static Cluster mongo;

    @AutoClose
    static Node first;

    @AutoClose
    static Node second;

    @AutoClose
    final Clients clients = new Clients(first, second);

    final String number = clients.newNumber();
    CompletableFuture<Integer> firstStatus;

    @BeforeAll
    static void start(@TempDir Path folder) throws IOException {
        mongo = Cluster.replicaSet(folder, 3);
        first = new Node(mongo, SETTINGS);
        second = new Node(mongo, SETTINGS);
    }

    @AfterEach
    void retryAndCount() throws Exception {
        clients.placeUntilConfirmed("/orders", number);
        clients.assertNoOrderDoubledOrLost(mongo);
        limitTransactionsTo(60);
    }

    @ParameterizedTest
    @EnumSource(names = {"BEFORE_COMMIT", "AFTER_COMMIT"})
    void nodeIsKilled(Step step) throws Exception {
        // The transactions of a dead node lock their keys until MongoDB ends them.
        limitTransactionsTo(8);
        Pause pause = orderUntil(step);

        first.kill();
        pause.drop();

        assertThat(firstStatus.join()).isZero();
        assertThat(storedOrders()).isEqualTo(step == Step.AFTER_COMMIT ? 1 : 0);
        first.start();
    }

    @Test
    void commitIsRefused() throws Exception {
        Pause pause = orderUntil(Step.BEFORE_COMMIT);

        mongo.admin(new Document("killSessions", List.of(pause.session())));
        pause.resume();

        assertThat(firstStatus.join()).isGreaterThanOrEqualTo(500);
        assertThat(storedOrders()).isZero();
    }

    @Test
    void transactionTimesOut() throws Exception {
        Pause pause = orderUntil(Step.AFTER_INSERT);
        int earlierLog = first.log().length();

        // Narayana logs this number when a rollback after a timeout has to wait, here for the paused command.
        eventually().until(() -> first.log().substring(earlierLog).contains("ARJUNA012378"));
        pause.resume();

        assertThat(firstStatus.join()).isGreaterThanOrEqualTo(500);
        assertThat(storedOrders()).isZero();
    }

    @Test
    void callOutlastsItsFirstLease() throws Exception {
        Pause pause = orderUntil(Step.AFTER_INSERT);
        Instant endOfFirstLease = Instant.now().plusSeconds(5);

        eventually().until(() -> Instant.now().isAfter(endOfFirstLease));
        int duplicateStatus = clients.send(second, "/orders", number).join();
        pause.resume();

        assertThat(duplicateStatus).isEqualTo(409);
        assertThat(firstStatus.join()).isEqualTo(200);
    }

    @Test
    void primaryStepsDownBeforeTheCommit() throws Exception {
        Pause pause = orderUntil(Step.BEFORE_COMMIT);

        electAnotherPrimary();
        pause.resume();

        assertThat(firstStatus.join()).isGreaterThanOrEqualTo(500);
        assertThat(storedOrders()).isZero();
    }

    @ParameterizedTest
    @EnumSource(names = {"AFTER_INSERT", "BEFORE_COMMIT"})
    void primaryStepsDownDuringABatch_itsOnlyOrderDoesNotFail(Step step) throws Exception {
        String ofBatch = "batch-" + number;
        Pause pause = first.wire().pauseAt(step, ofBatch);
        CompletableFuture<HttpResponse<String>> batch =
                first.postAsync("/orders/batch", "", "[" + Clients.order(ofBatch, 1) + "]");
        pause.awaitReached();

        electAnotherPrimary();
        pause.resume();

        assertThat(batch.join().body()).isEqualTo("[\"RAN\"]");
        assertThat(mongo.collection("orders").countDocuments(eq("number", ofBatch)))
                .isOne();
    }

    @Test
    void primaryIsKilledAfterTheCommit() throws Exception {
        String former = mongo.primary();
        Pause pause = orderUntil(Step.AFTER_COMMIT);

        mongo.kill(former);
        pause.drop();
        eventually().until(() -> !mongo.primary().equals(former));
        mongo.launch(former);

        assertThat(firstStatus.join()).isIn(200, 500, 503);
        assertThat(storedOrders()).isOne();
    }

    private static void electAnotherPrimary() {
        String former = mongo.primary();
        mongo.admin(new Document("replSetStepDown", 30).append("secondaryCatchUpPeriodSecs", 30));
        eventually().until(() -> !mongo.primary().equals(former));
        // The former primary may stand for election again, or the next tests would run out of candidates.
        try (MongoClient member = MongoClients.create("mongodb://" + former + "/?directConnection=true")) {
            member.getDatabase("admin").runCommand(new Document("replSetFreeze", 0));
        }
    }

    private Pause orderUntil(Step step) throws InterruptedException {
        Pause pause = first.wire().pauseAt(step, number);
        firstStatus = clients.send(first, "/orders", number);
        pause.awaitReached();
        return pause;
    }

    private long storedOrders() {
        return mongo.collection("orders").countDocuments(eq("number", number));
    }

    private static void limitTransactionsTo(int seconds) {
        mongo.admin(new Document("setParameter", 1).append("transactionLifetimeLimitSeconds", seconds));
    }
}
