// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.deployment;

import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.spi.DeploymentException;

import io.idempotent.spi.TenantResolver;
import io.idempotent.testing.Application;
import org.eclipse.persistence.annotations.Multitenant;
import org.hibernate.annotations.TenantId;
import org.hibernate.context.spi.CurrentTenantIdentifierResolver;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Deployment warns if JPA separates tenants and the library does not. */
@Tag("slow")
class MultiTenantUnitsTest {
    private static final String DESCRIPTOR = "META-INF/persistence.xml";
    private static final String QUARKUS = "quarkus.hibernate-orm.multitenant";

    @TempDir
    Path folder;

    static class OfHibernate {
        @TenantId
        String tenant;
    }

    @Multitenant
    static class OfEclipseLink {}

    @ApplicationScoped
    static class HibernatesResolver implements CurrentTenantIdentifierResolver<String> {
        @Override
        public String resolveCurrentTenantIdentifier() {
            return "a";
        }

        @Override
        public boolean validateExistingCurrentSessions() {
            return false;
        }
    }

    @ApplicationScoped
    static class Tenants implements TenantResolver {
        @Override
        public Optional<String> tenant() {
            return Optional.of("a");
        }
    }

    private static List<String> errors(Map<String, String> settings, Class<?>... beans) {
        Map<String, String> all = new HashMap<>(Refusal.MEMORY);
        all.putAll(settings);
        try {
            Application.start(all, beans).close();
            return List.of();
        } catch (DeploymentException rejected) {
            assertThat(rejected).hasMessageContaining("IDEMPOTENT-262");
            return rejected.getMessage()
                    .lines()
                    .filter(line -> line.contains("IDEMPOTENT-"))
                    .toList();
        }
    }

    private static List<String> errors(Path root) throws IOException {
        Thread thread = Thread.currentThread();
        ClassLoader tests = thread.getContextClassLoader();
        try (URLClassLoader application =
                new URLClassLoader(new URL[] {root.toUri().toURL()}, tests)) {
            thread.setContextClassLoader(application);
            return errors(Map.of());
        } finally {
            thread.setContextClassLoader(tests);
        }
    }

    private Path directory(Map<String, byte[]> files) throws IOException {
        for (Map.Entry<String, byte[]> file : files.entrySet()) {
            Path path = folder.resolve("the classes").resolve(file.getKey());
            Files.createDirectories(path.getParent());
            Files.write(path, file.getValue());
        }
        return folder.resolve("the classes");
    }

    private Path jar(Map<String, byte[]> files) throws IOException {
        Path jar = folder.resolve("the entities.jar");
        try (ZipOutputStream out = new ZipOutputStream(Files.newOutputStream(jar))) {
            for (Map.Entry<String, byte[]> file : files.entrySet()) {
                out.putNextEntry(new ZipEntry(file.getKey()));
                out.write(file.getValue());
            }
        }
        return jar;
    }

    private static byte[] unit(String content) {
        return ("<persistence><persistence-unit name='shop'>" + content + "</persistence-unit></persistence>")
                .getBytes(StandardCharsets.UTF_8);
    }

    private static byte[] classFile(Class<?> type) throws IOException {
        try (InputStream file = type.getResourceAsStream("/" + type.getName().replace('.', '/') + ".class")) {
            return file.readAllBytes();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {QUARKUS, "quarkus.hibernate-orm.\"shop\".multitenant"})
    void settingOfQuarkus(String name) {
        assertThat(errors(Map.of(name, "DISCRIMINATOR")))
                .singleElement()
                .asString()
                .contains(name, TenantResolver.class.getName());
    }

    @Test
    void resolverBeanOfHibernate() {
        assertThat(errors(Map.of(), HibernatesResolver.class))
                .singleElement()
                .asString()
                .contains("CurrentTenantIdentifierResolver");
    }

    @ParameterizedTest
    @ValueSource(strings = {"hibernate.tenant_identifier_resolver", "eclipselink.multitenant.strategy"})
    void propertyOfTheUnit(String name) throws IOException {
        byte[] unit = unit("<properties><property name='" + name + "' value='x'/></properties>");
        assertThat(errors(directory(Map.of(DESCRIPTOR, unit))))
                .singleElement()
                .asString()
                .contains(name + " in " + DESCRIPTOR);
    }

    @Test
    void unlistedEntityInADirectory() throws IOException {
        assertThat(errors(directory(Map.of(DESCRIPTOR, unit(""), "shop/Entry.class", classFile(OfHibernate.class)))))
                .singleElement()
                .asString()
                .contains("TenantId in shop/Entry.class");
    }

    @Test
    void unlistedEntityInAJar() throws IOException {
        assertThat(errors(jar(Map.of(DESCRIPTOR, unit(""), "shop/Entry.class", classFile(OfEclipseLink.class)))))
                .singleElement()
                .asString()
                .contains("Multitenant in shop/Entry.class");
    }

    @Test
    void listedEntityOfAnotherArchive() throws IOException {
        byte[] unit = unit("<class>" + OfEclipseLink.class.getName() + "</class>");
        assertThat(errors(directory(Map.of(DESCRIPTOR, unit)))).hasSize(1);
    }

    @Test
    void mappingFile() throws IOException {
        byte[] mapping = "<entity class='shop.Entry'><multitenant/></entity>".getBytes(StandardCharsets.UTF_8);
        assertThat(errors(directory(Map.of(DESCRIPTOR, unit(""), "META-INF/eclipselink-orm.xml", mapping))))
                .hasSize(1);
    }

    @Test
    void singleTenant_isNotReported() throws IOException {
        byte[] unit = unit("<!-- <property name='eclipselink.tenant-id' value='a'/> -->");
        assertThat(errors(directory(Map.of(DESCRIPTOR, unit, "shop/Entry.class", classFile(Tenants.class)))))
                .isEmpty();
        assertThat(errors(Map.of(QUARKUS, "NONE"))).isEmpty();
    }

    @Test
    void resolverOrSuppression_endsTheWarning() {
        assertThat(errors(Map.of(QUARKUS, "SCHEMA"), Tenants.class)).isEmpty();
        assertThat(errors(Map.of(QUARKUS, "SCHEMA", "idempotent.suppress-checks", "*:262")))
                .isEmpty();
    }
}
