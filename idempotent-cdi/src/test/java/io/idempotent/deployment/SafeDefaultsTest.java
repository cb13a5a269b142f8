// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.deployment;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;
import javax.sql.DataSource;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Named;
import jakarta.transaction.Transactional;

import io.agroal.api.AgroalDataSource;
import io.idempotent.Idempotency;
import io.idempotent.Idempotent;
import io.idempotent.KeyInvalidException;
import io.idempotent.KeyReusedException;
import io.idempotent.Reconciles;
import io.idempotent.Recovery;
import io.idempotent.WhenSucceeded;
import io.idempotent.spi.Reconciler;
import io.idempotent.spi.Verdict;
import io.idempotent.testing.Application;
import io.idempotent.testing.JtaServer;
import io.idempotent.testing.LogBook;
import io.idempotent.testing.RedisProcess;
import io.idempotent.testing.TestDatabase;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** What an application gets without settings, and what it must decide. */
class SafeDefaultsTest {
    @AutoClose
    private static final RedisProcess REDIS = RedisProcess.started();

    @ApplicationScoped
    static class Desk {
        @Transactional
        @Idempotent(name = "book", key = "#{event}")
        String book(String event) {
            return UUID.randomUUID().toString();
        }

        @Transactional
        @Idempotent(name = "refund", key = "#{event}")
        void refund(String event) {}
    }

    @ApplicationScoped
    static class Decided {
        @Idempotent(key = "#{event}", retention = "3d")
        void book(String event) {}

        @Idempotent(key = "#{account}", whenSucceeded = WhenSucceeded.RUN_AGAIN)
        void lock(String account) {}
    }

    @ApplicationScoped
    static class Clicks {
        @Idempotent(key = "#{content(text)}")
        void post(String text) {}
    }

    @ApplicationScoped
    static class Archive {
        @Produces
        @Named("archive")
        DataSource archive() {
            throw new IllegalStateException("The library must not choose this datasource");
        }
    }

    private static Map<String, String> redisAlone(String prefix, String retention) {
        return new HashMap<>(Map.of(
                "idempotent.redis.address", REDIS.address(),
                "idempotent.redis.key-prefix", prefix,
                "idempotent.redis.retention", retention));
    }

    @Test
    void withoutSettings_theOnlyDatasourceHasTheRecords_andTheLogSaysWhy() {
        try (LogBook log = LogBook.open();
                Application application = Application.start(Map.of(), Desk.class)) {
            Desk desk = application.bean(Desk.class);

            assertThat(desk.book("E-1")).isEqualTo(desk.book("E-1")).isNotEqualTo(desk.book("E-2"));
            assertThat(application.number("SELECT COUNT(*) FROM idempotency_reservation"))
                    .isEqualTo(2);
            assertThat(log.activity()).anyMatch(line -> line.contains("at default, chosen as the only datasource"));
        }
    }

    @ApplicationScoped
    static class Charges {
        @Produces
        @Reconciles("charge")
        static Reconciler reconciler() {
            return attempt -> Verdict.unknown("later");
        }

        @Idempotent(name = "charge", key = "#{order}", recovery = Recovery.RECONCILE)
        String charge(String order) {
            return UUID.randomUUID().toString();
        }
    }

    @Test
    void operationThatNeedsADatabase_getsTheOneThatIsFound() {
        try (Application application = Application.start(Map.of(), Charges.class)) {
            Charges charges = application.bean(Charges.class);

            assertThat(charges.charge("A-1")).isEqualTo(charges.charge("A-1")).isNotEqualTo(charges.charge("A-2"));
        }
    }

    sealed interface Entry {}

    record Credit(int amount) implements Entry {}

    record Debit(int amount) implements Entry {}

    record OrderId(String value) {}

    record RefundId(String value) {}

    @ApplicationScoped
    static class Bookings {
        @Transactional
        @Idempotent(key = "#{id}", payload = "#{booking}")
        String book(String id, Object booking) {
            return booking.toString();
        }

        @Transactional
        @Idempotent(key = "#{id}", payload = "#{entry}")
        String enter(String id, Entry entry) {
            return entry.toString();
        }

        @Transactional
        @Idempotent(key = "#{id}")
        void close(Object id) {}
    }

    @Test
    void payloadsThatLookAlike_runUnderDifferentKeys() {
        try (Application application = Application.start(Map.of(), Bookings.class)) {
            Bookings bookings = application.bean(Bookings.class);

            for (int call = 0; call < 2; call++) {
                assertThat(bookings.book("B-1", new Credit(5))).startsWith("Credit");
                assertThat(bookings.book("B-2", new Debit(5))).startsWith("Debit");
                assertThat(bookings.enter("B-1", new Credit(5))).startsWith("Credit");
                assertThat(bookings.enter("B-2", new Debit(5))).startsWith("Debit");
            }
        }
    }

    @Test
    void keyThatLooksLikeOneOfAnotherType_isRejected() {
        try (Application application = Application.start(Map.of(), Bookings.class)) {
            Bookings bookings = application.bean(Bookings.class);
            bookings.close(new OrderId("1"));

            assertThatThrownBy(() -> bookings.close(new RefundId("2"))).hasMessageContaining("IDEMPOTENT-320");
        }
    }

    @Test
    void payloadThatLooksLikeOneOfAnotherType_isRejectedUnderTheSameKey() {
        try (Application application = Application.start(Map.of(), Bookings.class)) {
            Bookings bookings = application.bean(Bookings.class);
            bookings.book("B-1", new Credit(5));

            assertThatThrownBy(() -> bookings.book("B-1", new Debit(5))).hasMessageContaining("IDEMPOTENT-320");
            assertThatThrownBy(() -> bookings.book("B-1", new Debit(6))).isInstanceOf(KeyReusedException.class);
            assertThat(bookings.book("B-1", new Credit(5))).startsWith("Credit");
        }
    }

    @Test
    void builderAlone_findsTheDatasource_atItsFirstUse() throws Exception {
        try (Application application = Application.start(Map.of())) {
            application
                    .bean(Idempotency.class)
                    .operation("book")
                    .build()
                    .key("E-1")
                    .run(() -> {});

            assertThat(application.number("SELECT COUNT(*) FROM idempotency_reservation"))
                    .isEqualTo(1);
        }
    }

    @Test
    @Tag("slow")
    void xaPoolThatCanLoseACommit_isRejected() {
        String url = TestDatabase.MARIADB.newUrl().replaceFirst("jdbc:\\w+", "jdbc:mariadb");
        AgroalDataSource pool = JtaServer.xaPool(url, 2, "org.mariadb.jdbc.MariaDbDataSource");

        assertThat(Refusal.of(() -> Application.start(TestDatabase.MARIADB, pool, Map.of(), Desk.class)))
                .singleElement()
                .asString()
                .contains("IDEMPOTENT-760", "without XA", "MysqlXADataSource");
    }

    @Test
    void severalDatasources_areListed() {
        assertThat(Refusal.of(Map.of(), Desk.class, Archive.class))
                .singleElement()
                .asString()
                .contains("IDEMPOTENT-204", "'archive', and 'default'", "set idempotent.datasource");
    }

    @ParameterizedTest
    @CsvSource({"'', 35", "7d, 7"})
    void recordOfAnId_outlastsAResentEvent_unlessTheSettingDecides(String setting, long days) {
        try (Application application = Application.start(Map.of("idempotent.sql.retention", setting), Desk.class)) {
            application.bean(Desk.class).book("E-1");

            long millis = application.number("SELECT expires_at - handled_at FROM idempotency_reservation");
            assertThat(Duration.ofMillis(millis).plusMinutes(1).toDays()).isEqualTo(days);
        }
    }

    @Test
    void contentKey_needsARetentionOfItsOwn() {
        assertThat(Refusal.of(Refusal.memoryAnd("idempotent.redis.retention", "5s"), Clicks.class))
                .singleElement()
                .asString()
                .startsWith("IDEMPOTENT-781");
    }

    @Test
    void redisAlone_asksForPrefixAndRetention_inOneMessage() {
        assertThat(Refusal.of(redisAlone("", ""), Desk.class))
                .singleElement()
                .asString()
                .contains("IDEMPOTENT-894", "key-prefix=idempotent: and idempotent.redis.retention=24h");
    }

    @Test
    void redisAlone_needsNoRetentionForLocks_orForOperationsWithTheirOwn() {
        assertThat(Refusal.warnings(redisAlone("shop:", ""), Decided.class)).isEmpty();
    }

    @Test
    void redisInFrontOfADatabase_needsNeither() {
        Map<String, String> settings = redisAlone("", "");
        settings.put("idempotent.datasource", "default");

        assertThat(Refusal.warnings(settings, Desk.class)).isEmpty();
    }

    @Test
    void redisThatEvicts_isRejectedAsTheOnlyStore() {
        REDIS.command("CONFIG", "SET", "maxmemory", "100mb");
        REDIS.command("CONFIG", "SET", "maxmemory-policy", "allkeys-lru");
        try {
            assertThat(Refusal.of(redisAlone("shop:", "3d"), Desk.class))
                    .singleElement()
                    .asString()
                    .contains("IDEMPOTENT-432", "from allkeys-lru to noeviction");
        } finally {
            REDIS.command("CONFIG", "SET", "maxmemory-policy", "noeviction");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"null", "undefined", "00000000-0000-0000-0000-000000000000"})
    void placeholder_isNoKey(String key) {
        try (Application application = Application.start(Refusal.MEMORY, Desk.class)) {
            Desk desk = application.bean(Desk.class);

            assertThatThrownBy(() -> desk.book(key)).isInstanceOf(KeyInvalidException.class);
            assertThat(desk.book("0")).isNotEqualTo(desk.book("nullable"));
        }
    }
}
