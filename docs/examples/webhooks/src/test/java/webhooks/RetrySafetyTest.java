// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package webhooks;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.HexFormat;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Alternative;
import jakarta.inject.Inject;

import io.idempotent.junit.IdempotentTest;
import io.idempotent.outbox.PendingMessages;
import io.idempotent.testkit.Retries;
import org.junit.jupiter.api.Test;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

@IdempotentTest(scripts = "schema.sql", settings = "callbacks.secret.acme=secret")
class RetrySafetyTest {
    @Inject
    CallbackResource callbacks;

    @Inject
    Ledger ledger;

    @Test
    void callback_isSafeToRetry() throws Exception {
        Retries.assertSafe(() -> deliver("SO-7", "paid"), () -> ledger.rows("SO-7"));
    }

    @Test
    void payment_isBookedOnceInAnyOrder() throws Exception {
        Retries.assertAnyOrder(
                Map.of("pending", id -> deliver(id, "pending"), "paid", id -> deliver(id, "paid")),
                id -> assertEquals(1, ledger.rows(id)));
    }

    @Test
    void orderWithAnOutbox_isSafeToRetry(OrderResource orders, CountingPublisher publisher, PendingMessages pending)
            throws Exception {
        Retries.assertSafe(
                () -> orders.place(new OrderResource.Order("SO-7", BigDecimal.TEN)), () -> ledger.rows("SO-7"));

        pending.awaitDelivery(Duration.ofSeconds(10));
        assertEquals(1, publisher.count());
    }

    private void deliver(String id, String status) throws Exception {
        byte[] body = "{\"id\": \"%s\", \"orderNo\": \"%s\", \"amount\": 10, \"status\": \"%s\"}"
                .formatted(id, id, status)
                .getBytes(UTF_8);
        Mac mac = Mac.getInstance("HmacSHA256");
        mac.init(new SecretKeySpec("secret".getBytes(UTF_8), "HmacSHA256"));
        callbacks.receive("acme", HexFormat.of().formatHex(mac.doFinal(body)), body);
    }

    @Alternative
    @ApplicationScoped
    static class CountingPublisher extends Publisher {
        private final AtomicInteger sent = new AtomicInteger();

        @Override
        public void deliver(String id, OrderResource.OrderPlaced message) {
            sent.incrementAndGet();
        }

        int count() {
            return sent.get();
        }
    }
}
