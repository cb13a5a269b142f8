// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.calls.datasources;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.function.IntFunction;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Stereotype;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;

import io.idempotent.DocumentNumbers;
import io.idempotent.Durability;
import io.idempotent.Idempotency;
import io.idempotent.IdempotencyDatasource;
import io.idempotent.IdempotencyRecords;
import io.idempotent.Idempotent;
import io.idempotent.IdempotentOperation;
import io.idempotent.InvalidOperationException;
import io.idempotent.OperationBuilder;
import io.idempotent.StoreUnavailableException;
import io.idempotent.spi.Monitoring;
import io.idempotent.spi.Monitoring.State;
import io.idempotent.spi.TenantDatabases;
import io.idempotent.spi.TenantResolver;
import io.idempotent.testing.Application;
import io.idempotent.testing.Concurrently;
import io.idempotent.testing.Eventually;
import io.idempotent.testing.LogBook;
import io.idempotent.testing.RedisProcess;
import io.idempotent.testing.TestDatabase;
import io.idempotent.testkit.DeployedOperations;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static io.idempotent.calls.datasources.Pools.books;
import static io.idempotent.calls.datasources.Pools.loans;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

/** How an operation names its datasource, and what startup makes of that. */
@Tag("slow")
class DatasourceDeploymentTest {
    private static final Map<String, String> NO_DEFAULT = Map.of("idempotent.datasource", "");

    @BeforeEach
    void open() {
        Pools.open();
    }

    @AfterEach
    void close() {
        Pools.close();
    }

    @ApplicationScoped
    static class Desk {
        @Transactional
        @Idempotent(name = "lend", key = "#{id}")
        public String lend(String id) {
            return UUID.randomUUID().toString();
        }
    }

    @ApplicationScoped
    static class Shelf {
        @Transactional
        @Idempotent(name = "shelve", key = "#{id}")
        @IdempotencyDatasource("books")
        public String shelve(String id) {
            return books.write(id);
        }
    }

    private static Map<String, String> lendingIn(String datasource, String... more) {
        Map<String, String> settings =
                new HashMap<>(Map.of(Desk.class.getName() + "/Idempotent/datasource", datasource));
        for (int i = 0; i < more.length; i += 2) {
            settings.put(more[i], more[i + 1]);
        }
        return settings;
    }

    @Stereotype
    @Retention(RetentionPolicy.RUNTIME)
    @IdempotencyDatasource("loans")
    @interface OfLoans {}

    interface Api {
        @IdempotencyDatasource("lending")
        void ofInterface(String id);
    }

    @OfLoans
    abstract static class Base {
        @Transactional
        @Idempotent(name = "inherited", key = "#{id}")
        public void inherited(String id) {}
    }

    @ApplicationScoped
    static class Branch extends Base implements Api {
        @Override
        @Transactional
        @Idempotent(name = "ofInterface", key = "#{id}")
        public void ofInterface(String id) {}

        @Transactional
        @Idempotent(name = "ofMethod", key = "#{id}")
        @IdempotencyDatasource("books")
        public void ofMethod(String id) {}

        @Transactional
        @Idempotent(name = "overridden", key = "#{id}")
        @IdempotencyDatasource("unknown")
        public void overridden(String id) {}
    }

    @ApplicationScoped
    @IdempotencyDatasource("unknown")
    static class Configured {
        @Transactional
        @Idempotent(name = "ofClassOverride", key = "#{id}")
        public void ofClass(String id) {}

        @Transactional
        @Idempotent(name = "beforeClassOverride", key = "#{id}")
        @IdempotencyDatasource("loans")
        public void ofMethod(String id) {}
    }

    @Test
    void theMostSpecificDeclaration_wins(@TempDir Path directory) throws Exception {
        Map<String, String> overrides = Map.of(
                Branch.class.getName() + "/overridden/Idempotent/datasource", "loans",
                Configured.class.getName() + "/Idempotent/datasource", "lending");
        try (LogBook log = LogBook.open();
                Application application = Pools.start(overrides, Branch.class, Configured.class)) {
            assertThat(application.bean(Monitoring.class).operations())
                    .extracting(Monitoring.Deployed::operation, Monitoring.Deployed::store)
                    .containsExactly(
                            tuple("beforeClassOverride", "database:loans"),
                            tuple("inherited", "database:loans"),
                            tuple("ofClassOverride", "database:lending"),
                            tuple("ofInterface", "database:lending"),
                            tuple("ofMethod", "database"),
                            tuple("overridden", "database:loans"));
            assertThat(log.warnings()).isEmpty();

            Path file =
                    Files.writeString(directory.resolve("operations.txt"), "operation inherited\n  store: database");
            assertThatThrownBy(() -> DeployedOperations.assertUnchanged(file))
                    .hasMessageContaining("+ datasource: loans");
        }
    }

    @Test
    void namingOnlyTheDefaultDatasource_changesNothing() {
        try (Application application = Pools.start(Map.of(), Shelf.class, SeveralDatasourcesTest.Services.class)) {
            assertThat(application.bean(Monitoring.class).stores()).containsOnlyKeys("database");
            assertThat(application.bean(MeterRegistry.class).getMeters())
                    .filteredOn(meter -> meter.getId().toString().contains("datasource"))
                    .extracting(meter -> meter.getId().getName())
                    .containsExactly("idempotent.datasource.up");
        }
    }

    @Test
    void gaugeOfANamedDatasource_dropsWithItsHealth() {
        try (Application application =
                Pools.start(lendingIn("loans"), Desk.class, SeveralDatasourcesTest.Services.class)) {
            Monitoring monitoring = application.bean(Monitoring.class);
            Gauge up = application
                    .bean(MeterRegistry.class)
                    .get("idempotent.datasource.up")
                    .tag("idempotent.datasource", "loans")
                    .gauge();
            assertThat(up.value()).isOne();

            loans.goDown();
            Eventually.holds(Duration.ofMinutes(1), () -> monitoring.stores().get("database:loans") == State.DOWN);
            assertThat(up.value()).isZero();
        }
    }

    @Test
    void unknownName_failsDeployment_orTheBuilder() {
        assertThatThrownBy(() -> Pools.start(lendingIn("lones"), Desk.class))
                .hasStackTraceContaining("IDEMPOTENT-202 datasource 'lones': an operation names 'lones'");

        try (Application application = Pools.start(Map.of())) {
            OperationBuilder<Void> builder = application.bean(Idempotency.class).operation("late");
            assertThatThrownBy(builder.datasource("lones")::build)
                    .isInstanceOf(InvalidOperationException.class)
                    .hasMessageContaining("IDEMPOTENT-202 datasource 'lones'");
            assertThat(application.bean(Monitoring.class).stores()).containsOnlyKeys("database");

            builder.datasource("loans").build();
            assertThat(application.bean(Monitoring.class).stores()).containsEntry("database:loans", State.UP);
        }
    }

    @Test
    void defaultDatasource_isNotNeeded() throws Exception {
        try (LogBook log = LogBook.open();
                Application application =
                        Pools.start(lendingIn("loans", "idempotent.datasource", ""), Desk.class, Shelf.class)) {
            assertThat(application.bean(Desk.class).lend("1"))
                    .isEqualTo(application.bean(Desk.class).lend("1"));
            application.bean(Shelf.class).shelve("1");

            assertThat(List.of(loans.records("lend"), books.records("shelve"))).containsOnly(1L);
            assertThat(application
                            .bean(IdempotencyRecords.class)
                            .find("shelve", Optional.empty(), Optional.empty(), "1"))
                    .isPresent();
            assertThatThrownBy(application.bean(Idempotency.class).operation("unnamed")::build)
                    .hasMessageContaining("IDEMPOTENT-622");
            assertThat(log.warnings()).isEmpty();
        }
    }

    @ApplicationScoped
    static class Receipts {
        @Inject
        DocumentNumbers numbers;

        @Transactional
        @Idempotent(key = "#{id}")
        @IdempotencyDatasource("loans")
        public long issue(String id) {
            loans.write(id);
            return numbers.next("receipt");
        }
    }

    @Test
    void documentNumbers_comeFromTheDefaultDatasource() {
        assertThatThrownBy(() -> Pools.start(NO_DEFAULT, Receipts.class))
                .hasStackTraceContaining("IDEMPOTENT-621 " + Receipts.class.getName() + ": injects DocumentNumbers");

        try (Application application = Pools.start(Map.of(), Receipts.class)) {
            assertThat(application.bean(Receipts.class).issue("1")).isOne();
            assertThat(books.count("idempotency_series WHERE series = 'receipt'"))
                    .isOne();
        }
    }

    @Test
    void builder_startsTheLibrary_ifNothingElseNamesAStore() throws Exception {
        try (Application application = Pools.start(NO_DEFAULT)) {
            Monitoring monitoring = application.bean(Monitoring.class);
            assertThat(monitoring.stores()).isEmpty();

            IdempotentOperation<String> lend = application
                    .bean(Idempotency.class)
                    .operation("lend", String.class)
                    .datasource("loans")
                    .build();

            assertThat(lend.key("1").call(() -> loans.write("1")))
                    .isEqualTo(lend.key("1").call(() -> loans.write("1")));
            assertThat(monitoring.stores()).containsEntry("database:loans", State.UP);
        }
    }

    @Test
    void memoryStore_replacesNamedDatasources() {
        try (Application application =
                Pools.start(lendingIn("java:app/jdbc/loans", "idempotent.store", "memory"), Desk.class)) {
            assertThat(application.bean(Desk.class).lend("1"))
                    .isEqualTo(application.bean(Desk.class).lend("1"));
        }
    }

    @Test
    void databaseThatIsDownAtStartup_isOpenedWhenItResponds() {
        loans.goDown();
        try (LogBook log = LogBook.open();
                Application application = Pools.start(lendingIn("loans"), Desk.class, Shelf.class)) {
            Desk desk = application.bean(Desk.class);
            application.bean(Shelf.class).shelve("1");
            assertThatThrownBy(() -> desk.lend("1")).isInstanceOf(StoreUnavailableException.class);
            assertThat(application.bean(Monitoring.class).stores()).containsEntry("database", State.DEGRADED);
            assertThat(log.said()).anyMatch(line -> line.startsWith("IDEMPOTENT-261 datasource 'loans'"));
            assertThat(log.activity())
                    .anyMatch(line -> line.endsWith("at books; a database that is not available yet at loans"));

            loans.recover();

            Eventually.holds(
                    Duration.ofSeconds(60),
                    () -> log.activity().stream().anyMatch(line -> line.contains("now also uses")));
            assertThat(desk.lend("1")).isEqualTo(desk.lend("1"));
        }
    }

    @Test
    void onlyDatasource_thatIsDownAtStartup_stillFailsDeployment() {
        books.goDown();

        assertThatThrownBy(() -> Pools.start(Map.of(), Desk.class))
                .hasStackTraceContaining("IDEMPOTENT-202 idempotent.datasource");
    }

    /** Deploys a release that lends once, and returns its warnings. */
    private static List<String> release(Map<String, String> settings) {
        try (LogBook log = LogBook.open();
                Application application = Pools.start(settings, Desk.class)) {
            application.bean(Desk.class).lend("1");
            return log.warnings();
        }
    }

    @Test
    void movedOperation_isRejected_untilItIsRestoredOrSuppressed() {
        assertThat(release(Map.of())).isEmpty();

        for (int startup = 0; startup < 2; startup++) {
            assertThatThrownBy(() -> release(lendingIn("loans")))
                    .hasMessageContainingAll(
                            "IDEMPOTENT-623 operation 'lend'", "to the datasource 'loans'", "left in 'books'");
        }
        assertThat(release(lendingIn("loans", "idempotent.suppress-checks", "lend:623")))
                .isEmpty();

        // The application no longer opens the database in which the operation has run meanwhile.
        assertThatThrownBy(() -> release(Map.of())).hasMessageContainingAll("IDEMPOTENT-380", "the datasource");
        assertThat(release(Map.of("idempotent.suppress-checks", "lend:380"))).isEmpty();
        assertThat(release(Map.of())).isEmpty();
    }

    @Test
    void anotherNameForTheSameDatabase_isNoMove() {
        assertThat(release(Map.of("idempotent.datasource", "loans"))).isEmpty();
        assertThat(release(lendingIn("lending", "idempotent.datasource", "loans")))
                .isEmpty();
        assertThat(release(lendingIn("loans"))).isEmpty();

        assertThat(loans.records("lend")).isOne();
    }

    @Test
    void movedProgrammaticOperation_isRejected() throws Exception {
        try (Application application = Pools.start(Map.of())) {
            application
                    .bean(Idempotency.class)
                    .operation("import")
                    .build()
                    .key("1")
                    .run(() -> {});
        }
        try (Application application = Pools.start(Map.of())) {
            OperationBuilder<Void> moved =
                    application.bean(Idempotency.class).operation("import").datasource("loans");

            assertThatThrownBy(moved::build).hasMessageContaining("IDEMPOTENT-623 operation 'import'");
            assertThatThrownBy(moved::build).hasMessageContaining("IDEMPOTENT-623");
        }
    }

    @ApplicationScoped
    static class OneTenant implements TenantDatabases, TenantResolver {
        @Override
        public Collection<String> tenants() {
            return List.of("a");
        }

        @Override
        public <T> T callAs(String tenant, Callable<T> task) throws Exception {
            return task.call();
        }

        @Override
        public Optional<String> tenant() {
            return Optional.of("a");
        }
    }

    @Test
    void databasePerTenant_failsDeployment() {
        assertThatThrownBy(() -> Pools.start(lendingIn("loans"), Desk.class, OneTenant.class))
                .hasStackTraceContaining("IDEMPOTENT-621")
                .hasStackTraceContaining("TenantDatabases lists and routes only");
    }

    @ApplicationScoped
    @IdempotencyDatasource("books")
    static class Cache {
        @Idempotent(name = "refresh", key = "#{id}", durability = Durability.VOLATILE)
        public void refresh(String id) {}
    }

    @Test
    void redis_isInFrontOfEachDatabase_butReplacesNoneInSilence() {
        try (RedisProcess redis = RedisProcess.started()) {
            String address = "idempotent.redis.address";
            String first;
            try (Application application = Pools.start(lendingIn("books", address, redis.address()), Desk.class)) {
                first = application.bean(Desk.class).lend("1");
            }
            try (Application application = Pools.start(
                    lendingIn("loans", address, redis.address(), "idempotent.suppress-checks", "*:623"), Desk.class)) {
                Desk moved = application.bean(Desk.class);
                assertThat(moved.lend("1")).isNotEqualTo(first).isEqualTo(moved.lend("1"));
                assertThat(loans.records("lend")).isOne();
            }
            Map<String, String> settings =
                    Map.of("idempotent.datasource", "", address, redis.address(), "idempotent.suppress-checks", "");
            assertThatThrownBy(() -> Pools.start(settings, Desk.class, Shelf.class, Cache.class)
                            .close())
                    .hasMessageContainingAll(
                            "IDEMPOTENT-624",
                            "#lend",
                            "its records do not commit with its writes",
                            "set durability = VOLATILE");
        }
    }

    @Test
    void groups_formOnANamedDatasource_andNeverSpanTwo() {
        Pools.close();
        Pools.open(TestDatabase.POSTGRESQL);
        Map<String, String> settings = lendingIn("loans", "idempotent.sql.group-reservations", "true");
        try (LogBook log = LogBook.open();
                Application application = Pools.start(settings, Desk.class, Shelf.class)) {
            Desk desk = application.bean(Desk.class);
            Shelf shelf = application.bean(Shelf.class);
            // Slow inserts make concurrent reservations queue up.
            List.of(books, loans)
                    .forEach(pool ->
                            pool.execute("ALTER TABLE idempotency_reservation ADD CHECK (pg_sleep(0.03) IS NOT NULL)"));

            Concurrently.call(32, call -> desk.lend("A-" + call));
            assertThat(log.said()).anyMatch(line -> line.startsWith("A group of"));

            IntFunction<String> mixed =
                    call -> call % 2 == 0 ? desk.lend("B-" + call / 2) : shelf.shelve("B-" + call / 2);
            List<String> results = Concurrently.call(32, mixed);
            assertThat(Concurrently.call(32, mixed)).isEqualTo(results).doesNotHaveDuplicates();
            assertThat(List.of(loans.records("lend"), books.records("shelve"), books.count("entry")))
                    .containsExactly(48L, 16L, 16L);
            assertThat(List.of(books.records("lend"), loans.records("shelve"))).containsOnly(0L);
        }
    }
}
