// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package transfers;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

import com.rabbitmq.client.AMQP.BasicProperties;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/** Each test has a queue and a service of its own. */
class RabbitMqIT {
    private static final String CHANNEL = "mp.messaging.incoming.transfers.";

    private static DatabaseServer database;
    private static Broker broker;

    private final Queue queue = new Queue(broker, "transfers-" + UUID.randomUUID());
    private Service service;
    private int port;

    @BeforeAll
    static void startServers() throws Exception {
        Awaitility.setDefaultTimeout(Duration.ofMinutes(2));
        database = new DatabaseServer();
        broker = new Broker();
    }

    @BeforeEach
    void configureService() throws Exception {
        port = Broker.freePort();
        service = new Service(broker, port);
        service.settings.put("quarkus.datasource.jdbc.url", database.url());
        service.settings.put(CHANNEL + "queue.name", queue.name());
        // This only shortens the wait after a crash.
        service.settings.put("idempotent.lease", "5s");
    }

    @AfterEach
    void stopService() {
        service.kill();
    }

    @AfterAll
    static void stopServers() throws Exception {
        database.close();
        if (broker != null) {
            broker.close();
        }
    }

    @ParameterizedTest
    @CsvSource({"SIGTERM, 1", "SIGTERM_THAT_FAILS_THE_BOOKING, 2", "KILL, 1", "OUTAGE, 2", "SIGTERM_DURING_AN_OUTAGE, 1"
    })
    void disruptedBacklog_isBookedOnce_andOnlyTheBadMessageIsADeadLetter(Disruption disruption, int consumers)
            throws Exception {
        startService(consumers);
        String prefix = disruption + "-";
        Gate booking = new Gate(prefix + 7);
        queue.send(backlog(prefix));
        booking.awaitReached();

        disruption.interrupt(booking, service, database);

        queue.awaitEmpty();
        assertThat(queue.takeDeadLetters()).containsExactly("no JSON");
        assertBacklogBookedOnce(prefix);
    }

    @Test
    void everyContentType_isBooked_andBadMessagesAreDeadLetters() throws Exception {
        startService(1);
        var json = new BasicProperties.Builder().contentType("application/json");
        String[] bad = {transfer("T-1", "6"), "no JSON", "{\"amount\": 5}", "", transfer("T-5", "1E20")};

        queue.send(transfer("T-1", "5"));
        queue.send(bad);
        queue.send(new BasicProperties(), transfer("T-2", "5"));
        queue.send(json.build(), transfer("T-3", "5"));
        queue.send(json.contentEncoding("UTF-8").build(), transfer("T-4", "5"));

        queue.awaitEmpty();
        assertThat(queue.takeDeadLetters()).containsExactly(bad);
        assertThat(List.of("T-1", "T-2", "T-3", "T-4", "T-5"))
                .map(RabbitMqIT::rows)
                .containsExactly(1, 1, 1, 1, 0);
    }

    /** Each connection numbers its deliveries from 1, so a late rejection must not reach the new connection. */
    @Test
    void brokerRestart_losesNoMessage_andRejectsNoGoodOne() throws Exception {
        startService(1);
        Gate booking = new Gate("C-3");
        queue.send(transfer("C-1", "5"), transfer("C-2", "5"), transfer("C-3", "5"));
        queue.send(transfer("C-4", "5"), transfer("C-5", "5"), "early and bad");
        queue.send(backlog("C-"));
        booking.awaitReached();

        broker.control("stop_app");
        broker.control("start_app");
        queue.awaitConsumers(1);
        booking.open();

        queue.awaitEmpty();
        assertThat(queue.takeDeadLetters()).containsExactly("early and bad", "no JSON");
        assertBacklogBookedOnce("C-");
    }

    @Test
    void existingQueue_keepsItsMessages_andGetsItsDeadLetterExchangeFromAPolicy() throws Exception {
        queue.declare();
        queue.send(backlog("E-"));
        service.start();
        service.awaitLog("inequivalent arg 'x-dead-letter-exchange'");
        assertThat(livenessStatus()).isEqualTo(503);
        service.kill();

        String policy = "{\"dead-letter-exchange\": \"DLX\", \"dead-letter-routing-key\": \"" + queue.name() + "\"}";
        broker.control("set_policy", "--apply-to", "queues", "transfers", "^" + queue.name() + "$", policy);
        service.settings.put(CHANNEL + "queue.declare", false);
        service.start();

        queue.awaitEmpty();
        assertThat(queue.takeDeadLetters()).containsExactly("no JSON");
        assertBacklogBookedOnce("E-");
        assertThat(livenessStatus()).isEqualTo(200);
    }

    /** The client does not recover from this, so the platform must see that the service needs a restart. */
    @Test
    void consumerTimeout_keepsTheMessages_andFailsTheLivenessCheck() throws Exception {
        // A consumer keeps the timeout that the broker had when it connected.
        setConsumerTimeout(Duration.ofSeconds(1));
        startService(1);
        setConsumerTimeout(Duration.ofMinutes(30));
        Gate booking = new Gate("L-0");
        queue.send(backlog("L-"));
        booking.awaitReached();
        queue.awaitConsumers(0);

        booking.open();
        await().until(() -> rows("L-4") == 1 && livenessStatus() == 503);
        service.kill();
        service.start();

        queue.awaitEmpty();
        assertThat(queue.takeDeadLetters()).containsExactly("no JSON");
        assertBacklogBookedOnce("L-");
    }

    private static void setConsumerTimeout(Duration timeout) throws Exception {
        String settings = "[{consumer_timeout, %d}, {channel_tick_interval, 1000}]".formatted(timeout.toMillis());
        broker.control("eval", "application:set_env([{rabbit, " + settings + "}]).");
    }

    private void startService(int consumers) throws Exception {
        service.settings.put(CHANNEL + "concurrency", consumers);
        service.start();
        queue.awaitConsumers(consumers);
        database.allowGates("INSERT", "ledger");
    }

    private int livenessStatus() throws Exception {
        var request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/q/health/live"))
                .build();
        return HttpClient.newHttpClient()
                .send(request, HttpResponse.BodyHandlers.discarding())
                .statusCode();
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
