// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.junit.internal;

import java.util.Map;
import java.util.Properties;
import java.util.UUID;
import javax.sql.DataSource;

import jakarta.persistence.EntityManagerFactory;

import org.eclipse.persistence.jpa.PersistenceProvider;
import org.eclipse.persistence.transaction.JTA11TransactionController;
import org.eclipse.persistence.transaction.JTATransactionController;

/** Opens a persistence unit with EclipseLink, the provider of Payara, GlassFish and Open Liberty. */
final class EclipseLinkUnits {
    static final String PROVIDER = "org.eclipse.persistence.jpa.PersistenceProvider";
    static final String ARTIFACT = "org.eclipse.persistence:org.eclipse.persistence.jpa";
    static final String DDL_GENERATION = "eclipselink.ddl-generation";

    private EclipseLinkUnits() {}

    static EntityManagerFactory open(UnitDescriptor unit, DataSource database, Map<String, Object> services) {
        JTATransactionController.setDefaultTransactionManager(Transactions.manager());
        JTA11TransactionController.setDefaultTransactionSynchronizationRegistry(Transactions.registry());

        UnitInfo info = UnitInfo.of(unit, PROVIDER, database);
        Properties properties = info.properties();
        if (unit.isJta()) {
            properties.setProperty("eclipselink.target-server", JTA11TransactionController.class.getName());
        }
        properties.setProperty("eclipselink.target-database", H2Version2Platform.class.getName());
        // EclipseLink would otherwise reuse the session of an earlier test, with that test's database.
        properties.setProperty("eclipselink.session-name", UUID.randomUUID().toString());
        properties.setProperty("eclipselink.weaving", "false");
        properties.setProperty("eclipselink.deploy-on-startup", "true");
        properties.setProperty(DDL_GENERATION + ".output-mode", "database");
        if (unit.asksToCreate(UnitDescriptor.SCHEMA_ACTION)) {
            properties.remove(DDL_GENERATION);
        } else if (!unit.asksToCreate(DDL_GENERATION)) {
            properties.setProperty(DDL_GENERATION, "create-tables");
        }
        return new PersistenceProvider().createContainerEntityManagerFactory(info, services);
    }
}
