// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.calls.locks;

import java.util.Map;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.Id;
import jakarta.transaction.Transactional;

import io.agroal.api.AgroalDataSource;
import io.idempotent.Idempotent;
import io.idempotent.WhenSucceeded;
import io.idempotent.testing.Application;
import io.idempotent.testing.Jpa;
import io.idempotent.testing.JtaServer;
import io.idempotent.testing.TestDatabase;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** Work under a lock sees what another node has written, although EclipseLink caches every entity by default. */
class SharedCacheTest {
    private final AgroalDataSource source = JtaServer.pool(TestDatabase.H2.newUrl(), 10);

    @AutoClose
    private final Application application =
            Application.start(TestDatabase.H2, source, Map.of("idempotent.datasource", "default"), Store.class);

    @AutoClose
    private final EntityManagerFactory factory = Jpa.ECLIPSELINK.on(source, Stock.class);

    private final Store store = application.bean(Store.class);

    @Entity(name = "Stock")
    public static class Stock {
        @Id
        long id;

        int amount;
    }

    @ApplicationScoped
    static class Store {
        @Transactional(rollbackOn = Exception.class)
        @Idempotent(
                name = "lock",
                key = "stock",
                payload = {},
                whenSucceeded = WhenSucceeded.RUN_AGAIN)
        void locked(Runnable work) {
            work.run();
        }

        @Transactional(rollbackOn = Exception.class)
        @Idempotent(
                name = "job",
                key = "stock",
                payload = {},
                period = "PT1H")
        void job(Runnable work) {
            work.run();
        }

        @Transactional(rollbackOn = Exception.class)
        @Idempotent(name = "once", key = "#{id}")
        void once(String id) {}
    }

    @BeforeEach
    void cacheTheStock() {
        application.execute("CREATE TABLE stock (id BIGINT PRIMARY KEY, amount INT)");
        application.execute("INSERT INTO stock VALUES (1, 0)");
        try (EntityManager entities = factory.createEntityManager()) {
            entities.find(Stock.class, 1L);
        }
    }

    private void addOne() {
        try (EntityManager entities = factory.createEntityManager()) {
            entities.find(Stock.class, 1L).amount++;
            entities.flush();
        }
    }

    private void addOneOnAnotherNode() {
        application.execute("UPDATE stock SET amount = amount + 1");
    }

    @Test
    void lock_losesNoUpdate() {
        for (int turn = 0; turn < 20; turn++) {
            addOneOnAnotherNode();
            store.locked(this::addOne);
        }

        assertThat(application.number("SELECT amount FROM stock")).isEqualTo(40);
    }

    @Test
    void job_losesNoUpdate() {
        addOneOnAnotherNode();

        store.job(this::addOne);

        assertThat(application.number("SELECT amount FROM stock")).isEqualTo(2);
    }

    @Test
    void ordinaryCall_leavesTheCacheAlone() {
        store.once("a");

        assertThat(factory.getCache().contains(Stock.class, 1L)).isTrue();
    }
}
