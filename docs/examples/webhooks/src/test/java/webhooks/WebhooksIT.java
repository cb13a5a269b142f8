// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package webhooks;

import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import webhooks.Senders.Sender;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

class WebhooksIT {
    private static final String REPLAYED = "Idempotent-Replayed";

    private static DatabaseServer database;
    private static KeyPair alipayKeys;
    private static Subscriber subscriber;
    private static Server server;

    @BeforeAll
    static void start() throws Exception {
        Awaitility.setDefaultTimeout(Duration.ofMinutes(1));
        database = new DatabaseServer();
        subscriber = new Subscriber();
        alipayKeys = KeyPairGenerator.getInstance("RSA").generateKeyPair();
        String publicKey =
                Base64.getEncoder().encodeToString(alipayKeys.getPublic().getEncoded());
        Map<String, String> settings = new HashMap<>();
        settings.put("database.url", database.url());
        settings.put("alipay.public-key", publicKey);
        settings.put("orders.subscriber", subscriber.url());
        // Only to notice a crash sooner.

        settings.put("idempotent.lease", "PT10S");
        server = new Server(settings);
        server.start();
    }

    @AfterAll
    static void stop() throws Exception {
        server.kill();
        subscriber.close();
        database.close();
    }

    static Stream<Named<Sender>> senders() throws Exception {
        return new Senders(server, alipayKeys).all().stream().map(sender -> Named.of(sender.order(), sender));
    }

    @ParameterizedTest
    @MethodSource("senders")
    void eventsOfOnePayment_bookItOnce(Sender sender) throws Exception {
        assertForgeriesAreRejected(sender);
        sender.earlier().forEach(event -> acknowledged(sender, event));
        assertThat(booked(sender.order())).isZero();

        try (var outage = reject(sender.table(), "TRUE")) {
            assertThat(status(sender.delivery())).isEqualTo(500);
        }
        assertThat(booked(sender.order())).isZero();

        var first = acknowledged(sender, sender.delivery());
        assertThat(booked(sender.order())).isOne();
        var second = acknowledged(sender, sender.redelivery());
        assertThat(second.headers().firstValue(REPLAYED).isPresent()).isEqualTo(sender.replays());
        assertThat(second.headers().allValues("Content-Type"))
                .isEqualTo(first.headers().allValues("Content-Type"));

        // GitHub redelivers for three days. The other senders can mention a payment again after years.
        letPass(Duration.ofDays(sender.table().equals("ledger") ? 1000 : 3));
        sender.later().forEach(event -> acknowledged(sender, event));
        assertForgeriesAreRejected(sender);
        assertThat(booked(sender.order())).isOne();
        assertThat(database.count("ledger WHERE order_no = '" + sender.order() + "' AND amount = " + sender.amount()))
                .isOne();
    }

    @Test
    void largestDeliveryOfGitHub_isAccepted() throws Exception {
        assertThat(status(new Senders(server, alipayKeys).paddedPing(25_000_000)))
                .isEqualTo(202);
        await().until(() -> database.count("idempotency_outbox") == 0);
    }

    @Test
    void callback_isNotAcknowledgedWithAnUnknownStatus_andIsBookedWithoutAny() throws Exception {
        Senders senders = new Senders(server, alipayKeys);
        String body = "{\"id\": \"P-8\", \"orderNo\": \"SO-8\", \"amount\": 5%s}";

        assertThat(status(senders.callback(body.formatted(", \"status\": \"settled\""))))
                .isEqualTo(500);
        assertThat(booked("SO-8")).isZero();
        assertThat(status(senders.callback(body.formatted("")))).isEqualTo(200);
        assertThat(booked("SO-8")).isOne();
    }

    @Test
    void twoInvoicesWithOneAmount_areBothBooked() throws Exception {
        Senders senders = new Senders(server, alipayKeys);
        String body = "{\"type\": \"invoice.paid\", \"data\": {\"number\": \"%s\", \"amount\": 5}}";
        long now = Instant.now().getEpochSecond();
        for (String invoice : List.of("I-1", "I-2")) {
            assertThat(status(senders.standard("msg_" + invoice, body.formatted(invoice), now)))
                    .isEqualTo(204);
            assertThat(booked(invoice)).isOne();
        }
    }

    @Test
    void nodeKilledAfterThe202_doesTheWorkOnce() throws Exception {
        crashPoint("S-before-commit", "AFTER INSERT ON ledger");
        crashPoint("S-after-commit", "BEFORE DELETE ON idempotency_outbox");
        crashPoint("S-not-started", "BEFORE UPDATE ON idempotency_outbox");
        List<String> events = List.of("S-before-commit", "S-after-commit", "S-not-started");
        try {
            assertThat(status(sponsorship("S-before-commit"))).isEqualTo(202);
            assertThat(status(sponsorship("S-after-commit"))).isEqualTo(202);
            await().until(() -> CrashPoint.isReached("S-before-commit") && CrashPoint.isReached("S-after-commit"));
            assertThat(status(sponsorship("S-not-started"))).isEqualTo(202);
            await().until(() -> CrashPoint.isReached("S-not-started"));
            server.kill();
        } finally {
            CrashPoint.failHeldStatements();
        }
        assertThat(events).map(WebhooksIT::rows).containsExactly(0, 1, 0);
        assertThat(database.count("idempotency_outbox")).isEqualTo(3);

        server.start();
        assertThat(events).map(WebhooksIT::booked).containsExactly(1, 1, 1);

        for (String event : events) {
            assertThat(server.send(sponsorship(event)).headers().firstValue(REPLAYED))
                    .hasValue("true");
            assertThat(booked(event)).isOne();
        }
    }

    @Test
    void nodeKilledBeforeOrAfterTheCommit_leavesOneOrderAndItsMessage() throws Exception {
        crashPoint("O-sent", "BEFORE DELETE ON idempotency_outbox");
        crashPoint("O-committed", "BEFORE UPDATE ON idempotency_outbox");
        crashPoint("O-uncommitted", "AFTER INSERT ON idempotency_outbox");
        List<String> orders = List.of("O-sent", "O-committed", "O-uncommitted");
        try {
            for (String order : List.of("O-sent", "O-committed")) {
                assertThat(status(order(order))).isEqualTo(204);
                await().until(() -> CrashPoint.isReached(order));
            }
            var unanswered = CompletableFuture.supplyAsync(() -> status(order("O-uncommitted")));
            await().until(() -> CrashPoint.isReached("O-uncommitted"));
            server.kill();
            await().until(unanswered::isCompletedExceptionally);
        } finally {
            CrashPoint.failHeldStatements();
        }
        assertThat(orders).map(WebhooksIT::rows).containsExactly(1, 1, 0);
        assertThat(database.count("idempotency_outbox")).isEqualTo(2);
        assertThat(subscriber.messages()).map(Subscriber.Message::json).containsExactly(message("O-sent"));

        server.start();
        for (String order : orders) {
            // A retry gets 409 until the dead node's lease has expired.
            assertThat(await().until(() -> status(order(order)), status -> status != 409))
                    .isEqualTo(204);
        }

        assertThat(orders).map(WebhooksIT::booked).containsExactly(1, 1, 1);
        assertThat(subscriber.messages())
                .map(Subscriber.Message::json)
                .containsExactlyInAnyOrder(
                        message("O-sent"), message("O-sent"), message("O-committed"), message("O-uncommitted"));
        assertThat(subscriber.messages().stream().distinct()).hasSameSizeAs(orders);

        // A header would trim the first number to an earlier one, and cannot hold the second.
        for (String order : List.of("O-sent ", "O-订单")) {
            assertThat(status(order(order))).isEqualTo(204);
            await().untilAsserted(() -> assertThat(subscriber.messages())
                    .map(Subscriber.Message::json)
                    .contains(message(order)));
            assertThat(subscriber.messages().stream().distinct())
                    .map(Subscriber.Message::id)
                    .doesNotHaveDuplicates();
        }
        await().until(() -> database.count("idempotency_outbox") == 0);
    }

    @Test
    void twoHooksWithOneDeliveryId_bothGetTheirEvent() throws Exception {
        for (String hook : List.of("7", "8")) {
            var event = sponsorship("S-hook-" + hook)
                    .setHeader("X-GitHub-Hook-ID", hook)
                    .setHeader("X-GitHub-Delivery", "shared");
            assertThat(status(event)).isEqualTo(202);
            assertThat(booked("S-hook-" + hook)).isOne();
        }
    }

    @Test
    void twoEventsWithEqualBodies_areBothBooked() throws Exception {
        for (String delivery : List.of("d-first", "d-second")) {
            assertThat(status(sponsorship("S-equal").setHeader("X-GitHub-Delivery", delivery)))
                    .isEqualTo(202);
        }
        assertThat(booked("S-equal")).isEqualTo(2);
    }

    @Test
    void failedWork_isRetriedWithoutARedelivery() throws Exception {
        try (var outage = reject("ledger", "TRUE")) {
            assertThat(status(sponsorship("S-retried"))).isEqualTo(202);
            await().until(() -> database.count("idempotency_outbox WHERE consecutive_failures > 0") == 1);
        }
        assertThat(booked("S-retried")).isOne();
    }

    @Test
    void task_rollsBackWithTheKey() throws Exception {
        try (var outage = reject("idempotency_reservation", "result IS NOT NULL")) {
            assertThat(status(sponsorship("S-rolled-back"))).isEqualTo(503);
        }
        assertThat(booked("S-rolled-back")).isZero();
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void script_deliversAnEvent() throws Exception {
        var script = new ProcessBuilder(
                "sh", "deliver.sh", server.request("github").build().uri().toString());

        assertThat(script.start().getInputStream()).asString(UTF_8).startsWith("HTTP/1.1 202");
        assertThat(script.start().getInputStream()).asString(UTF_8).contains(REPLAYED + ": true");
        assertThat(booked("S-1")).isOne();
        assertThat(server.send(server.request("ledger/S-1")).body()).isEqualTo("1\n");
    }

    private static void letPass(Duration time) throws SQLException {
        database.execute("UPDATE idempotency_reservation SET expires_at = expires_at - " + time.toMillis()
                + " WHERE operation <> 'idempotent:secret'");
    }

    private static void crashPoint(String id, String when) throws SQLException {
        database.execute("CREATE TRIGGER \"" + id + "\" " + when + " FOR EACH ROW CALL 'webhooks.CrashPoint'");
    }

    private static HttpRequest.Builder order(String number) {
        return server.post("orders", "application/json", "{\"number\": \"" + number + "\", \"amount\": 5}");
    }

    private static String message(String order) {
        return "{\"placed\":\"" + order + "\"}";
    }

    /** Makes writes of some rows fail, until it is closed. */
    private static AutoCloseable reject(String table, String rows) throws SQLException {
        database.execute("ALTER TABLE " + table + " ADD CONSTRAINT outage CHECK NOT (" + rows + ") NOCHECK");
        return () -> database.execute("ALTER TABLE " + table + " DROP CONSTRAINT outage");
    }

    private static void assertForgeriesAreRejected(Sender sender) {
        assertThat(sender.forgeries()).map(WebhooksIT::status).containsOnly(403);
    }

    private static HttpResponse<String> acknowledged(Sender sender, HttpRequest.Builder event) {
        // The previous response can arrive a moment before its key is released.
        var response =
                await().pollDelay(Duration.ZERO).until(() -> server.send(event), sent -> sent.statusCode() != 409);
        assertThat(response.statusCode() + " " + response.body()).isEqualTo(sender.acknowledgement());
        return response;
    }

    private static HttpRequest.Builder sponsorship(String id) throws Exception {
        return new Senders(server, alipayKeys).sponsorship(id);
    }

    private static int status(HttpRequest.Builder request) {
        return server.send(request).statusCode();
    }

    /** The rows of an order, once all accepted work is done. */
    private static int booked(String order) throws SQLException {
        await().pollDelay(Duration.ZERO).until(() -> database.count("idempotency_outbox") == 0);
        return rows(order);
    }

    private static int rows(String order) throws SQLException {
        return database.count("ledger WHERE order_no = '" + order + "'");
    }
}
