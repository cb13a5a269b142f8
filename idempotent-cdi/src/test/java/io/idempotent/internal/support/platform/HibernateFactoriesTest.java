// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.support.platform;

import java.util.List;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;

import org.hibernate.SessionFactory;
import org.hibernate.cfg.Configuration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

@Tag("slow")
class HibernateFactoriesTest {
    @Entity
    public static class Import {
        @Id
        public long id;
    }

    @ParameterizedTest
    @CsvSource({"jta, true", "jdbc, false"})
    void openFactory_isFound_withItsKindOfTransaction(String coordinator, boolean usesJta) {
        Configuration unit = new Configuration()
                .addAnnotatedClass(Import.class)
                .setProperty("hibernate.connection.url", "jdbc:h2:mem:")
                .setProperty("hibernate.transaction.jta.platform", "JBossTS")
                .setProperty("hibernate.transaction.coordinator_class", coordinator);
        HibernateFactories factories = HibernateFactories.of(List.of(getClass().getClassLoader()), type -> List.of())
                .orElseThrow();
        try (SessionFactory factory = unit.buildSessionFactory()) {
            assertThat(factories.findOpen().contains(factory)).isTrue();
            assertThat(HibernateFactories.mayUseJta(factory)).isEqualTo(usesJta);
        }
    }
}
