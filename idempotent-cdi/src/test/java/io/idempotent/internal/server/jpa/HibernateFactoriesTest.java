// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.server.jpa;

import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;

import io.idempotent.testing.Javac;
import org.hibernate.SessionFactory;
import org.hibernate.boot.registry.BootstrapServiceRegistryBuilder;
import org.hibernate.cfg.Configuration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

@Tag("slow")
class HibernateFactoriesTest {
    private static final ClassLoader APPLICATION = HibernateFactoriesTest.class.getClassLoader();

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
        try (SessionFactory factory = unit.buildSessionFactory()) {
            assertThat(isFound(factory)).isTrue();
            assertThat(HibernateFactories.mayUseJta(factory)).isEqualTo(usesJta);
        }
    }

    /**
     * The unit has a class that the application shares, and one that it cannot load. That is a unit of another application,
     * or of a WAR that has no beans and uses the library of its EAR.
     */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void factoryWithASharedEntity_isFound_onlyIfItsModuleHasThisLibrary(boolean hasLibrary, @TempDir Path classes)
            throws Exception {
        Path source = Files.writeString(
                classes.resolve("Export.java"),
                "package shop; import jakarta.persistence.*; @Entity public class Export { @Id public long id; }");
        Javac.compile(List.of(source), classes);
        URL[] classPath = {classes.toUri().toURL()};
        try (URLClassLoader module = new URLClassLoader(classPath, hasLibrary ? APPLICATION : new WithoutLibrary());
                SessionFactory factory = new Configuration(new BootstrapServiceRegistryBuilder()
                                .applyClassLoader(module)
                                .build())
                        .addAnnotatedClass(Import.class)
                        .addAnnotatedClass(module.loadClass("shop.Export"))
                        .setProperty("hibernate.connection.url", "jdbc:h2:mem:")
                        .buildSessionFactory()) {
            assertThat(isFound(factory)).isEqualTo(hasLibrary);
        }
    }

    @Test
    void factoryWithoutEntities_hasNothingToFlush_andIsNotFound() {
        try (SessionFactory factory = new Configuration()
                .setProperty("hibernate.connection.url", "jdbc:h2:mem:")
                .buildSessionFactory()) {
            assertThat(isFound(factory)).isFalse();
        }
    }

    private static boolean isFound(SessionFactory factory) {
        return HibernateFactories.of(List.of(APPLICATION), type -> List.of())
                .orElseThrow()
                .findOpen()
                .contains(factory);
    }

    private static final class WithoutLibrary extends ClassLoader {
        WithoutLibrary() {
            super(APPLICATION);
        }

        @Override
        protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
            if (name.equals(HibernateFactories.class.getName())) {
                throw new ClassNotFoundException(name);
            }
            return super.loadClass(name, resolve);
        }
    }
}
