// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.calls.operators;

import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;

import io.idempotent.Idempotency;
import io.idempotent.IdempotencyRecords;
import io.idempotent.Idempotent;
import io.idempotent.KeyPart;
import io.idempotent.internal.cdi.HttpBridge;
import io.idempotent.internal.operator.ConsoleData;
import io.idempotent.internal.operator.RecordDetails;
import io.idempotent.internal.operator.SearchResult;
import io.idempotent.spi.PrincipalResolver;
import io.idempotent.testing.Application;
import io.idempotent.testing.OnDatabases;
import io.idempotent.testing.TestDatabase;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.Parameter;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

/** One whole part of a key finds its calls, a fragment finds nothing, and the search reports what it has left out. */
@OnDatabases({
    TestDatabase.H2,
    TestDatabase.POSTGRESQL,
    TestDatabase.MARIADB,
    TestDatabase.DERBY,
    TestDatabase.HSQLDB,
    TestDatabase.H2_ORACLE
})
class SearchByKeyPartTest {
    private static Application application;

    @Parameter
    TestDatabase database;

    private final ConsoleData console = application.bean(HttpBridge.class).console();
    private final Shop shop = application.bean(Shop.class);

    public record Line(String order, LocalDate day) {}

    @ApplicationScoped
    @Transactional(rollbackOn = Exception.class)
    static class Shop {
        @Idempotent(name = "place", key = "#{order}")
        void place(String order) {}

        @Idempotent(
                name = "pay",
                key = {"#{order}", "#{round}"})
        void pay(String order, int round) {}

        @Idempotent(name = "ship", key = "ship-#{depot}-#{order}")
        void ship(String depot, String order) {}

        @Idempotent(name = "pick", key = "#{line}")
        void pick(Line line) {}

        @Idempotent(name = "rate", key = "rate:#{order}", includePrincipal = true)
        void rate(String order) {}

        @Idempotent(name = "label", key = "#{depot}#{order}")
        void label(String depot, String order) {}

        @Idempotent(
                name = "refund",
                key = "#{order}",
                childKeys = {"bank", "mail"})
        void refund(String order) {}

        @Idempotent(name = "cancel", key = "#{order}")
        void cancel(String order) {
            throw new IllegalStateException("The order has been shipped");
        }
    }

    @ApplicationScoped
    static class Customer implements PrincipalResolver {
        @Override
        public Optional<String> principal() {
            return Optional.of("ann");
        }
    }

    @BeforeParameterizedClassInvocation
    static void start(TestDatabase database) {
        application =
                Application.start(database, Map.of("idempotent.datasource", "default"), Shop.class, Customer.class);
    }

    @AfterParameterizedClassInvocation
    static void stop() {
        application.close();
    }

    @BeforeEach
    void empty() {
        application.execute("DELETE FROM idempotency_reservation");
    }

    private List<String> findOperations(String part) {
        return listOperations(console.findByKeyPart(part, 100));
    }

    private static List<String> listOperations(SearchResult result) {
        return result.calls().stream().map(call -> call.record().operation()).toList();
    }

    private static List<String> listGaps(SearchResult result) {
        return result.gaps().stream()
                .map(gap -> gap.reason() + gap.operation().map(" "::concat).orElse(""))
                .toList();
    }

    private static void update(String operation, String change) {
        application.execute("UPDATE idempotency_reservation SET " + change + " WHERE operation = '" + operation + "'");
    }

    private static void runBuilt(Object... key) throws Exception {
        application.bean(Idempotency.class).operation("built").build().key(key).run(() -> {});
    }

    private void callAll(String order) throws Exception {
        shop.place(order);
        shop.pay(order, 2);
        shop.ship("north-east", order);
        shop.pick(new Line(order, LocalDate.of(2026, 3, 1)));
        shop.rate(order);
        runBuilt(5, order, true);
    }

    @Test
    void childKey_orItsFirstEightCharacters_findItsCall() {
        shop.refund("SO-7");
        shop.refund("SO-8");
        RecordDetails call = console.findByKeyPart("SO-7", 1).calls().getFirst();

        assertThat(call.record().childKeys()).hasSize(2).allSatisfy((_, childKey) -> {
            assertThat(console.findByKeyPart(childKey, 100).calls()).containsExactly(call);
            assertThat(console.findByKeyPart(childKey.substring(0, 8).toUpperCase(Locale.ROOT), 100)
                            .calls())
                    .containsExactly(call);
            assertThat(findOperations(childKey.substring(0, 7))).isEmpty();
        });
    }

    @Test
    void callInDoubt_isFoundOnceByItsChildKey_evenIfThereIsNoTimeToReadTheTable() {
        shop.refund("SO-7");
        update("refund", "state = 'D', doubt_at = reserved_at, ask_at = expires_at");
        String childKey = console.records().inDoubt(1).getFirst().childKeys().getOrDefault("bank", "");

        assertThat(findOperations(childKey)).containsExactly("refund");
        assertThat(listOperations(console.records().findByKeyPart(childKey, 100, () -> true)))
                .containsExactly("refund");
    }

    @Test
    void wholePart_findsItsCallsInAllOperations_whateverItContains() throws Exception {
        List<String> orders = List.of(
                "SO-7",
                "SO-70",
                "X-SO-7",
                "so-7",
                "SO_7",
                "SO%",
                "%",
                "a|b",
                "' OR '1'='1",
                "\"<b>",
                "!",
                "\\",
                "[S]O-7",
                "{now} :limit ?",
                "注文😀");
        for (String order : orders) {
            callAll(order);
        }

        for (String order : orders) {
            SearchResult found = console.findByKeyPart(order, 100);
            assertThat(listOperations(found))
                    .as(order)
                    .containsExactlyInAnyOrder("place", "pay", "ship", "pick", "rate", "built");
            assertThat(found.gaps()).isEmpty();
            assertThat(found.calls()).allMatch(call -> call.record().key().isEmpty());
        }
    }

    @Test
    void fragment_findsNothing() throws Exception {
        callAll("SO-7");
        shop.pay("left|right", 3);
        runBuilt("left|right", 3);

        for (String fragment : List.of(
                "S", "SO", "SO-", "7", "O-7", "SO-%", "SO-_", "north", "east-SO-7", "left", "right", "|", "2026")) {
            assertThat(console.findByKeyPart(fragment, 100)).as(fragment).isEqualTo(SearchResult.EMPTY);
        }
        assertThat(findOperations("north-east")).containsExactly("ship");
        assertThat(findOperations("2026-03-01")).containsExactly("pick");
        assertThat(findOperations("2")).containsExactly("pay");
        assertThat(findOperations("SO-7|2"))
                .as("the whole key, as the console shows it")
                .containsExactly("pay");
    }

    @Test
    void longValue_isFoundByItsHash_andAKeyFullOfSeparatorsEndsInTime() throws Exception {
        runBuilt(KeyPart.anyLength("x".repeat(1000)));
        shop.rate("1|".repeat(100));

        assertThat(findOperations("x".repeat(1000))).containsExactly("built");
        assertThat(findOperations("1|".repeat(100))).containsExactly("rate");
    }

    @Test
    void keysThatCannotBeSearched_areGaps() {
        shop.place("SO-7");
        update("place", "key_text = '(not stored)'");
        shop.pay("SO-7", 1);
        String paid = console.findByKeyPart("SO-7", 1).calls().get(0).record().id();
        application.bean(IdempotencyRecords.class).erase(paid, "olga", "request 17");
        // The column ends after "SO-7".
        shop.ship("x".repeat(245), "SO-77");
        shop.label("north", "SO-7");
        shop.rate("SO-7");
        update("rate", "operation = 'removed'");

        for (String part : List.of("SO-7", "(erased)", "(not stored)")) {
            SearchResult found = console.findByKeyPart(part, 100);
            assertThat(found.calls()).isEmpty();
            assertThat(listGaps(found))
                    .containsExactlyInAnyOrder(
                            "KEY_NOT_STORED place",
                            "KEY_ERASED pay",
                            "KEY_CUT ship",
                            "KEY_NOT_SEPARATED label",
                            "UNKNOWN_OPERATION removed");
        }
        assertThat(findOperations("x".repeat(245))).containsExactly("ship");
    }

    @Test
    void keyOfManyBytes_isAGapOnlyIfItIsCut() {
        shop.place("订".repeat(98));
        shop.pay("é".repeat(200), 1);
        shop.ship("😀".repeat(122), "SO-77");

        assertThat(listGaps(console.findByKeyPart("SO-7", 100))).containsExactly("KEY_CUT ship");
    }

    @Test
    void newestCalls_comeFirst_whateverTheirIds_untilTheLimit() {
        shop.place("SO-7");
        skipIds();
        shop.pay("SO-7", 1);
        shop.rate("SO-7");
        update("place", "reserved_at = 3000");
        update("pay", "reserved_at = 2000");
        update("rate", "reserved_at = 1000");

        assertThat(findOperations("SO-7")).containsExactly("place", "pay", "rate");
        assertThat(console.findByKeyPart("SO-7", 3).gaps()).isEmpty();
        SearchResult limited = console.findByKeyPart("SO-7", 1);
        assertThat(limited.calls()).extracting(RecordDetails::began).containsExactly(Instant.ofEpochMilli(3000));
        assertThat(listGaps(limited)).containsExactly("LIMIT");
    }

    /** Puts the next rows into another range of the search. */
    private void skipIds() {
        String restart = database == TestDatabase.MARIADB ? "AUTO_INCREMENT = " : "ALTER COLUMN id RESTART WITH ";
        application.execute("ALTER TABLE idempotency_reservation " + restart + "2000000000");
    }

    @Test
    void call_isFoundBehindAFullPageOfFragments() throws Exception {
        shop.place("7");
        var built = application.bean(Idempotency.class).operation("built").build();
        built.runBatch(IntStream.range(0, 501).boxed().toList(), item -> built.key(item + "-7"), item -> {});

        assertThat(findOperations("7")).containsExactly("place");
    }

    @Test
    void details_tellAFailedCallFromAReleasedOne() {
        assertThatIllegalStateException().isThrownBy(() -> shop.cancel("SO-7"));
        shop.place("SO-8");
        RecordDetails placed = console.findByKeyPart("SO-8", 1).calls().get(0);
        assertThat(console.records().readDetails(placed.record().id())).hasValue(placed);
        application.bean(IdempotencyRecords.class).runAgain(placed.record().id(), "olga", "a bug");

        assertThat(console.records().readDetails(placed.record().id())).isEmpty();
        assertThat(console.findByKeyPart("SO-7", 1).calls())
                .extracting(RecordDetails::hasFailed)
                .containsExactly(true);
        assertThat(console.findByKeyPart("SO-8", 1).calls())
                .extracting(RecordDetails::hasFailed)
                .containsExactly(false);
    }
}
