// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.calls.results;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.sql.DataSource;

import jakarta.annotation.PreDestroy;
import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.persistence.CollectionTable;
import jakarta.persistence.Column;
import jakarta.persistence.ElementCollection;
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
import io.idempotent.spi.TenantResolver;
import io.idempotent.testing.Application;
import io.idempotent.testing.Jpa;
import io.idempotent.testing.JtaServer;
import io.idempotent.testing.TestDatabase;
import org.eclipse.persistence.indirection.IndirectContainer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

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

        @ElementCollection
        @CollectionTable(name = "note", joinColumns = @JoinColumn(name = "basket"))
        @Column(name = "text")
        public List<String> notes = new ArrayList<>();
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
        @Idempotent(name = "add-to-view", key = "#{name}")
        public List<Item> addAndView(String name) {
            return Collections.unmodifiableList(persistItem(name).items);
        }

        @Transactional
        @Idempotent(name = "remove-basket", key = "#{id}")
        public List<String> remove(long id) {
            EntityManager manager = factory.createEntityManager();
            Basket basket = manager.find(Basket.class, id);
            manager.remove(basket);
            return basket.notes;
        }

        @Transactional
        public int countItems() {
            return factory.createEntityManager().find(Basket.class, 1L).items.size();
        }

        Basket persistItem(String name) {
            EntityManager manager = factory.createEntityManager();
            Basket basket = manager.find(Basket.class, 1L);
            Item item = new Item();
            item.name = name;
            item.basket = 1;
            manager.persist(item);
            return basket;
        }
    }

    /** The test plays the container, which commits an EJB's transaction after all interceptors. */
    @Stateless
    @ApplicationScoped
    static class BasketEjb {
        @Inject
        Baskets baskets;

        @TransactionAttribute(TransactionAttributeType.REQUIRES_NEW)
        @Idempotent(name = "add-in-ejb", key = "#{name}")
        public Basket add(String name) {
            return baskets.persistItem(name);
        }
    }

    @ApplicationScoped
    static class Tenants implements TenantResolver {
        private volatile Optional<String> current = Optional.empty();

        void enter(Optional<String> tenant) {
            current = tenant;
        }

        @Override
        public Optional<String> tenant() {
            return current;
        }
    }

    @BeforeEach
    void start() {
        AgroalDataSource pool = JtaServer.pool(TestDatabase.H2.newUrl(), 60);
        application = Application.start(
                TestDatabase.H2,
                pool,
                Map.of("idempotent.datasource", "default"),
                Baskets.class,
                BasketEjb.class,
                Tenants.class);
        application.execute("CREATE TABLE basket (id BIGINT PRIMARY KEY)");
        application.execute("CREATE TABLE item (name VARCHAR(20) PRIMARY KEY, basket BIGINT)");
        application.execute("CREATE TABLE note (text VARCHAR(20), basket BIGINT)");
        application.execute("INSERT INTO note VALUES ('fragile', 1)");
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
    void viewOfTheList_hasTheNewRow_asHaveItsReplayAndLaterReaders() {
        assertThat(names(baskets.addAndView("tea"))).containsExactly("tea");
        assertThat(names(baskets.addAndView("tea"))).containsExactly("tea");
        assertThat(baskets.countItems()).isOne();
    }

    @Test
    void listOfARemovedEntity_hasTheRowsThatTheFlushDeletes_asHasItsReplay() {
        assertThat(new ArrayList<>(baskets.remove(1))).containsExactly("fragile");
        assertThat(application.number("SELECT COUNT(*) FROM note")).isZero();
        assertThat(baskets.remove(1)).containsExactly("fragile");
    }

    /** An interceptor that sets the tenant for a routing datasource has cleared it by the commit. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void resultOfAnEjb_isLoadedBeforeTheCommit_onlyIfItsCallHasATenant(boolean hasTenant) throws Exception {
        application.bean(Tenants.class).enter(Optional.of("north").filter(any -> hasTenant));
        UserTransaction transaction = com.arjuna.ats.jta.UserTransaction.userTransaction();

        transaction.begin();
        Basket basket = application.bean(BasketEjb.class).add("tea");
        boolean isLoaded = ((IndirectContainer<?>) basket.items).isInstantiated();
        transaction.commit();

        assertThat(isLoaded).isEqualTo(hasTenant);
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
