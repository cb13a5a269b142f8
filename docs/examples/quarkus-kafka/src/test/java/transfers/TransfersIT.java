// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package transfers;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

class TransfersIT {
    private static final Path LOG = Path.of("target/tests-service.log");
    private static final TopicPartition TRANSFERS = new TopicPartition("transfers", 0);
    private static final TopicPartition FAILED = new TopicPartition("transfers-failed", 0);

    private static DatabaseServer database;
    private static Broker broker;
    private static KafkaConsumer<String, String> deadLetters;
    private static Process service;
    private static int port;

    @BeforeAll
    static void start() throws Exception {
        Awaitility.setDefaultTimeout(Duration.ofMinutes(2));
        database = new DatabaseServer();
        broker = new Broker();
        deadLetters = new KafkaConsumer<>(broker.client(), new StringDeserializer(), new StringDeserializer());
        deadLetters.assign(List.of(FAILED));
        deadLetters.seek(FAILED, 0);
        send(transfer("T-0", "5"));
        port = Broker.freePort();
        var command = Service.command(broker, port).redirectErrorStream(true).redirectOutput(LOG.toFile());
        command.environment().put("QUARKUS_DATASOURCE_JDBC_URL", database.url());
        service = command.start();
        await().until(() -> !service.isAlive() || Files.readString(LOG).contains("Listening on"));
        assertThat(LOG).content().contains("Listening on");
        awaitCommitted(1);
    }

    @AfterAll
    static void stop() throws Exception {
        service.destroyForcibly().waitFor();
        deadLetters.close();
        broker.close();
        database.close();
    }

    @Test
    void transferFromBeforeTheStart_isBooked() throws Exception {
        assertThat(rows("T-0")).isOne();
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

        awaitCommitted(send(poll));
        assertThat(LOG).content().contains("{RAN=2, REPLAYED=1, FAILED=5}");
        var letters = newDeadLetters();
        assertThat(letters).map(ConsumerRecord::value).containsExactly(reused, "no JSON", keyless, null, overflowing);
        assertThat(letters.get(0).headers().lastHeader("dead-letter-reason").value())
                .asString(UTF_8)
                .contains("KeyReusedException");
        assertThat(List.of("T-1", "T-2", "T-3")).map(TransfersIT::rows).containsExactly(1, 1, 0);

        // The poll is redelivered, and then a failed transfer is corrected.
        send(poll);
        awaitCommitted(send(transfer("T-3", "9")));
        assertThat(newDeadLetters()).hasSameSizeAs(letters);
        assertThat(List.of("T-1", "T-2", "T-3")).map(TransfersIT::rows).containsExactly(1, 1, 1);
    }

    @Test
    void transferInProgressElsewhere_isRetried() throws Exception {
        awaitCommitted(send(transfer("T-4", "5")));
        // Now it looks as if another node were still booking it.
        database.execute("DELETE FROM ledger WHERE order_no = 'T-4'");
        database.execute(
                "UPDATE idempotency_reservation SET state = 'P', result = NULL, lease_until = expires_at WHERE key_text = 'T-4'");

        long end = send("no JSON", transfer("T-4", "5"), transfer("T-5", "5"));
        await().until(() -> Files.readString(LOG).contains("IN_PROGRESS=1"));
        assertThat(List.of("T-4", "T-5")).map(TransfersIT::rows).containsExactly(0, 1);

        // That node fails.
        database.execute("DELETE FROM idempotency_reservation WHERE key_text = 'T-4'");
        awaitCommitted(end);
        assertThat(List.of("T-4", "T-5")).map(TransfersIT::rows).containsExactly(1, 1);
        assertThat(newDeadLetters()).map(ConsumerRecord::value).containsExactly("no JSON");
    }

    @Test
    void databaseOutage_sendsNoGoodRecordToTheDeadLetterTopic() throws Exception {
        long end;
        database.stop();
        try {
            end = send(transfer("T-7", "5"), "no JSON", transfer("T-8", "5"));
            await().until(() -> Files.readString(LOG).split("The database is unavailable", -1).length > 2);
        } finally {
            database.restart();
        }

        awaitCommitted(end);
        assertThat(List.of("T-7", "T-8")).map(TransfersIT::rows).containsExactly(1, 1);
        assertThat(newDeadLetters()).map(ConsumerRecord::value).containsExactly("no JSON");
    }

    @Test
    void postedTransfer_reachesTheLedger() throws Exception {
        URI base = URI.create("http://127.0.0.1:" + port + "/");
        var post = HttpRequest.newBuilder(base.resolve("transfers"))
                .POST(HttpRequest.BodyPublishers.ofString(transfer("T-6", "5")));
        var get = HttpRequest.newBuilder(base.resolve("ledger/T-6"));
        var client =
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
        var text = HttpResponse.BodyHandlers.ofString();

        assertThat(client.send(post.build(), text).statusCode()).isEqualTo(204);
        await().until(() -> client.send(get.build(), text).body().equals("1\n"));
    }

    private static String transfer(String number, String amount) {
        return "{\"number\": \"" + number + "\", \"amount\": " + amount + "}";
    }

    /** Sends the records as one batch, so that they arrive in one poll. Returns the offset after them. */
    private static long send(String... values) throws Exception {
        Map<String, Object> settings = Map.of("bootstrap.servers", broker.address, "linger.ms", 60_000);
        try (var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            var sent = Arrays.stream(values)
                    .map(value -> producer.send(new ProducerRecord<>(TRANSFERS.topic(), value)))
                    .toList();
            producer.flush();
            return sent.get(values.length - 1).get().offset() + 1;
        }
    }

    private static void awaitCommitted(long offset) {
        try (Admin admin = Admin.create(broker.client())) {
            await().until(() -> {
                var committed = admin.listConsumerGroupOffsets("ledger")
                        .partitionsToOffsetAndMetadata()
                        .get()
                        .get(TRANSFERS);
                return committed != null && committed.offset() == offset;
            });
        }
    }

    private static List<ConsumerRecord<String, String>> newDeadLetters() {
        List<ConsumerRecord<String, String>> letters = new ArrayList<>();
        long end = deadLetters.endOffsets(List.of(FAILED)).get(FAILED);
        while (deadLetters.position(FAILED) < end) {
            deadLetters.poll(Duration.ofMillis(100)).forEach(letters::add);
        }
        return letters;
    }

    private static int rows(String number) throws SQLException {
        return database.count("ledger WHERE order_no = '" + number + "'");
    }
}
