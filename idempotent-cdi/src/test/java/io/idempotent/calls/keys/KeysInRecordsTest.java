// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.calls.keys;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;

import io.idempotent.Durability;
import io.idempotent.Idempotency;
import io.idempotent.IdempotencyContext;
import io.idempotent.IdempotencyException;
import io.idempotent.IdempotencyRecord;
import io.idempotent.IdempotencyRecords;
import io.idempotent.Idempotent;
import io.idempotent.Reconciles;
import io.idempotent.Recovery;
import io.idempotent.spi.DoubtfulAttempt;
import io.idempotent.spi.Reconciler;
import io.idempotent.spi.Verdict;
import io.idempotent.testing.Application;
import io.idempotent.testing.Eventually;
import io.idempotent.testing.JtaServer;
import io.idempotent.testing.TestDatabase;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.entry;

/** Which keys a record stores, and which of them operators see. */
@Tag("smoke")
class KeysInRecordsTest {
    private static final String ORDER = "order-of-ann";

    private final String url = TestDatabase.H2.newUrl();

    @ApplicationScoped
    static class Shop {
        private final List<String> sentToBank = new CopyOnWriteArrayList<>();

        @Inject
        IdempotencyContext context;

        @Idempotent(
                name = "pay",
                key = "#{order}",
                recovery = Recovery.RECONCILE,
                childKeys = {"charge", "capture"})
        void pay(String order) {
            sentToBank.addAll(
                    List.of(context.childKey("charge"), context.childKey("capture"), context.childKey("tip")));
            throw new IllegalStateException("the bank's response was lost");
        }

        @Transactional(rollbackOn = Exception.class)
        @Idempotent(name = "book", key = "#{order}", durability = Durability.CLAIMED)
        long book(String order) {
            return System.nanoTime();
        }

        List<String> sentToBank() {
            return sentToBank;
        }
    }

    /** Asks the bank by the business key. */
    @ApplicationScoped
    @Reconciles("pay")
    static class Bank implements Reconciler {
        @Override
        public Verdict reconcile(DoubtfulAttempt attempt) {
            return attempt.key().equals(ORDER) ? Verdict.unknown("pending") : Verdict.didNotHappen("no such order");
        }
    }

    private Application start(Map<String, String> more) {
        Map<String, String> settings = new HashMap<>(more);
        settings.put("idempotent.datasource", "default");
        return Application.start(TestDatabase.H2, JtaServer.pool(url, 10), settings, Shop.class, Bank.class);
    }

    private static IdempotencyRecord find(Application application, String operation) {
        return application
                .bean(IdempotencyRecords.class)
                .find(operation, Optional.empty(), Optional.empty(), ORDER)
                .orElseThrow();
    }

    private static void leaveInDoubt(Application application) {
        assertThatIllegalStateException()
                .isThrownBy(() -> application.bean(Shop.class).pay(ORDER));
    }

    @Test
    void childKeys_areKnownToANodeThatNeverRanTheCall() {
        List<String> sent;
        try (Application crashed = start(Map.of())) {
            leaveInDoubt(crashed);
            sent = crashed.bean(Shop.class).sentToBank();
        }
        try (Application restarted = start(Map.of())) {
            IdempotencyRecords records = restarted.bean(IdempotencyRecords.class);
            IdempotencyRecord doubt = records.inDoubt(10).get(0);

            assertThat(doubt.childKeys()).containsExactly(entry("charge", sent.get(0)), entry("capture", sent.get(1)));
            assertThat(records.childKey(doubt.id(), "tip")).hasValue(sent.get(2));
            assertThat(doubt.key()).isEmpty();
        }
    }

    @Test
    void programmaticOperation_declaresChildKeys_butNoBlankOnes() throws Exception {
        try (Application application = start(Map.of())) {
            Idempotency idempotency = application.bean(Idempotency.class);
            String sent = idempotency
                    .operation("refund", String.class)
                    .childKeys("refund")
                    .build()
                    .key(ORDER)
                    .call(() -> application.bean(IdempotencyContext.class).childKey("refund"));

            assertThat(find(application, "refund").childKeys()).containsExactly(entry("refund", sent));
            assertThatExceptionOfType(IdempotencyException.class)
                    .isThrownBy(
                            () -> idempotency.operation("blank").childKeys(" ").build())
                    .withMessageContaining("IDEMPOTENT-242");
        }
    }

    @Test
    void showKeys_showsTheKey_untilItIsErased() {
        try (Application application = start(Map.of("idempotent.records.show-keys", "true"))) {
            leaveInDoubt(application);
            application.bean(Shop.class).book(ORDER);

            assertThat(find(application, "pay").key()).hasValue(ORDER);
            assertThat(find(application, "pay").toString()).doesNotContain(ORDER);

            application
                    .bean(IdempotencyRecords.class)
                    .erase(find(application, "book").id(), "olga", "request 17");
            assertThat(find(application, "book").key()).isEmpty();
        }
    }

    @Test
    void withoutStoreKeys_noRowHasTheKey_andAReconcilerThatNeedsItDecidesNothing() {
        try (Application application = start(Map.of(
                "idempotent.records.store-keys", "false",
                "idempotent.records.show-keys", "true",
                "idempotent.reconcile.interval", "PT0.1S"))) {
            Shop shop = application.bean(Shop.class);
            assertThat(shop.book(ORDER)).isEqualTo(shop.book(ORDER));
            leaveInDoubt(application);

            assertThat(application.number(
                            "SELECT COUNT(*) FROM idempotency_reservation WHERE key_text = '(not stored)'"))
                    .isEqualTo(2);
            Eventually.holds(
                    Duration.ofSeconds(60),
                    () -> find(application, "pay").note().isPresent());
            assertThat(find(application, "pay").state()).isEqualTo(IdempotencyRecord.State.IN_DOUBT);
            assertThat(find(application, "pay").key()).isEmpty();
        }
    }
}
