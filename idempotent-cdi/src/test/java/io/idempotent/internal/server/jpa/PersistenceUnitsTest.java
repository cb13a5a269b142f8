// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.server.jpa;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

import io.idempotent.testing.LogBook;
import io.smallrye.config.SmallRyeConfigBuilder;
import org.eclipse.microprofile.config.Config;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

/** The datasources and the tenants of a persistence unit are found in every spelling that XML allows. */
class PersistenceUnitsTest {
    private static final String DATASOURCE = "<jta-data-source>jdbc/bücher</jta-data-source>";
    private static final String TENANTS = "<properties><property name='eclipselink.tenant-id' value='a'/></properties>";

    private final Config config = new SmallRyeConfigBuilder().build();

    @TempDir
    Path folder;

    private URLClassLoader module;

    @BeforeEach
    void openModule() throws IOException {
        Files.createDirectory(folder.resolve("META-INF"));
        module = new URLClassLoader(new URL[] {folder.toUri().toURL()}, null);
    }

    @AfterEach
    void closeModule() throws IOException {
        module.close();
    }

    private static String unit(String content) {
        return "<persistence><persistence-unit name='shop'>" + content + "</persistence-unit></persistence>";
    }

    private void save(String xml, Charset encoding) throws IOException {
        Files.writeString(folder.resolve("META-INF/persistence.xml"), xml, encoding);
    }

    private List<String> datasources() {
        return PersistenceUnits.datasources(List.of(module), config);
    }

    private Optional<String> signOfTenants() {
        return MultiTenantJpa.sign(config, Stream.empty(), module);
    }

    private void assertIsRead(String xml, Charset encoding) throws IOException {
        save(xml, encoding);
        assertThat(datasources()).containsExactly("jdbc/bücher");
        assertThat(signOfTenants()).hasValue("eclipselink.tenant-id in META-INF/persistence.xml");
    }

    @Test
    void encoding_isThatOfTheFile() throws IOException {
        String xml = unit(DATASOURCE + TENANTS);

        assertIsRead(xml, UTF_8);
        assertIsRead("\uFEFF" + xml, UTF_8);
        assertIsRead(xml, UTF_16);
        assertIsRead("<?xml version='1.0' encoding='windows-1252'?>" + xml, Charset.forName("windows-1252"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "<jta-data-source><![CDATA[jdbc/bücher]]></jta-data-source>",
                "<jta-data-source >\r\n  jdbc/b&#252;<!-- old -->cher\r\n</jta-data-source>",
                "<!-- <jta-data-source>old</jta-data-source> -->" + DATASOURCE,
                "<description><![CDATA[<jta-data-source>old</jta-data-source> <!--]]></description>" + DATASOURCE,
                "<p:jta-data-source xmlns:p='https://jakarta.ee/xml/ns/persistence'>jdbc/bücher</p:jta-data-source>"
            })
    void spelling_doesNotMatter(String datasource) throws IOException {
        assertIsRead(unit(datasource + TENANTS), UTF_8);
    }

    @Test
    void documentType_isNotLoaded() throws IOException {
        String type = "<!DOCTYPE persistence SYSTEM '" + folder.toUri() + "missing.dtd'>";

        assertIsRead(type + unit(DATASOURCE + TENANTS), UTF_8);
    }

    @Test
    void description_isNoSetting() throws IOException {
        save(unit("<description>Neither RESOURCE_LOCAL nor eclipselink.tenant-id</description>"), UTF_8);

        assertThat(datasources()).containsExactly(PersistenceUnits.DEFAULT_DATASOURCE);
        assertThat(signOfTenants()).isEmpty();
    }

    @Test
    void mappingFile_isSearchedInAnySpelling() throws IOException {
        Path mapping = folder.resolve("META-INF/entries.xml");
        save(unit("<mapping-file><![CDATA[META-INF/entries.xml]]></mapping-file>"), UTF_8);

        Files.writeString(mapping, "<e:entity xmlns:e='urn:orm'><e:multitenant/></e:entity>", UTF_16);
        assertThat(signOfTenants()).hasValue("multitenant in META-INF/entries.xml");

        Files.writeString(mapping, "<entity><multitenant enabled = 'false'/></entity>");
        assertThat(signOfTenants()).isEmpty();
    }

    @Test
    void emptyFile_hasNoUnit() throws IOException {
        save("", UTF_8);
        try (LogBook log = LogBook.open()) {
            assertThat(datasources()).isEmpty();
            assertThat(signOfTenants()).isEmpty();
            assertThat(log.warnings()).isEmpty();
        }
    }

    @Test
    void unreadableFile_isAWarningWithItsNameAndLine() throws IOException {
        save(unit(DATASOURCE + "\n<properties>"), UTF_8);
        try (LogBook log = LogBook.open()) {
            assertThat(datasources()).isEmpty();
            assertThat(signOfTenants()).isEmpty();
            assertThat(log.warnings())
                    .isNotEmpty()
                    .allSatisfy(line -> assertThat(line)
                            .contains("IDEMPOTENT-392", "META-INF/persistence.xml", "[2,", "properties"));
        }
    }
}
