// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.deployment;

import java.io.IOException;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import javax.sql.DataSource;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.Dependent;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Named;
import jakarta.inject.Qualifier;

import io.agroal.api.AgroalDataSource;
import io.idempotent.Idempotency;
import io.idempotent.IdempotencyContext;
import io.idempotent.IdempotencyException;
import io.idempotent.Idempotent;
import io.idempotent.spi.Monitoring;
import io.idempotent.testing.Application;
import io.idempotent.testing.JtaServer;
import io.idempotent.testing.TestDatabase;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** Wrong settings are rejected at the start, all at once, each by its name. */
@Tag("smoke")
class SettingsFaultsTest {
    private static final String NOTATIONS = ", with a unit (ms, s, m, h, d) or in ISO-8601";
    private static final String NO_STORE = "IDEMPOTENT-204 idempotent.datasource: there is no store";

    @ApplicationScoped
    static class Idle {
        public void nothing() {}
    }

    @Test
    void everyWrongSetting_isReportedAtOnce() {
        Map<String, String> wrong = new TreeMap<>();
        Map<String, String> told = new TreeMap<>();
        wrongSettings().forEach((name, text) -> {
            wrong.put(name, "soon");
            told.put(name, invalid(name, text));
        });
        assertThat(Refusal.of(wrong, Idle.class)).containsExactlyInAnyOrderElementsOf(told.values());
    }

    private static Map<String, String> wrongSettings() {
        return Map.ofEntries(
                Map.entry("idempotent.store", "one of auto, memory, custom"),
                Map.entry("idempotent.schema", "one of create, validate, none"),
                Map.entry("idempotent.lease", "a duration from 1s to 1d" + NOTATIONS),
                Map.entry("idempotent.max-result", "a whole number from 1 to 67108864"),
                Map.entry("idempotent.redis.timeout", "a duration from 10ms to 1m" + NOTATIONS),
                Map.entry("idempotent.redis.max-durable-timeout", "a duration from 10ms to 1m" + NOTATIONS),
                Map.entry("idempotent.redis.retention", "a duration from 1s to 3650d" + NOTATIONS),
                Map.entry("idempotent.sql.retention", "a duration from 1s to 3650d" + NOTATIONS),
                Map.entry("idempotent.sql.max-nested", "a whole number from 1 to 10000"),
                Map.entry("idempotent.sql.number-block", "a whole number from 1 to 1000000"));
    }

    @Test
    void numbersAndDurationsOutOfRange_areReportedLikeWhatIsNone() {
        assertThat(Refusal.of(
                        Map.of(
                                "idempotent.store", "memory",
                                "idempotent.max-result", "-1",
                                "idempotent.sql.max-nested", "99999999999",
                                "idempotent.lease", "PT-30S",
                                "idempotent.sql.retention", "PT99999999999999H"),
                        Idle.class))
                .containsExactlyInAnyOrder(
                        invalid("idempotent.max-result", "a whole number from 1 to 67108864"),
                        invalid("idempotent.sql.max-nested", "a whole number from 1 to 10000"),
                        invalid("idempotent.lease", "a duration from 1s to 1d" + NOTATIONS),
                        invalid("idempotent.sql.retention", "a duration from 1s to 3650d" + NOTATIONS));
    }

    private static String invalid(String name, String expected) {
        return Refusal.message(201, "setting " + name, "must be " + expected);
    }

    @Test
    void emptySettings_areNone() {
        Application.start(
                        Map.of("idempotent.store", "memory", "idempotent.lease", " ", "idempotent.schema", ""),
                        Idle.class)
                .close();
    }

    /** What a test overrides is the store; the application's datasource and Redis stay in its configuration. */
    @Test
    void memory_usesNoOtherStore() {
        Map<String, String> settings = Map.of(
                "idempotent.store", "memory",
                "idempotent.datasource", "nowhere",
                "idempotent.redis.address", "redis://localhost:1");
        try (Application application = Application.start(settings, Counting.class)) {
            Counting counting = application.bean(Counting.class);

            assertThat(counting.next("a")).isEqualTo(counting.next("a")).isOne();
        }
    }

    @ApplicationScoped
    static class Counting {
        private final AtomicInteger count = new AtomicInteger();

        @Idempotent(key = "#{order}")
        public int next(String order) {
            return count.incrementAndGet();
        }
    }

    @Test
    void aLeaseAlone_needsNoOtherSettings() {
        for (String lease : List.of("PT1S", "PT24H")) {
            Application.start(Map.of("idempotent.store", "memory", "idempotent.lease", lease), Idle.class)
                    .close();
        }
    }

    @Test
    void blankDatasource_isNone() {
        assertThat(Refusal.of(Map.of("idempotent.datasource", " "), Counting.class, SafeDefaultsTest.Archive.class))
                .singleElement()
                .asString()
                .startsWith(NO_STORE);
    }

    @Test
    void nothingAnnotatedOrConfigured_deploysHealthy_andFirstUseNamesTheSettings() {
        try (Application application = Application.start(Map.of(), Idle.class, SafeDefaultsTest.Archive.class)) {
            assertThat(application.bean(Monitoring.class).stores()).isEmpty();
            assertThat(application.bean(IdempotencyContext.class).isActive()).isFalse();
            assertThatThrownBy(() ->
                            application.bean(Idempotency.class).operation("pay").build())
                    .isInstanceOf(IdempotencyException.class)
                    .hasMessageContaining(NO_STORE);
        }
    }

    @Test
    void datasourceThatIsNotThere() {
        for (String name : List.of("books", "java:global/books", "jdbc/books")) {
            assertThat(Refusal.of(Map.of("idempotent.datasource", name), Idle.class))
                    .containsExactly(Refusal.message(
                            202,
                            "idempotent.datasource",
                            "idempotent.datasource names '" + name
                                    + "', but there is neither such a JNDI resource nor such a DataSource bean"));
        }
    }

    @Test
    void datasourceOfTheApplication_thatIsNotThereYet() {
        for (String name : List.of("java:comp/env/books", "java:app/books", "java:module/books")) {
            assertThat(Refusal.of(Map.of("idempotent.datasource", name), Idle.class))
                    .singleElement()
                    .asString()
                    .startsWith("IDEMPOTENT-202 ")
                    .contains("or define it in java:global. See docs/");
        }
    }

    /** A datasource that no transaction manager controls. */
    @Dependent
    static class Uncontrolled {
        @Produces
        @Named("uncontrolled")
        @ApplicationScoped
        static DataSource uncontrolled() {
            JdbcDataSource source = new JdbcDataSource();
            source.setURL(TestDatabase.H2.newUrl());
            return source;
        }
    }

    @Qualifier
    @Retention(RetentionPolicy.RUNTIME)
    @interface Reporting {}

    /** As Quarkus makes a bean of each further datasource. */
    @Dependent
    static class Further {
        @Produces
        @Reporting
        @ApplicationScoped
        static DataSource reporting() {
            return Uncontrolled.uncontrolled();
        }
    }

    @Test
    void defaultDatasource_isTheOneWithoutAQualifier() {
        Application.start(Map.of("idempotent.datasource", "default"), Idle.class, Further.class)
                .close();
    }

    @Test
    void datasourceThatTakesNoPartInTransactions() {
        assertThat(Refusal.of(Map.of("idempotent.datasource", "uncontrolled"), Uncontrolled.class))
                .containsExactly(Refusal.message(
                        202,
                        "idempotent.datasource",
                        "The datasource takes no part in the server's transactions: what was rolled back is still"
                                + " there. Use a datasource that the transaction manager controls (jta=true, XA or"
                                + " transactional)."));
    }

    @Test
    void tablesThatDoNotMatch() {
        String url = TestDatabase.H2.newUrl();
        try (Application earlier = Application.start(
                TestDatabase.H2, JtaServer.pool(url, 10), Map.of("idempotent.datasource", "default"), Idle.class)) {
            earlier.execute("ALTER TABLE idempotency_reservation DROP COLUMN verdict_note");
        }
        AgroalDataSource source = JtaServer.pool(url, 10);
        assertThat(Refusal.of(
                        source,
                        Map.of("idempotent.datasource", "default", "idempotent.schema", "validate"),
                        Idle.class))
                .isNotEmpty()
                .allSatisfy(problem -> assertThat(problem).startsWith("IDEMPOTENT-202 idempotent.datasource: "))
                .anySatisfy(problem -> assertThat(problem).contains("idempotency_reservation"));
    }

    @Test
    void redisAddressThatIsNone_isNotShown_sinceItMayHoldAPassword() {
        assertThat(Refusal.of(Map.of("idempotent.redis.address", "http://user:secret@host"), Idle.class))
                .containsExactly("IDEMPOTENT-203 idempotent.redis: idempotent.redis.address must be redis://host:port");
    }

    @Test
    void redisKeyPrefixThatIsNone() {
        assertThat(Refusal.of(
                        Map.of(
                                "idempotent.redis.address", "redis://localhost:1",
                                "idempotent.redis.key-prefix", "{a}"),
                        Idle.class))
                .containsExactly("IDEMPOTENT-203 idempotent.redis: idempotent.redis.key-prefix must have 1 to 64"
                        + " letters, digits, colons, dots, underscores or hyphens");
    }

    @Test
    void redisFileThatIsNotThereOrMakesNoSense(@TempDir Path folder) throws IOException {
        Path missing = folder.resolve("missing.yaml");
        assertThat(Refusal.of(Map.of("idempotent.redis.config-file", missing.toString()), Idle.class))
                .singleElement()
                .asString()
                .startsWith("IDEMPOTENT-203 idempotent.redis: the file " + missing)
                .contains("does not exist");

        Path nonsense = Files.writeString(folder.resolve("nonsense.yaml"), "password: secret\n\tsingle: [");
        assertThat(Refusal.of(Map.of("idempotent.redis.config-file", nonsense.toString()), Idle.class))
                .singleElement()
                .asString()
                .startsWith("IDEMPOTENT-203 idempotent.redis: the file " + nonsense)
                .contains("line 2")
                .doesNotContain("secret");
    }

    @Test
    void databaseAndRedisBothWrong_areReportedAtOnce() {
        assertThat(Refusal.of(
                        Map.of("idempotent.datasource", "books", "idempotent.redis.address", "localhost"), Idle.class))
                .hasSize(2)
                .anySatisfy(problem -> assertThat(problem).startsWith("IDEMPOTENT-202 "))
                .anySatisfy(problem -> assertThat(problem).startsWith("IDEMPOTENT-203 "));
    }
}
