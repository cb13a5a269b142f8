// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.outbox;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import javax.sql.DataSource;

import jakarta.inject.Inject;

import io.idempotent.internal.cdi.IdempotencyRuntime;
import io.idempotent.junit.IdempotentTest;
import io.idempotent.outbox.PendingMessages.Message;
import io.idempotent.outbox.Shop.Placed;
import io.idempotent.outbox.Subscriber.Delivery;
import io.idempotent.testing.Eventually;
import io.idempotent.testing.LogBook;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** What the outbox does on every database. */
@IdempotentTest(settings = {"idempotent.lease=3s", "idempotent.sql.table-prefix=shop_"})
abstract class OutboxContract {
    static final Duration LIMIT = Duration.ofSeconds(30);
    private static final String TABLE = "shop_idempotency_outbox";

    @Inject
    Shop shop;

    @Inject
    Outbox outbox;

    @Inject
    Subscriber subscriber;

    @Inject
    PendingMessages pending;

    @Inject
    IdempotencyRuntime library;

    @Test
    void replayAddsNothing_andAnotherCallHasItsOwnMessage() {
        String first = shop.place("A");
        assertThat(shop.place("A")).isEqualTo(first);
        String second = shop.place("订单 🙂");

        pending.awaitDelivery(LIMIT);
        assertThat(subscriber.deliveries())
                .containsExactlyInAnyOrder(new Delivery(first, "A"), new Delivery(second, "订单 🙂"));
        assertThat(second).isNotEqualTo(first);
    }

    @Test
    void messageIsInvisibleBeforeTheCommit_andGoneAfterARollback() {
        assertThatThrownBy(() -> shop.inTransaction(() -> {
                    outbox.add(new Placed("rolled back"));
                    assertNothingIsVisible();
                    throw new UnsupportedOperationException();
                }))
                .isInstanceOf(UnsupportedOperationException.class);
        shop.place("committed");

        pending.awaitDelivery(LIMIT);
        assertThat(subscriber.orders()).containsExactly("committed");
    }

    @Test
    void concurrentCalls_haveEachMessageDeliveredOnce() {
        List<String> orders = IntStream.range(0, 200).mapToObj(String::valueOf).toList();
        try (var callers = Executors.newFixedThreadPool(4)) {
            orders.forEach(order -> callers.execute(() -> shop.place(order)));
        }

        pending.awaitDelivery(LIMIT);
        assertThat(subscriber.orders()).containsExactlyInAnyOrderElementsOf(orders);
    }

    /** A poll finds one of these messages each second, so polls alone would take twice the limit. */
    @Test
    void deliveryBeginsAtTheCommit() {
        Semaphore delivered = new Semaphore(0);
        subscriber.react((_, _) -> delivered.release());
        Runnable placeOneByOne = () -> IntStream.range(0, 60).forEach(order -> {
            shop.place(String.valueOf(order));
            delivered.acquireUninterruptibly();
        });

        assertThat(CompletableFuture.runAsync(placeOneByOne)).succeedsWithin(LIMIT);
    }

    @Test
    void failedMessage_blocksNoOther_andIsRetriedWithItsId() {
        subscriber.react(OutboxContract::rejectBad);
        try (LogBook log = LogBook.ofAllLoggers()) {
            String id = shop.place("bad");
            awaitFailures(2);
            shop.place("good");
            Eventually.holds(LIMIT, () -> pending.oldest(9).size() == 1);

            assertThat(pending.oldest(9)).singleElement().satisfies(message -> {
                assertThat(message.id()).isEqualTo(id);
                assertThat(message.name()).isEqualTo(Placed.class.getName());
                assertThat(message.dueAt()).isAfter(message.addedAt().plusSeconds(2));
            });
            assertThat(subscriber.deliveries()).filteredOn("order", "bad").containsOnly(new Delivery(id, "bad"));
            assertThat(subscriber.orders()).containsOnlyOnce("good");
            assertThat(log.records())
                    .filteredOn(entry -> entry.getMessage().startsWith("Delivery 2 of a message of"))
                    .singleElement()
                    .satisfies(entry -> assertThat(entry.getThrown()).hasMessage("The receiver is down"));
            assertThatThrownBy(() -> pending.awaitDelivery(Duration.ZERO)).hasMessageContaining("is still pending");
        }
    }

    @Test
    void operator_retriesOrDiscardsAMessage() {
        String retried = addDelayed("retried");
        String discarded = addDelayed("discarded");

        assertThat(pending.oldest(1)).map(Message::id).containsExactly(retried);
        assertThat(pending.retryNow(retried)).isTrue();
        assertThat(pending.discard(discarded)).isTrue();
        pending.awaitDelivery(LIMIT);

        assertThat(subscriber.orders()).containsExactly("retried");
        assertThat(pending.retryNow(retried)).isFalse();
        assertThat(pending.discard("' OR '1' = '1")).isFalse();
    }

    @Test
    void slowDelivery_outlivesTheLease_andCannotBeChanged() {
        CountDownLatch release = holdDeliveries();
        String id = shop.place("slow");
        Eventually.holds(LIMIT, () -> !subscriber.orders().isEmpty());

        assertThat(pending.retryNow(id)).isFalse();
        assertThat(pending.discard(id)).isFalse();
        Eventually.pause(Duration.ofMillis(4500));
        release.countDown();

        pending.awaitDelivery(LIMIT);
        assertThat(subscriber.orders()).containsExactly("slow");
    }

    @Test
    void messageOfACrashedNode_isDeliveredAgain() {
        String id = addDelayed("picked");
        update("SET picked = TRUE, picked_by = 'dead', last_heartbeat = added_at");

        pending.awaitDelivery(LIMIT);
        assertThat(subscriber.deliveries()).containsExactly(new Delivery(id, "picked"));
    }

    /** Every later release must deliver these rows: a new one, a failed one, and one that a dead node has picked. */
    @Test
    void rowsOf300_areDelivered() {
        String insert =
                "INSERT INTO " + TABLE + " (task_instance, task_name, task_data, added_at, execution_time, picked,"
                        + " picked_by, last_heartbeat, last_failure, consecutive_failures, version)"
                        + " VALUES (?, 'io.idempotent.outbox.Shop$Placed', ?, @, @, %s)";
        Map<String, String> states = Map.of(
                "new", "FALSE, NULL, NULL, NULL, NULL, 1",
                "failed", "FALSE, NULL, NULL, @, 2, 5",
                "picked", "TRUE, 'dead', @, NULL, NULL, 2");
        states.forEach((id, state) -> execute(
                insert.formatted(state).replace("@", "'2026-01-01 00:00:00'"),
                id,
                ("\1{\"order\":\"" + id + "\"}").getBytes(StandardCharsets.UTF_8)));

        pending.awaitDelivery(LIMIT);
        assertThat(subscriber.deliveries())
                .containsExactlyInAnyOrderElementsOf(
                        states.keySet().stream().map(id -> new Delivery(id, id)).toList());
    }

    @Test
    void unreadableMessage_isKeptAndLoggedWithoutItsContent() {
        try (LogBook log = LogBook.ofAllLoggers()) {
            String id = addDelayed("damaged");
            update("SET task_data = ?", (Object) "\1{\"order\": secret".getBytes(StandardCharsets.UTF_8));
            pending.retryNow(id);
            awaitFailures(1);
            shop.place("good");
            Eventually.holds(LIMIT, () -> pending.oldest(9).size() == 1);

            assertThat(subscriber.orders()).containsExactly("good");
            assertThat(log.records())
                    .filteredOn(entry -> entry.getMessage().startsWith("Delivery 1"))
                    .singleElement()
                    .satisfies(entry -> assertThat(entry.getThrown())
                            .hasMessageContaining("cannot be read as")
                            .hasMessageNotContaining("secret")
                            .hasNoCause());
        }
    }

    @Test
    void messageWithoutAHandler_isKeptAndCounted_untilItHasOneAgain() {
        try (LogBook log = LogBook.ofAllLoggers()) {
            String id = addDelayed("renamed");
            update("SET task_name = 'shop.Earlier'");
            pending.retryNow(id);
            shop.place("good");
            Eventually.holds(LIMIT, () -> pending.oldest(9).size() == 1);
            Eventually.holds(LIMIT, () -> metric(0, "shop.Earlier") == 1 && metric(0, Placed.class.getName()) == 0);

            assertThat(metric(1, "shop.Earlier")).isBetween(0.001, 600.0);
            Eventually.holds(LIMIT, () -> log.warnings().toString().contains("@MessageName(\"shop.Earlier\")"));
            assertThat(subscriber.orders()).containsExactly("good");

            Eventually.holds(LIMIT, () -> rename("shop.Earlier", Placed.class.getName()));
            pending.awaitDelivery(LIMIT);
            assertThat(subscriber.orders()).containsExactly("good", "renamed");
        }
    }

    @Test
    void shutdown_waitsForARunningDelivery_andKeepsLaterMessages() {
        CountDownLatch release = holdDeliveries();
        shop.place("running");
        Eventually.holds(LIMIT, () -> !subscriber.orders().isEmpty());

        Thread shutdown = Thread.ofPlatform().start(library::awaitRunningCalls);
        assertThat(Eventually.becomesTrue(Duration.ofSeconds(1), () -> !shutdown.isAlive()))
                .isFalse();
        release.countDown();
        Eventually.holds(LIMIT, () -> !shutdown.isAlive());
        String later = shop.place("later");

        assertThat(pending.oldest(9)).map(Message::id).containsExactly(later);
        assertThat(subscriber.orders()).containsExactly("running");
    }

    void assertNothingIsVisible() {
        assertThat(pending.oldest(1)).isEmpty();
    }

    private static void rejectBad(String id, Placed message) throws IOException {
        if (message.order().equals("bad")) {
            throw new IOException("The receiver is down");
        }
    }

    private CountDownLatch holdDeliveries() {
        CountDownLatch release = new CountDownLatch(1);
        subscriber.react(
                (_, _) -> assertThat(release.await(1, TimeUnit.MINUTES)).isTrue());
        return release;
    }

    private void awaitFailures(int failures) {
        Eventually.holds(LIMIT, () -> pending.oldest(1).getFirst().failures() >= failures);
    }

    private double metric(int instrument, String name) {
        var instruments = library.deployedLibrary().addOns().getFirst().instruments();
        var series = instruments.get(instrument).series().get();
        return series.getOrDefault(Map.of("idempotent.message", name), -1).doubleValue();
    }

    /** Adds a message whose next delivery is far in the future. */
    private String addDelayed(String order) {
        String[] id = new String[1];
        shop.inTransaction(() -> {
            id[0] = outbox.add(new Placed(order));
            update("SET execution_time = '2200-01-01 00:00:00' WHERE task_instance = ?", id[0]);
        });
        return id[0];
    }

    private boolean rename(String from, String to) {
        return update("SET task_name = ? WHERE task_name = ? AND picked = FALSE", to, from) == 1;
    }

    private int update(String change, Object... values) {
        return execute("UPDATE " + TABLE + " " + change, values);
    }

    private int execute(String sql, Object... values) {
        DataSource source = library.deployedStores().databases().getFirst().source();
        try (Connection connection = source.getConnection();
                PreparedStatement update = connection.prepareStatement(sql)) {
            for (int index = 0; index < values.length; index++) {
                update.setObject(index + 1, values[index]);
            }
            return update.executeUpdate();
        } catch (SQLException failure) {
            throw new IllegalStateException(failure);
        }
    }
}
