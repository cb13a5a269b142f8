// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.junit.internal;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import javax.sql.DataSource;

import jakarta.enterprise.inject.spi.CDI;
import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.TransactionRequiredException;
import jakarta.transaction.Synchronization;
import jakarta.transaction.TransactionSynchronizationRegistry;

import org.hibernate.jpa.HibernatePersistenceProvider;

/** Runs the application's persistence units on the test's database. It is thread-safe. */
final class JpaUnits {
    private static final Set<String> NEED_TRANSACTION = Set.of("persist", "merge", "remove", "refresh");

    private static final String HIBERNATE_DDL = "hibernate.hbm2ddl.auto";
    private static final String SCANNERS = "META-INF/services/org.hibernate.boot.archive.scan.spi.ScannerFactory";

    private final DataSource database;
    private final Optional<Object> validatorFactory;
    private final KitOptions options;
    private final Map<String, UnitDescriptor> units = UnitDescriptor.all();
    private final Map<String, EntityManagerFactory> factories = new ConcurrentHashMap<>();

    JpaUnits(DataSource database, Optional<Object> validatorFactory, KitOptions options) {
        this.database = database;
        this.validatorFactory = validatorFactory;
        this.options = options;
    }

    void openAll() {
        units.keySet().forEach(this::factory);
    }

    void openThoseThatCreateTables() {
        units.values().stream()
                .filter(unit ->
                        createsTables(unit) || "update".equals(unit.properties().get(HIBERNATE_DDL)))
                .map(UnitDescriptor::name)
                .forEach(this::factory);
    }

    private boolean createsTables(UnitDescriptor unit) {
        return unit.asksToCreate(UnitDescriptor.SCHEMA_ACTION)
                || unit.asksToCreate(options.usesEclipseLink() ? EclipseLinkUnits.DDL_GENERATION : HIBERNATE_DDL);
    }

    /** The empty name stands for the only unit. */
    EntityManagerFactory factory(String name) {
        UnitDescriptor unit =
                name.isEmpty() && units.size() == 1 ? units.values().iterator().next() : units.get(name);
        if (unit == null) {
            throw new IllegalStateException("There is no persistence unit '" + name + "'; add it to"
                    + " META-INF/persistence.xml, or set 'unitName' to one of " + units.keySet());
        }
        // A startup observer may open the unit in its transaction. Hibernate's DDL would wait for that transaction's
        // locks.
        return factories.computeIfAbsent(unit.name(), any -> Transactions.whileSuspended(() -> open(unit)));
    }

    private EntityManagerFactory open(UnitDescriptor unit) {
        Map<String, Object> services = new HashMap<>();
        services.put("jakarta.persistence.bean.manager", CDI.current().getBeanManager());
        validatorFactory.ifPresentOrElse(
                factory -> services.put("jakarta.persistence.validation.factory", factory),
                () -> services.put("jakarta.persistence.validation.mode", "NONE"));
        return options.usesEclipseLink()
                ? EclipseLinkUnits.open(unit, database, services)
                : openWithHibernate(unit, services);
    }

    private EntityManagerFactory openWithHibernate(UnitDescriptor unit, Map<String, Object> services) {
        Map<String, Object> overrides = new HashMap<>(services);
        overrides.put("jakarta.persistence.provider", HibernatePersistenceProvider.class.getName());
        overrides.put("jakarta.persistence.transactionType", unit.isJta() ? "JTA" : "RESOURCE_LOCAL");
        overrides.put(
                unit.isJta() ? "jakarta.persistence.jtaDataSource" : "jakarta.persistence.nonJtaDataSource", database);
        overrides.put("hibernate.transaction.jta.platform", "JBossTS");
        overrides.put("hibernate.dialect", "");
        if (!createsTables(unit)) {
            overrides.put(UnitDescriptor.SCHEMA_ACTION, "update");
        }
        if (options.runsEjbs() && !unit.findMissingJars().isEmpty()) {
            UnitInfo info = UnitInfo.of(unit, HibernatePersistenceProvider.class.getName(), database);
            return new HibernatePersistenceProvider().createContainerEntityManagerFactory(info, overrides);
        }
        if (!hibernateScans()) {
            overrides.put("hibernate.loaded_classes", unit.unlistedClasses());
        }
        return new HibernatePersistenceProvider().createEntityManagerFactory(unit.name(), overrides);
    }

    /** Returns whether Hibernate finds unlisted entities itself. From version 7 on, that takes an additional jar. */
    private static boolean hibernateScans() {
        return ProjectClasses.exists("org.hibernate.boot.archive.scan.internal.StandardScanner")
                || Thread.currentThread().getContextClassLoader().getResource(SCANNERS) != null;
    }

    /** Returns an entity manager that has one persistence context per transaction, as a server's does. */
    EntityManager entityManager(String unit) {
        return Proxies.of(EntityManager.class, method -> {
            if (Transactions.isActive()) {
                return ofTransaction(factory(unit));
            }
            if (NEED_TRANSACTION.contains(method.getName())) {
                throw new TransactionRequiredException(
                        method.getName() + " needs a transaction; add @Transactional to the bean's method");
            }
            // It stays open for the query that it may return, and holds no connection between statements.
            return factory(unit).createEntityManager();
        });
    }

    private static EntityManager ofTransaction(EntityManagerFactory factory) {
        TransactionSynchronizationRegistry transaction = Transactions.registry();
        if (transaction.getResource(factory) instanceof EntityManager known) {
            return known;
        }
        EntityManager entities = factory.createEntityManager();
        transaction.putResource(factory, entities);
        if (!transaction.getRollbackOnly()) {
            transaction.registerInterposedSynchronization(new Closer(entities));
        }
        return entities;
    }

    private record Closer(EntityManager entities) implements Synchronization {
        @Override
        public void beforeCompletion() {
            // The provider flushes by itself.
        }

        @Override
        public void afterCompletion(int status) {
            entities.close();
        }
    }

    void close() {
        factories.values().stream().filter(EntityManagerFactory::isOpen).forEach(EntityManagerFactory::close);
    }
}
