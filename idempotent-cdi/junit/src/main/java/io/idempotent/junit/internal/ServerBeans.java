// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.junit.internal;

import javax.sql.DataSource;

import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.event.Startup;
import jakarta.enterprise.inject.Default;
import jakarta.enterprise.inject.literal.NamedLiteral;
import jakarta.enterprise.inject.spi.AfterBeanDiscovery;
import jakarta.enterprise.inject.spi.BeanManager;
import jakarta.enterprise.inject.spi.Extension;
import jakarta.enterprise.inject.spi.ProcessInjectionPoint;
import jakarta.enterprise.inject.spi.ProcessProducer;
import jakarta.persistence.EntityManager;

import io.idempotent.internal.feature.datasource.SharedTestDatabase;

/** Makes the test's database the datasource of all beans, so that none of them reaches the real one by injection. */
class ServerBeans implements Extension {
    static final String DATASOURCE = "idempotentTestDatabase";

    private final DataSource database;
    private final JpaUnits units;

    ServerBeans(DataSource database, JpaUnits units) {
        this.database = database;
        this.units = units;
    }

    void dropQualifiers(@Observes ProcessInjectionPoint<?, DataSource> found) {
        found.configureInjectionPoint().qualifiers(Default.Literal.INSTANCE);
    }

    /** The test's own fields and programmatic lookups retain their qualifiers. */
    void replaceProducer(@Observes ProcessProducer<?, DataSource> found) {
        found.configureProducer().produceWith(any -> database).disposeWith(any -> {});
    }

    void addEntityManager(@Observes AfterBeanDiscovery beans, BeanManager container) {
        if (container.getBeans(EntityManager.class).isEmpty()) {
            beans.addBean().types(EntityManager.class, Object.class).createWith(any -> units.entityManager(""));
        }
    }

    void addDatasource(@Observes AfterBeanDiscovery beans) {
        beans.addBean()
                .types(DataSource.class, Object.class)
                .qualifiers(Default.Literal.INSTANCE, NamedLiteral.of(DATASOURCE))
                .scope(ApplicationScoped.class)
                .alternative(true)
                .priority(Integer.MAX_VALUE)
                .createWith(any -> database);
        beans.addBean().types(SharedTestDatabase.class).createWith(any -> new SharedTestDatabase());
    }

    /** The application's migrations run first, so that Hibernate adds only the tables that are still missing. */
    void openUnits(@Observes @Priority(Integer.MAX_VALUE) Startup event) {
        units.openAll();
    }
}
