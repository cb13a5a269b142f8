// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.server.ejb;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

import jakarta.ejb.ApplicationException;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

/** Finds and reads the {@code ejb-jar.xml} of a bean's module. */
@SuppressWarnings("serial")
class EjbDescriptorTest {
    private static final String BEAN_FILE = Bean.class.getName().replace('.', '/') + ".class";

    @TempDir
    Path directory;

    static class Bean {}

    static class Plain extends Exception {}

    static class PlainChild extends Plain {}

    @ApplicationException(rollback = true)
    static class RollsBack extends Exception {}

    @ApplicationException
    static class Commits extends Exception {}

    static class CommitsChild extends Commits {}

    private static String descriptor(String exception, String more) {
        return """
                <ejb-jar xmlns="https://jakarta.ee/xml/ns/jakartaee" version="4.0"><assembly-descriptor>
                  <application-exception>
                    <!-- <rollback>true</rollback> -->
                    <exception-class> %s$%s </exception-class>%s
                  </application-exception>
                </assembly-descriptor></ejb-jar>
                """.formatted(EjbDescriptorTest.class.getName(), exception, more);
    }

    /** Writes a file. An exclamation mark in the path follows the name of an archive. */
    private void write(String path, byte[] content) throws IOException {
        String[] parts = path.split("!/", -1);
        Path file = directory.resolve(parts[0]);
        Files.createDirectories(file.getParent());
        if (parts.length == 1) {
            Files.write(file, content);
            return;
        }
        try (FileSystem archive = FileSystems.newFileSystem(file, Map.of("create", "true"))) {
            Path entry = archive.getPath(parts[1]);
            Files.createDirectories(entry.getParent());
            Files.write(entry, content);
        }
    }

    private EjbDescriptor read(String classes, String location, String xml) throws Exception {
        try (InputStream bean = Bean.class.getResourceAsStream('/' + BEAN_FILE)) {
            write(classes + BEAN_FILE, bean.readAllBytes());
        }
        write(location, xml.getBytes(UTF_8));
        String root = (classes.contains("!") ? "jar:" : "") + directory.toUri() + classes.replace(" ", "%20");
        try (URLClassLoader module =
                new URLClassLoader(new URL[] {URI.create(root).toURL()}, null)) {
            return EjbDescriptor.of(module.loadClass(Bean.class.getName()));
        }
    }

    private EjbDescriptor read(String xml) throws Exception {
        return read("ejbs/", "ejbs/META-INF/ejb-jar.xml", xml);
    }

    @ParameterizedTest
    @CsvSource({
        "my shop/WEB-INF/classes/,     my shop/WEB-INF/ejb-jar.xml,        true",
        "shop/WEB-INF/lib/ejbs.jar!/,  shop/WEB-INF/ejb-jar.xml,           true",
        "shop.war!/WEB-INF/classes/,   shop.war!/WEB-INF/ejb-jar.xml,      true",
        "ear/ejbs.jar!/,               ear/ejbs.jar!/META-INF/ejb-jar.xml, true",
        "ear/ejbs_jar/,                ear/ejbs_jar/META-INF/ejb-jar.xml,  true",
        "ear/ejbs.jar!/,               ear/more.jar!/META-INF/ejb-jar.xml, false",
        "ear/web_war/WEB-INF/classes/, ear/ejbs_jar/META-INF/ejb-jar.xml,  false"
    })
    void descriptor_appliesToTheBeansOfItsModule(String classes, String location, boolean applies) throws Exception {
        EjbDescriptor found = read(classes, location, descriptor("Plain", ""));

        assertThat(found.failure()).isEmpty();
        assertThat(new ApplicationExceptions(found).commits(Plain.class)).isEqualTo(applies);
    }

    @ParameterizedTest
    @CsvSource({
        "Plain,        '',                           PlainChild,   true",
        "Plain,        <inherited>false</inherited>, PlainChild,   false",
        "Plain,        <inherited>false</inherited>, Plain,        true",
        "Plain,        <rollback>true</rollback>,    Plain,        false",
        "Plain,        '',                           Commits,      true",
        "PlainChild,   '',                           Plain,        false",
        "RollsBack,    <rollback>false</rollback>,   RollsBack,    true",
        "RollsBack,    '',                           RollsBack,    false",
        "Commits,      <rollback>true</rollback>,    CommitsChild, false",
        "Commits,      <inherited>false</inherited>, CommitsChild, false",
        "CommitsChild, <rollback>true</rollback>,    CommitsChild, false"
    })
    void nearestDeclaration_decides_andTheDescriptorOverridesTheAnnotation(
            String described, String more, String thrown, boolean commits) throws Exception {
        ApplicationExceptions exceptions = new ApplicationExceptions(read(descriptor(described, more)));

        assertThat(exceptions.commits(Class.forName(getClass().getName() + "$" + thrown)))
                .isEqualTo(commits);
    }

    @Test
    void documentType_isNotLoaded() throws Exception {
        String type = "<!DOCTYPE ejb-jar SYSTEM \"" + directory.toUri() + "missing.dtd\">";

        assertThat(read(type + descriptor("Plain", "")).applicationExceptions()).hasSize(1);
    }

    @Test
    void externalEntity_isNotResolved_butReported() throws Exception {
        write("value.txt", "false".getBytes(UTF_8));
        String type = "<!DOCTYPE ejb-jar [<!ENTITY value SYSTEM \"" + directory.toUri() + "value.txt\">]>";

        EjbDescriptor found = read(type + descriptor("Plain", "<rollback>&value;</rollback>"));

        assertThat(found.applicationExceptions()).isEmpty();
        assertThat(found.failure()).isPresent();
    }
}
