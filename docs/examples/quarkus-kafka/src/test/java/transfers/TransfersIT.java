// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package transfers;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

class TransfersIT {
    private static final HttpClient CLIENT =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    private static DatabaseServer database;
    private static Broker broker;
    private static Topic transfers;
    private static Topic transfersFailed;
    private static Topic bulk;
    private static Topic bulkFailed;
    private static Topic orders;
    private static Service service;
    private static URI base;

    @BeforeAll
    static void start() throws Exception {
        Awaitility.setDefaultTimeout(Duration.ofMinutes(2));
        database = new DatabaseServer();
        broker = new Broker();
        transfers = new Topic(broker, "transfers");
        transfersFailed = new Topic(broker, "transfers-failed");
        bulk = new Topic(broker, "bulk");
        bulkFailed = new Topic(broker, "bulk-failed");
        orders = new Topic(broker, "orders");
        transfers.send(transfer("S-0", "5"));
        bulk.send(transfer("T-0", "5"));

        int port = Broker.freePort();
        base = URI.create("http://127.0.0.1:" + port + "/");
        service = new Service(broker, port);
        service.settings.put("quarkus.datasource.jdbc.url", database.url());
        // A backlog then takes several polls.
        service.settings.put("mp.messaging.incoming.bulk.max.poll.records", 10);
        // These two only shorten the wait after a crash.
        service.settings.put("kafka.group.instance.id", "only-node");
        service.settings.put("idempotent.lease", "5s");

        service.start();
        awaitConsumed();
        database.allowGates("INSERT", "ledger");
        database.allowGates("DELETE", "idempotency_outbox");
    }

    @AfterAll
    static void stop() throws Exception {
        service.kill();
        broker.close();
        database.close();
    }

    @ParameterizedTest
    @EnumSource
    void disruptedBacklogs_areBookedOnce_andOnlyBadRecordsAreDeadLetters(Disruption disruption) throws Exception {
        String single = disruption + "-single-";
        String batched = disruption + "-batched-";
        Gate bookings = new Gate(single + 7, batched + 7);
        transfers.send(backlog(single));
        bulk.send(backlog(batched));
        bookings.awaitReached();

        disruption.interrupt(bookings, service, database);

        awaitConsumed();
        assertThat(List.of(transfersFailed.newValues(), bulkFailed.newValues())).containsOnly(List.of("no JSON"));
        assertBacklogBookedOnce(single);
        assertBacklogBookedOnce(batched);
    }

    @Test
    void channelThatIsNotListed_stillGetsTheConnectorsMessageClass() throws Exception {
        transfersFailed.send("a dead letter");
        assertThat(transfersFailed.newValues()).hasSize(1);

        transfersFailed.awaitConsumedBy("alerts");
        assertThat(service.log())
                .contains("A dead letter waits in transfers-failed")
                .doesNotContain("consumer-shutdown.channels names");
    }

    @Test
    void transferFromBeforeTheStart_isBooked() {
        assertThat(List.of("S-0", "T-0")).map(TransfersIT::rows).containsExactly(1, 1);
    }

    @Test
    void badSingleRecords_areDeadLetters_andTheConsumerContinues() throws Exception {
        String[] bad = {transfer("S-1", "6"), "no JSON", "{\"amount\": 5}", null, transfer("S-3", "1E20")};
        transfers.send(transfer("S-1", "5"));
        transfers.send(bad);
        transfers.send(transfer("S-2", "5"));

        awaitConsumed();
        assertThat(transfersFailed.newValues()).containsExactly(bad);
        assertThat(List.of("S-1", "S-2", "S-3")).map(TransfersIT::rows).containsExactly(1, 1, 0);
    }

    @Test
    void badRecords_goToTheDeadLetterTopic_andTheOthersAreBookedOnce() throws Exception {
        String reused = transfer("T-1", "6");
        String keyless = "{\"amount\": 5}";
        String overflowing = transfer("T-3", "1E20");
        String[] poll = {
            transfer("T-1", "5"),
            transfer("T-1", "5"),
            reused,
            "no JSON",
            keyless,
            null,
            overflowing,
            transfer("T-2", "7")
        };

        bulk.send(poll);
        awaitConsumed();
        assertThat(service.log()).contains("{RAN=2, REPLAYED=1, FAILED=5}");
        var letters = bulkFailed.newRecords();
        assertThat(letters).map(ConsumerRecord::value).containsExactly(reused, "no JSON", keyless, null, overflowing);
        assertThat(letters.get(0).headers().lastHeader("dead-letter-reason").value())
                .asString(StandardCharsets.UTF_8)
                .contains("KeyReusedException");
        assertThat(List.of("T-1", "T-2", "T-3")).map(TransfersIT::rows).containsExactly(1, 1, 0);

        // The poll is redelivered, and then a failed transfer is corrected.
        bulk.send(poll);
        bulk.send(transfer("T-3", "9"));
        awaitConsumed();
        assertThat(bulkFailed.newRecords()).hasSameSizeAs(letters);
        assertThat(List.of("T-1", "T-2", "T-3")).map(TransfersIT::rows).containsExactly(1, 1, 1);
    }

    @Test
    void transferInProgressElsewhere_isRetried() throws Exception {
        bulk.send(transfer("T-4", "5"));
        awaitConsumed();
        // Now it looks as if another node were still booking it.
        database.execute("DELETE FROM ledger WHERE order_no = 'T-4'");
        database.execute(
                "UPDATE idempotency_reservation SET state = 'P', result = NULL, lease_until = expires_at WHERE key_text = 'T-4'");

        bulk.send("no JSON", transfer("T-4", "5"), transfer("T-5", "5"));
        service.awaitLog("{RAN=1, IN_PROGRESS=1, FAILED=1}");
        assertThat(List.of("T-4", "T-5")).map(TransfersIT::rows).containsExactly(0, 1);

        // That node fails.
        database.execute("DELETE FROM idempotency_reservation WHERE key_text = 'T-4'");
        awaitConsumed();
        assertThat(List.of("T-4", "T-5")).map(TransfersIT::rows).containsExactly(1, 1);
        assertThat(bulkFailed.newValues()).containsExactly("no JSON");
    }

    @Test
    void databaseOutage_sendsNoGoodRecordToTheDeadLetterTopic() throws Exception {
        int retries = service.retries();
        database.stop();
        try {
            bulk.send(transfer("T-7", "5"), "no JSON", transfer("T-8", "5"));
            await().until(() -> service.retries() > retries + 1);
        } finally {
            database.restart();
        }

        awaitConsumed();
        assertThat(List.of("T-7", "T-8")).map(TransfersIT::rows).containsExactly(1, 1);
        assertThat(bulkFailed.newValues()).containsExactly("no JSON");
    }

    @ParameterizedTest
    @CsvSource({"transfers, S-6", "bulk, T-6"})
    void postedTransfer_reachesTheLedger(String topic, String number) throws Exception {
        var get = HttpRequest.newBuilder(base.resolve("ledger/" + number)).build();

        assertThat(post(topic, transfer(number, "5"))).isEqualTo(204);
        await().until(() ->
                CLIENT.send(get, HttpResponse.BodyHandlers.ofString()).body().equals("1\n"));
    }

    @Test
    void outbox_publishesEachCommittedOrderOnce() throws Exception {
        for (String number : List.of("O-1", "O-1", "O-2")) {
            assertThat(post("orders", transfer(number, "5"))).isEqualTo(204);
        }
        // JPA writes the amount that is too large only after the message has been added.
        assertThat(post("orders", transfer("O-3", "1E20"))).isEqualTo(500);

        awaitEmptyOutbox();
        assertThat(orders.newValues()).containsExactlyInAnyOrder(placed("O-1"), placed("O-2"));
        assertThat(List.of("O-1", "O-2", "O-3")).map(TransfersIT::rows).containsExactly(1, 1, 0);
    }

    @Test
    void outbox_retriesARejectedMessage_andRepeatsItWithItsIdAfterACrash() throws Exception {
        Gate deletion = new Gate(OrderResource.OrderPlaced.class.getName());
        orders.limitSize(1);
        assertThat(post("orders", transfer("O-4", "5"))).isEqualTo(204);
        await().until(() -> database.count("idempotency_outbox WHERE consecutive_failures > 0") == 1);
        orders.limitSize(100_000);
        deletion.awaitReached();

        service.kill();
        deletion.fail();
        deletion.open();
        service.start();

        awaitEmptyOutbox();
        var messages = orders.newRecords();
        assertThat(messages).map(ConsumerRecord::value).containsExactly(placed("O-4"), placed("O-4"));
        assertThat(messages.get(0).key()).isNotNull().isEqualTo(messages.get(1).key());
        assertThat(rows("O-4")).isOne();
    }

    private static int post(String path, String json) throws Exception {
        var request = HttpRequest.newBuilder(base.resolve(path))
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(json));
        return CLIENT.send(request.build(), HttpResponse.BodyHandlers.discarding())
                .statusCode();
    }

    private static String placed(String number) {
        return "{\"placed\":\"" + number + "\"}";
    }

    private static void awaitEmptyOutbox() {
        await().until(() -> database.count("idempotency_outbox") == 0);
    }

    private static void awaitConsumed() {
        transfers.awaitConsumedBy("ledger");
        bulk.awaitConsumedBy("bulk-ledger");
    }

    /** Returns 50 transfers, each twice, and then a bad message. */
    private static String[] backlog(String prefix) {
        List<String> messages = new ArrayList<>();
        for (int i = 0; i < 100; i++) {
            messages.add(transfer(prefix + i / 2, "5"));
        }
        messages.add("no JSON");
        return messages.toArray(String[]::new);
    }

    private static void assertBacklogBookedOnce(String prefix) throws SQLException {
        for (int i = 0; i < 50; i++) {
            assertThat(rows(prefix + i)).as(prefix + i).isOne();
        }
    }

    private static String transfer(String number, String amount) {
        return "{\"number\": \"" + number + "\", \"amount\": " + amount + "}";
    }

    private static int rows(String number) throws SQLException {
        return database.count("ledger WHERE order_no = '" + number + "'");
    }
}
