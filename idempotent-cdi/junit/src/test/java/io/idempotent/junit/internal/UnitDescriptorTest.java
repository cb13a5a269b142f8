// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.junit.internal;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;

import jakarta.persistence.Entity;

import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/** The unit is in a jar here. The example {@code jakarta-data} has one in a folder, and runs it on Hibernate 7. */
class UnitDescriptorTest {
    @Entity
    static class Invoice {}

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            1 | ''
            1 | <exclude-unlisted-classes>false</exclude-unlisted-classes>
            0 | <exclude-unlisted-classes/>
            0 | <exclude-unlisted-classes>true</exclude-unlisted-classes>
            0 | <class>io.idempotent.junit.internal.UnitDescriptorTest$Invoice</class>
            1 | <jar-file>my unit.jar</jar-file><exclude-unlisted-classes/>
            0 | <jar-file>absent.jar</jar-file><exclude-unlisted-classes/>
            """)
    void unlistedEntities_areFoundWhereAServerLooks(int found, String content, @TempDir Path folder)
            throws IOException {
        Path file = folder.resolve("my unit.jar");
        try (JarOutputStream jar = new JarOutputStream(Files.newOutputStream(file))) {
            // The entries can be empty, because the parent class loader has the classes.
            jar.putNextEntry(new JarEntry(Invoice.class.getName().replace('.', '/') + ".class"));
            jar.putNextEntry(new JarEntry("java/lang/String.class"));
            jar.putNextEntry(new JarEntry("META-INF/persistence.xml"));
            jar.write("<persistence><persistence-unit name='shop'>%s</persistence-unit></persistence>"
                    .formatted(content)
                    .getBytes(StandardCharsets.UTF_8));
        }
        ClassLoader tests = Thread.currentThread().getContextClassLoader();
        try (URLClassLoader project = new URLClassLoader(new URL[] {file.toUri().toURL()}, tests)) {
            Thread.currentThread().setContextClassLoader(project);

            assertThat(UnitDescriptor.all().get("shop").unlistedClasses())
                    .hasSize(found)
                    .isSubsetOf(Invoice.class);
        } finally {
            Thread.currentThread().setContextClassLoader(tests);
        }
    }
}
