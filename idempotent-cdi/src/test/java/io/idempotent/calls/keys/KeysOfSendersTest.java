// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.calls.keys;

import java.io.StringReader;
import java.math.BigDecimal;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.json.Json;
import jakarta.json.JsonObject;
import jakarta.json.bind.Jsonb;
import jakarta.json.bind.JsonbBuilder;
import jakarta.transaction.Transactional;

import io.idempotent.Idempotency;
import io.idempotent.IdempotencyRecords;
import io.idempotent.Idempotent;
import io.idempotent.IdempotentOperation;
import io.idempotent.KeyInvalidException;
import io.idempotent.KeyPart;
import io.idempotent.calls.StoreKind;
import io.idempotent.testing.LogBook;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/** Keys as senders and parsers make them: one event has one key, and two events never have. */
@Tag("slow")
public class KeysOfSendersTest {
    private static final AtomicInteger RUNS = new AtomicInteger();
    private static final Jsonb JSON = JsonbBuilder.create();

    /** A parser leaves 0 where the sender wrote no number. */
    public static class Numbered {
        public long eventId;
        public String order;
    }

    /** A first payment refers to no earlier one. */
    public record Item(String account, String reference, String code, boolean success, String original) {}

    public record Envelope(URI source, String id) {}

    public record OrderId(UUID value) {}

    @ApplicationScoped
    static class Receiver {
        @Transactional
        @Idempotent(
                key = "#{text(event.data.id)}",
                payload = {})
        void json(JsonObject event) {
            RUNS.incrementAndGet();
        }

        @Transactional
        @Idempotent(
                key = "#{event.id}",
                payload = {})
        void map(Map<String, Object> event) {
            RUNS.incrementAndGet();
        }

        @Transactional
        @Idempotent(
                key = "#{event.eventId}",
                payload = {})
        void numbered(Numbered event) {
            RUNS.incrementAndGet();
        }

        @Transactional
        @Idempotent(
                key = {"#{item.account}", "#{item.reference}", "#{item.code}", "#{item.success}"},
                payload = {})
        void item(Item item) {
            RUNS.incrementAndGet();
        }

        @Transactional
        @Idempotent(
                key = {"#{item.reference}", "#{item.code}", "#{optional(item.original)}"},
                payload = {})
        void itemWithItsOriginal(Item item) {
            RUNS.incrementAndGet();
        }

        @Transactional
        @Idempotent(key = {"#{event.source}", "#{event.id}"})
        void envelope(Envelope event) {
            RUNS.incrementAndGet();
        }

        @Transactional
        @Idempotent(key = "#{messageId}")
        void message(String messageId) {
            RUNS.incrementAndGet();
        }

        @Transactional
        @Idempotent(key = "#{body}")
        void body(byte[] body) {
            RUNS.incrementAndGet();
        }
    }

    @ApplicationScoped
    static class Typed {
        @Transactional
        @Idempotent(key = "#{id}")
        void order(OrderId id) {
            RUNS.incrementAndGet();
        }
    }

    @BeforeEach
    void forget() {
        RUNS.set(0);
    }

    private static JsonObject parsed(String text) {
        return Json.createReader(new StringReader(text)).readObject();
    }

    @Test
    void idAsNumberAndAsText_isOneEvent() {
        try (StoreKind.Deployed on = StoreKind.SQL.deploy(Receiver.class)) {
            on.bean(Receiver.class).json(parsed("{\"data\": {\"id\": 5550001}}"));
            on.bean(Receiver.class).json(parsed("{\"data\": {\"id\": \"5550001\"}}"));
        }
        assertThat(RUNS).hasValue(1);
    }

    @Test
    void idInEveryTypeOfNumber_isOneEvent() {
        try (StoreKind.Deployed on = StoreKind.SQL.deploy(Receiver.class)) {
            for (Object id : List.of(77, 77L, 77.0, new BigDecimal("77.00"))) {
                on.bean(Receiver.class).map(Map.of("id", id));
            }
        }
        assertThat(RUNS).hasValue(1);
    }

    /** Some parsers make a double of every number in a map. Beyond 2^53 that tells no two ids apart. */
    @Test
    void longIdThatBecameADouble_isRejected() {
        try (StoreKind.Deployed on = StoreKind.SQL.deploy(Receiver.class)) {
            Receiver receiver = on.bean(Receiver.class);
            assertThatExceptionOfType(KeyInvalidException.class)
                    .isThrownBy(() -> receiver.map(Map.of("id", Double.valueOf("1450000000000000002"))));
        }
    }

    /** The sender calls it event_id. Zero can be an id, so the call is not rejected. */
    @Test
    void numberThatWasNeverSet_isWarnedOfOnce() {
        try (StoreKind.Deployed on = StoreKind.SQL.deploy(Receiver.class);
                LogBook log = LogBook.open()) {
            on.bean(Receiver.class).numbered(JSON.fromJson("{\"eventId\": 9}", Numbered.class));
            assertThat(log.warnings()).isEmpty();
            for (int i = 1; i <= 3; i++) {
                on.bean(Receiver.class).numbered(JSON.fromJson("{\"event_id\": " + i + "}", Numbered.class));
            }
            assertThat(log.warnings())
                    .singleElement()
                    .asString()
                    .startsWith("IDEMPOTENT-181 ")
                    .contains("Receiver#numbered");
        }
        assertThat(RUNS).hasValue(2);
    }

    @Test
    void idThatBecameAUuidOrANumber_findsTheRecordOfTheString() throws Exception {
        UUID id = UUID.randomUUID();
        try (StoreKind.Deployed on = StoreKind.SQL.deploy(Receiver.class)) {
            IdempotentOperation<Void> book =
                    on.bean(Idempotency.class).operation("book").build();
            book.key(id.toString(), "7", KeyPart.optional("")).run(RUNS::incrementAndGet);
            Object[] later = {KeyPart.text(id), KeyPart.text(7), KeyPart.optional(null)};
            book.key(later).run(RUNS::incrementAndGet);
            assertThat(on.bean(IdempotencyRecords.class).find("book", Optional.empty(), Optional.empty(), later))
                    .isPresent();
        }
        assertThat(RUNS).hasValue(1);
    }

    @Test
    void oneReferenceOfTwoAccounts_andAFailureBeforeASuccess_areEventsOfTheirOwn() {
        try (StoreKind.Deployed on = StoreKind.SQL.deploy(Receiver.class)) {
            for (int delivery = 0; delivery < 2; delivery++) {
                on.bean(Receiver.class).item(new Item("ShopNorth", "report_9.csv", "REPORT", true, null));
                on.bean(Receiver.class).item(new Item("ShopSouth", "report_9.csv", "REPORT", true, null));
                on.bean(Receiver.class).item(new Item("ShopNorth", "R-1", "PAID", false, null));
                on.bean(Receiver.class).item(new Item("ShopNorth", "R-1", "PAID", true, null));
            }
        }
        assertThat(RUNS).hasValue(4);
    }

    @Test
    void partThatOnlySomeEventsHave_mayBeEmpty() {
        try (StoreKind.Deployed on = StoreKind.SQL.deploy(Receiver.class)) {
            for (int delivery = 0; delivery < 2; delivery++) {
                on.bean(Receiver.class).itemWithItsOriginal(new Item("Shop", "R-2", "REFUND", true, "R-1"));
                on.bean(Receiver.class).itemWithItsOriginal(new Item("Shop", "R-1", "PAID", true, ""));
            }
        }
        assertThat(RUNS).hasValue(2);
    }

    @Test
    void oneIdOfTwoSources_isTwoEvents_whereverTheBorderLies() {
        try (StoreKind.Deployed on = StoreKind.SQL.deploy(Receiver.class)) {
            for (int delivery = 0; delivery < 2; delivery++) {
                on.bean(Receiver.class).envelope(new Envelope(URI.create("/shop/a"), "100"));
                on.bean(Receiver.class).envelope(new Envelope(URI.create("/shop/b"), "100"));
                on.bean(Receiver.class).envelope(new Envelope(URI.create("/shop/b1"), "00"));
            }
        }
        assertThat(RUNS).hasValue(3);
    }

    @Test
    void messagesWithoutAnId_areNeverTakenForEachOther() {
        try (StoreKind.Deployed on = StoreKind.SQL.deploy(Receiver.class)) {
            for (String none : new String[] {null, "", " "}) {
                assertThatExceptionOfType(KeyInvalidException.class)
                        .isThrownBy(() -> on.bean(Receiver.class).message(none));
            }
        }
        assertThat(RUNS).hasValue(0);
    }

    /** Where the sender gives no id, or does not sign it, the signed body is the key. */
    @Test
    void bodyOfOneKilobyte_isAKey() {
        try (StoreKind.Deployed on = StoreKind.SQL.deploy(Receiver.class)) {
            on.bean(Receiver.class).body(new byte[1024]);
            on.bean(Receiver.class).body(new byte[1024]);
        }
        assertThat(RUNS).hasValue(1);
    }

    @Test
    void idOfATypeOfItsOwn_isAKey() {
        OrderId id = new OrderId(UUID.randomUUID());
        try (StoreKind.Deployed on = StoreKind.SQL.deploy(Typed.class)) {
            on.bean(Typed.class).order(id);
            on.bean(Typed.class).order(new OrderId(id.value()));
        }
        assertThat(RUNS).hasValue(1);
    }
}
