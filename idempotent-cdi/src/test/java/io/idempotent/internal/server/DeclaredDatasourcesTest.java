// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.server;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import javax.sql.DataSource;

import jakarta.annotation.Resource;
import jakarta.annotation.sql.DataSourceDefinition;

import io.idempotent.internal.server.DeclaredDatasources.Declaration;
import io.idempotent.internal.server.DeclaredDatasources.InJndi;
import io.idempotent.internal.server.DeclaredDatasources.OfBean;
import io.idempotent.internal.server.DeclaredDatasources.OfOtherUnit;
import io.idempotent.internal.server.DeclaredDatasources.Reference;
import io.idempotent.internal.server.jpa.PersistenceUnits;
import io.idempotent.testing.JtaServer;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

class DeclaredDatasourcesTest {
    @AutoClose
    private static final JtaServer SERVER = JtaServer.start();

    @DataSourceDefinition(name = "java:app/jdbc/first", className = "")
    @DataSourceDefinition(name = "jdbc/second", className = "")
    @SuppressWarnings("NullAway") // No container creates this class.
    static class Base {
        @Resource(lookup = "jdbc/inherited")
        DataSource inherited;
    }

    @Resource(name = "jdbc/ofClass", type = DataSource.class)
    @SuppressWarnings("NullAway") // No container creates this class.
    static class Orders extends Base {
        @Resource(name = "jdbc/local", lookup = "jdbc/inherited")
        DataSource twice;

        @Resource(mappedName = "jdbc/mapped")
        DataSource mapped;

        @Resource
        DataSource bare;

        @Resource(lookup = "mail/session")
        Object noDatasource;

        DataSource notInjected;

        @Resource(lookup = "jdbc/setter")
        void setFirst(DataSource source) {}

        @Resource
        void setSecond(DataSource source) {}
    }

    private static List<Declaration> list(List<Class<?>> classes, List<ClassLoader> modules) {
        return DeclaredDatasources.of(SERVER.container().getBeanManager(), List.of(), classes, modules);
    }

    @Test
    void beans_areListed() {
        assertThat(list(List.of(), List.of()))
                .singleElement()
                .isInstanceOf(OfBean.class)
                .extracting(Declaration::name)
                .isEqualTo("default");
    }

    @Test
    void annotations_areListedOnce() {
        assertThat(list(List.of(Orders.class), List.of()))
                .filteredOn(declaration -> !(declaration instanceof OfBean))
                .containsExactlyInAnyOrder(
                        new InJndi("java:app/jdbc/first"),
                        new Reference("jdbc/second"),
                        new InJndi("jdbc/inherited"),
                        new Reference("jdbc/ofClass"),
                        new InJndi("jdbc/mapped"),
                        new Reference(Orders.class.getName() + "/bare"),
                        new InJndi("jdbc/setter"),
                        new Reference(Orders.class.getName() + "/second"));
    }

    @Test
    void persistenceUnits_areListed_butNotTheDatasourceOfAUnitWithoutJta(@TempDir Path root) throws IOException {
        Files.writeString(Files.createDirectory(root.resolve("META-INF")).resolve("persistence.xml"), """
                <persistence>
                  <persistence-unit name="a"><jta-data-source>jdbc/orders</jta-data-source></persistence-unit>
                  <persistence-unit name="b"/>
                  <persistence-unit name="c" transaction-type="RESOURCE_LOCAL">
                    <non-jta-data-source>jdbc/local</non-jta-data-source>
                  </persistence-unit>
                  <persistence-unit name="d"><jta-data-source>${DATASOURCE}</jta-data-source></persistence-unit>
                </persistence>""");

        try (URLClassLoader module = new URLClassLoader(new URL[] {root.toUri().toURL()}, null)) {
            assertThat(list(List.of(), List.of(module)))
                    .filteredOn(declaration -> !(declaration instanceof OfBean))
                    .containsExactlyInAnyOrder(
                            new InJndi("jdbc/orders"),
                            new InJndi(PersistenceUnits.DEFAULT_DATASOURCE),
                            new OfOtherUnit());
        }
    }

    @Test
    void unitWithOnlyANonJtaDatasource_doesNotDeclareTheDefault(@TempDir Path root) throws IOException {
        Files.writeString(Files.createDirectory(root.resolve("META-INF")).resolve("persistence.xml"), """
                <persistence>
                  <persistence-unit name="a"><non-jta-data-source>jdbc/orders</non-jta-data-source></persistence-unit>
                </persistence>""");

        try (URLClassLoader module = new URLClassLoader(new URL[] {root.toUri().toURL()}, null)) {
            assertThat(list(List.of(), List.of(module)))
                    .filteredOn(declaration -> !(declaration instanceof OfBean))
                    .containsExactly(new OfOtherUnit());
        }
    }
}
