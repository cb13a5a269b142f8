// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.calls.testkit;

import java.util.HashMap;
import java.util.Map;
import java.util.Objects;

import io.idempotent.KeyReusedException;
import io.idempotent.testing.Application;
import io.idempotent.testing.TestDatabase;
import io.idempotent.testkit.Retries;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.function.ThrowingConsumer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class AnyOrderTest {
    private final Application application = TrialShop.start(TestDatabase.H2);
    private final TrialShop shop = application.bean(TrialShop.class);
    private final Map<String, Integer> amounts = new HashMap<>();

    @AfterAll
    void stop() {
        application.close();
    }

    /** Asserts that a payment of 10 and the other event leave this amount. */
    private void assertAmount(int amount, String name, ThrowingConsumer<String> other) throws Exception {
        Retries.assertAnyOrder(
                Map.of("paid", id -> shop.price(id, 10, () -> amounts.put(id, 10)), name, other),
                id -> assertThat(amounts.get(id)).isEqualTo(amount));
    }

    @Test
    void pending_mustNotUseUpTheKey() throws Exception {
        assertAmount(10, "pending", id -> shop.price(id + "pending", 10, () -> {}));
        assertThatThrownBy(() -> assertAmount(10, "pending", id -> shop.price(id, 10, () -> {})))
                .hasMessageContaining("The check fails after the order [pending, paid]");
    }

    @Test
    void earlyRefund_mustFail() throws Exception {
        assertAmount(
                6, "refund", id -> shop.place(id, () -> amounts.put(id, Objects.requireNonNull(amounts.get(id)) - 4)));
        assertThatThrownBy(() -> assertAmount(
                        6,
                        "refund",
                        id -> shop.place(id, () -> amounts.computeIfPresent(id, (same, paid) -> paid - 4))))
                .hasMessageContaining("[refund, paid]");
    }

    @Test
    void oldEvent_mustNotOverwriteANewOne() throws Exception {
        assertAmount(10, "created", id -> shop.place(id, () -> amounts.putIfAbsent(id, 0)));
        assertThatThrownBy(() -> assertAmount(10, "created", id -> shop.place(id, () -> amounts.put(id, 0))))
                .hasMessageContaining("[paid, created]");
    }

    @Test
    void lateDuplicate_mustChangeNothing() {
        assertThatThrownBy(() -> assertAmount(10, "created", id -> amounts.put(id, 0)))
                .hasMessageContaining("[created, paid, created]");
    }

    @Test
    void eventThatAlwaysFails_isReported() {
        assertThatThrownBy(() -> assertAmount(10, "refund", id -> shop.price(id, 4, () -> {})))
                .hasMessageContaining("redeliver 'refund' without end after the order [paid, refund (failed)")
                .hasCauseInstanceOf(KeyReusedException.class);
    }

    @Test
    void singleEventOrAReusedId_isRejected() {
        ThrowingConsumer<String> nothing = id -> {};
        assertThatThrownBy(() -> Retries.assertAnyOrder(Map.of("a", nothing), nothing))
                .hasMessageContaining("2 to 5");
        assertThatThrownBy(() -> Retries.assertAnyOrder(() -> "same", Map.of("a", nothing, "b", nothing), nothing))
                .hasMessageContaining("new business id");
    }
}
