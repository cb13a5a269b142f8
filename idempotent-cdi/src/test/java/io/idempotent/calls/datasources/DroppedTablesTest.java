// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.calls.datasources;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicInteger;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import jakarta.transaction.Transactional;

import io.agroal.api.AgroalDataSource;
import io.idempotent.Idempotency;
import io.idempotent.Idempotent;
import io.idempotent.InDoubtException;
import io.idempotent.testing.Application;
import io.idempotent.testing.Jpa;
import io.idempotent.testing.JtaServer;
import io.idempotent.testing.LogBook;
import io.idempotent.testing.OnDatabases;
import io.idempotent.testing.RedisProcess;
import io.idempotent.testing.TestDatabase;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** An application restarts with {@code drop-and-create}, so its ids begin again. */
@OnDatabases({TestDatabase.H2, TestDatabase.POSTGRESQL, TestDatabase.MARIADB, TestDatabase.HSQLDB})
@Tag("slow")
class DroppedTablesTest {
    private static final String ACTION = "jakarta.persistence.schema-generation.database.action";
    private static final Map<String, String> DROP = Map.of(ACTION, "drop-and-create");
    private static final String KEPT = "IDEMPOTENT-906";

    private final TestDatabase database;
    private final String url;
    private final Map<String, String> settings = new HashMap<>(Map.of("idempotent.datasource", "default"));

    @AutoClose
    private final LogBook log = LogBook.open();

    DroppedTablesTest(TestDatabase database) {
        this.database = database;
        this.url = database.newUrl();
    }

    @Entity(name = "Parcel")
    @Table(name = "parcel")
    public static class Parcel {
        @Id
        long id;
    }

    @Entity(name = "Invoice")
    @Table(name = "invoice")
    public static class Invoice {
        @Id
        long id;
    }

    @ApplicationScoped
    static class Shipping {
        @Inject
        Idempotency idempotency;

        @Transactional(rollbackOn = Exception.class)
        @Idempotent(
                name = "ship",
                key = "#{order}",
                payload = {})
        void ship(long order, Runnable work) {
            work.run();
        }

        void label(long order, Runnable work) throws Exception {
            idempotency.operation("label").build().key(order).run(work::run);
        }
    }

    @ApplicationScoped
    static class Billing {
        @Transactional(rollbackOn = Exception.class)
        @Idempotent(
                name = "bill",
                key = "#{order}",
                payload = {})
        void bill(long order, Runnable work) {
            work.run();
        }
    }

    private interface Visit {
        void run(Application application) throws Exception;
    }

    private void start(String name, Class<?> bean, Visit visit) throws Exception {
        settings.put("quarkus.application.name", name);
        try (Application application = Application.startNode(database, JtaServer.pool(url, 5), settings, bean)) {
            visit.run(application);
        }
    }

    /** Runs the work while a unit exists. */
    private static void withUnit(
            Jpa provider, String url, Map<String, String> properties, Class<?> entity, Callable<?> work)
            throws Exception {
        try (AgroalDataSource source = JtaServer.pool(url, 5);
                EntityManagerFactory _ = provider.on(source, properties, entity)) {
            work.call();
        }
    }

    /** Starts the shop, ships order 1 twice, and returns how often that has run. */
    private int ship(String name, Jpa provider, Map<String, String> properties) throws Exception {
        AtomicInteger runs = new AtomicInteger();
        withUnit(provider, url, properties, Parcel.class, () -> {
            start(name, Shipping.class, application -> {
                for (int call = 0; call < 2; call++) {
                    application.bean(Shipping.class).ship(1, () -> {
                        runs.incrementAndGet();
                        application.execute("INSERT INTO parcel (id) VALUES (1)");
                    });
                }
            });
            return true;
        });
        return runs.get();
    }

    private int ship() throws Exception {
        return ship("shop", Jpa.HIBERNATE, DROP);
    }

    @ParameterizedTest
    @CsvSource({
        "HIBERNATE, " + ACTION + ", drop-and-create",
        "HIBERNATE, hibernate.hbm2ddl.auto, create",
        "HIBERNATE, hibernate.hbm2ddl.auto, create-drop",
        "ECLIPSELINK, " + ACTION + ", drop-and-create"
    })
    void recordsGoWithTheTables(Jpa provider, String property, String value) throws Exception {
        assertThat(ship("shop-1.0", provider, Map.of(property, value))).isOne();
        assertThat(ship("shop-1.1", provider, Map.of(property, value))).isOne();

        assertThat(log.activity())
                .filteredOn(line -> line.contains("finished records: 1"))
                .hasSize(1);
        assertThat(log.warnings()).noneMatch(warning -> warning.startsWith(KEPT));
    }

    @ParameterizedTest
    @EnumSource(names = {"HIBERNATE", "ECLIPSELINK"})
    void rowsOfALoadScript_doNotHideTheDrop(Jpa provider) throws Exception {
        Map<String, String> loading =
                Map.of(ACTION, "drop-and-create", "jakarta.persistence.sql-load-script-source", "parcels.sql");
        ship("shop", provider, loading);

        assertThat(ship("shop", provider, loading)).isOne();
    }

    /** With its own property, EclipseLink waits for the unit's first use. */
    @Test
    void unitThatHasNotDroppedYet_keepsTheRecords() throws Exception {
        Map<String, String> late = Map.of("eclipselink.ddl-generation", "drop-and-create-tables");
        Map<String, String> early = new HashMap<>(late);
        early.put("eclipselink.deploy-on-startup", "true");
        ship("shop", Jpa.ECLIPSELINK, early);

        assertThat(ship("shop", Jpa.ECLIPSELINK, late)).isZero();
        assertThat(log.warnings())
                .anyMatch(warning -> warning.startsWith(KEPT) && warning.contains("deploy-on-startup"));
        assertThat(ship("shop", Jpa.ECLIPSELINK, early)).isOne();
    }

    @Test
    void unitThatOnlyCreates_keepsTheRecords_evenIfItsTablesAreEmpty() throws Exception {
        ship();
        start("shop", Shipping.class, application -> application.execute("DROP TABLE parcel"));

        assertThat(ship("shop", Jpa.HIBERNATE, Map.of(ACTION, "create"))).isZero();
    }

    /** The drop script has no effect, as if the user lacked the privilege. The load script fails on its own rows. */
    @Test
    void dropThatFails_keepsTheRecords() throws Exception {
        Map<String, String> failing = Map.of(
                ACTION,
                "drop-and-create",
                "jakarta.persistence.sql-load-script-source",
                "parcels.sql",
                "jakarta.persistence.schema-generation.drop-source",
                "script",
                "jakarta.persistence.schema-generation.drop-script-source",
                "parcels.sql");
        assertThat(ship("shop", Jpa.HIBERNATE, failing)).isOne();

        assertThat(ship("shop", Jpa.HIBERNATE, failing)).isZero();
        assertThat(log.warnings()).anyMatch(warning -> warning.startsWith(KEPT) && warning.contains("[parcel]"));
    }

    @Test
    void secondUnitThatKeepsItsTables_keepsTheRecords() throws Exception {
        ship();

        withUnit(
                Jpa.HIBERNATE,
                url,
                Map.of(ACTION, "create"),
                Invoice.class,
                () -> assertThat(ship()).isZero());
        assertThat(log.warnings()).anyMatch(warning -> warning.startsWith(KEPT));
        withUnit(
                Jpa.HIBERNATE,
                url,
                DROP,
                Invoice.class,
                () -> assertThat(ship()).isOne());
    }

    @Test
    void unitInAnotherDatabase_hasNoSay() throws Exception {
        String other = TestDatabase.H2.newUrl();
        ship();

        withUnit(
                Jpa.HIBERNATE,
                other,
                Map.of(ACTION, "create"),
                Invoice.class,
                () -> assertThat(ship()).isOne());
        withUnit(
                Jpa.HIBERNATE,
                other,
                DROP,
                Parcel.class,
                () -> assertThat(ship("shop", Jpa.HIBERNATE, Map.of())).isZero());
        assertThat(log.warnings()).noneMatch(warning -> warning.startsWith(KEPT));
    }

    @Test
    void otherApplication_keepsItsRecords() throws Exception {
        AtomicInteger bills = new AtomicInteger();
        Visit bill = application -> application.bean(Billing.class).bill(1, bills::incrementAndGet);
        start("billing", Billing.class, bill);
        ship();

        assertThat(ship()).isOne();
        start("billing", Billing.class, bill);
        assertThat(bills).hasValue(1);
    }

    @Test
    void operationOfTwoApplications_keepsItsRecords() throws Exception {
        ship("worker", Jpa.HIBERNATE, DROP);

        assertThat(ship()).isZero();
        assertThat(log.warnings()).anyMatch(warning -> warning.startsWith(KEPT) && warning.contains("[ship]"));
    }

    @Test
    void callInDoubt_keepsItsRecord() throws Exception {
        ship();
        start(
                "shop",
                Shipping.class,
                application -> application.execute(
                        "UPDATE idempotency_reservation SET state = 'D', recovery = 'D', result = NULL, doubt_reason = 'F',"
                                + " doubt_at = reserved_at"));

        assertThatThrownBy(this::ship).isInstanceOf(InDoubtException.class);
    }

    @Test
    void operationOfABuilder_losesItsRecordsOnce() throws Exception {
        AtomicInteger labels = new AtomicInteger();
        Callable<?> labelTwice = () -> {
            start("shop", Shipping.class, application -> {
                application.bean(Shipping.class).label(1, labels::incrementAndGet);
                application.bean(Shipping.class).label(1, labels::incrementAndGet);
            });
            return true;
        };

        withUnit(Jpa.HIBERNATE, url, DROP, Parcel.class, labelTwice);
        withUnit(Jpa.HIBERNATE, url, DROP, Parcel.class, labelTwice);

        assertThat(labels).hasValue(2);
    }

    @Test
    void redisInFront_doesNotSkipTheNewWork() throws Exception {
        try (RedisProcess redis = RedisProcess.started()) {
            settings.put("idempotent.redis.address", redis.address());
            ship();

            assertThat(ship()).isOne();
        }
    }
}
