// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.outbox;

import java.math.BigDecimal;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.Dependent;
import jakarta.enterprise.context.RequestScoped;
import jakarta.enterprise.inject.Alternative;
import jakarta.inject.Inject;
import jakarta.transaction.TransactionSynchronizationRegistry;
import jakarta.transaction.Transactional;

import io.idempotent.Idempotent;
import io.idempotent.junit.IdempotentTest;
import io.idempotent.outbox.Shop.Placed;
import io.idempotent.testing.Eventually;
import io.idempotent.testkit.Retries;
import org.junit.jupiter.api.Test;

import static io.idempotent.outbox.OutboxContract.LIMIT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

/** Which messages the outbox accepts, and which beans get them. */
@IdempotentTest
class MessagesTest {
    public sealed interface Payment {}

    public record Paid(BigDecimal amount, Instant at, Map<String, Object> details) implements Payment {}

    public record Refunded(String reason) implements Payment {}

    @MessageName("note")
    public record Note(Object content) {}

    @Inject
    Shop shop;

    @Inject
    Outbox outbox;

    @Inject
    PendingMessages pending;

    @Inject
    Received received;

    @Test
    void eachMessage_reachesTheHandlerOfItsType_unchanged(Subscriber subscriber) {
        Paid paid = new Paid(new BigDecimal("1.10"), Instant.ofEpochSecond(1, 2), Map.of("id", 7L));
        List<Object> messages = List.of(paid, new Refunded("late"), new Note("text"));
        shop.inTransaction(() -> messages.forEach(outbox::add));
        shop.place("A");

        pending.awaitDelivery(LIMIT);
        assertThat(received.all()).containsExactlyInAnyOrderElementsOf(messages);
        assertThat(subscriber.orders()).containsExactly("A");
    }

    @Test
    void idempotentHandler_runsOnceForTwoDeliveries(Payments handler) {
        String[] id = new String[1];
        shop.inTransaction(() -> id[0] = outbox.add(new Refunded("late")));
        pending.awaitDelivery(LIMIT);

        handler.deliver(id[0], new Refunded("late"));
        assertThat(received.all()).containsExactly(new Refunded("late"));
    }

    @Test
    void assertSafe_countsTheDeliveries(Subscriber subscriber) throws Exception {
        Retries.assertSafe(() -> shop.place("A"), () -> subscriber.orders().size());
    }

    @Test
    void withoutAnActiveTransaction_isRejected(TransactionSynchronizationRegistry registry) {
        assertThatIllegalStateException()
                .isThrownBy(() -> outbox.add(new Placed("A")))
                .withMessageContaining("@Transactional");
        shop.inTransaction(() -> {
            registry.setRollbackOnly();
            assertThatIllegalStateException().isThrownBy(() -> outbox.add(new Placed("A")));
        });
        assertThat(pending.oldest(1)).isEmpty();
    }

    @Test
    void unfitMessage_isRejectedWithoutItsContent() {
        assertRejected("secret", "implements OutboxHandler<java.lang.String>");
        assertRejected(new Placed("secret".repeat(200_000)), "more than 1 MiB");
        assertRejected(new Note(new StringBuilder("secret")), "cannot be stored and read back");
        assertThat(pending.oldest(1)).isEmpty();
    }

    @Test
    void messageJustBelowTheLimit_isDelivered(Subscriber subscriber) {
        Placed large = new Placed("x".repeat(1_048_000));
        shop.inTransaction(() -> outbox.add(large));

        Eventually.holds(LIMIT, () -> subscriber.orders().equals(List.of(large.order())));
    }

    private void assertRejected(Object message, String reason) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> shop.inTransaction(() -> outbox.add(message)))
                .withMessageContaining(reason)
                .withMessageNotContaining("secret")
                .withNoCause();
    }

    @ApplicationScoped
    static class Received {
        private final List<Object> messages = new CopyOnWriteArrayList<>();

        List<Object> all() {
            return messages;
        }
    }

    @RequestScoped
    static class Payments implements OutboxHandler<Payment> {
        @Inject
        Received received;

        @Override
        @Transactional
        @Idempotent(
                name = "book",
                key = "#{id}",
                payload = {})
        public void deliver(String id, Payment message) {
            received.all().add(message);
        }
    }

    @Dependent
    static class ReplacedNotes implements OutboxHandler<Note> {
        @Override
        public void deliver(String id, Note message) {
            throw new UnsupportedOperationException("The alternative must replace this handler");
        }
    }

    /** This alternative must not hide the handlers of other types. */
    @Alternative
    @Dependent
    static class Notes implements OutboxHandler<Note> {
        @Inject
        Received received;

        @Override
        public void deliver(String id, Note message) {
            received.all().add(message);
        }
    }
}
