// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.calls.results;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import javax.sql.DataSource;

import jakarta.annotation.PreDestroy;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.Id;
import jakarta.persistence.JoinColumn;
import jakarta.persistence.OneToMany;
import jakarta.transaction.Transactional;
import jakarta.transaction.UserTransaction;

import io.agroal.api.AgroalDataSource;
import io.idempotent.IdempotencyException;
import io.idempotent.Idempotent;
import io.idempotent.Refusal;
import io.idempotent.testing.Application;
import io.idempotent.testing.Jpa;
import io.idempotent.testing.JtaServer;
import io.idempotent.testing.TestDatabase;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/** A method adds a row to a lazy list of EclipseLink without touching that list, and returns the list or its owner. */
@Tag("slow")
public class LazyListTest {
    private Application application;
    private Baskets baskets;

    @Entity(name = "Basket")
    public static class Basket {
        @Id
        public long id;

        @OneToMany
        @JoinColumn(name = "basket", insertable = false, updatable = false)
        public List<Item> items = new ArrayList<>();
    }

    @Entity(name = "Item")
    public static class Item {
        @Id
        public String name;

        public long basket;
    }

    @ApplicationScoped
    static class Baskets {
        @Inject
        DataSource source;

        private EntityManagerFactory factory;

        void open() {
            factory = Jpa.ECLIPSELINK.on(source, Basket.class, Item.class);
        }

        @PreDestroy
        void close() {
            factory.close();
        }

        @Transactional
        @Idempotent(name = "add-item", key = "#{name}")
        public Basket add(String name, Runnable meanwhile) {
            Basket basket = persistItem(name);
            meanwhile.run();
            return basket;
        }

        @Transactional
        @Idempotent(name = "add-to-list", key = "#{name}")
        public List<Item> addAndList(String name) {
            return persistItem(name).items;
        }

        @Transactional
        public int countItems() {
            return factory.createEntityManager().find(Basket.class, 1L).items.size();
        }

        private Basket persistItem(String name) {
            EntityManager manager = factory.createEntityManager();
            Basket basket = manager.find(Basket.class, 1L);
            Item item = new Item();
            item.name = name;
            item.basket = 1;
            manager.persist(item);
            return basket;
        }
    }

    @BeforeEach
    void start() {
        AgroalDataSource pool = JtaServer.pool(TestDatabase.H2.newUrl(), 60);
        application =
                Application.start(TestDatabase.H2, pool, Map.of("idempotent.datasource", "default"), Baskets.class);
        application.execute("CREATE TABLE basket (id BIGINT PRIMARY KEY)");
        application.execute("CREATE TABLE item (name VARCHAR(20) PRIMARY KEY, basket BIGINT)");
        application.execute("INSERT INTO basket VALUES (1)");
        baskets = application.bean(Baskets.class);
        baskets.open();
    }

    @AfterEach
    void stop() {
        application.close();
    }

    @Test
    void resultAndReplay_haveTheNewRow_afterOneUpdateOfTheRecord() {
        application.execute("SET QUERY_STATISTICS TRUE");

        assertThat(add("tea")).containsExactly("tea");
        assertThat(application.number("SELECT SUM(execution_count) FROM information_schema.query_statistics"
                        + " WHERE sql_statement LIKE 'UPDATE%idempotency_reservation%'"))
                .isOne();
        assertThat(add("milk")).containsExactlyInAnyOrder("tea", "milk");
        assertThat(add("tea")).containsExactly("tea");
    }

    @Test
    void listThatIsItselfTheResult_hasTheNewRow_asHaveItsReplayAndTheSharedCache() {
        assertThat(names(baskets.addAndList("tea"))).containsExactly("tea");
        assertThat(names(baskets.addAndList("milk"))).containsExactlyInAnyOrder("tea", "milk");
        assertThat(names(baskets.addAndList("tea"))).containsExactly("tea");
        assertThat(baskets.countItems()).isEqualTo(2);
    }

    @Test
    void callThatHasLostItsKey_isStillRejected_andRollsBack() {
        Runnable loseKey = () -> application.execute("DELETE FROM idempotency_reservation");

        assertThatExceptionOfType(IdempotencyException.class)
                .isThrownBy(() -> baskets.add("tea", loseKey))
                .matches(rejection -> rejection.refusal() == Refusal.LEASE_LOST);
        assertThat(application.number("SELECT COUNT(*) FROM item")).isZero();
    }

    @Test
    void duplicateInTheCallersTransaction_stillGetsItsReplay() throws Exception {
        UserTransaction transaction = com.arjuna.ats.jta.UserTransaction.userTransaction();

        transaction.begin();
        List<String> first = add("tea");
        List<String> again = add("tea");
        transaction.commit();

        assertThat(again).isEqualTo(first);
        assertThat(application.number("SELECT COUNT(*) FROM item")).isOne();
    }

    private List<String> add(String name) {
        return names(baskets.add(name, () -> {}).items);
    }

    private static List<String> names(List<Item> items) {
        return new ArrayList<>(items).stream().map(item -> item.name).toList();
    }
}
