// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.cmt;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;

import io.idempotent.it.cmt.app.EnterpriseApplication;
import io.idempotent.testing.Jars;

/** The classes of the application beside this package, and some from the documentation, on the libraries of the sample. */
final class EnterpriseWar {
    private static final String LIBRARIES = "WEB-INF/lib/";
    private static final String CLASSES = "WEB-INF/classes/";
    private static final String SETTINGS = "idempotent.datasource=java:comp/DefaultDataSource\n";

    private static final String PERSISTENCE = """
            <persistence xmlns="https://jakarta.ee/xml/ns/persistence" version="3.0">
              <persistence-unit name="purchases">
                <properties>
                  <property name="jakarta.persistence.schema-generation.database.action" value="create"/>
                </properties>
              </persistence-unit>
            </persistence>
            """;

    private static final String DESCRIPTOR = """
            <ejb-jar xmlns="https://jakarta.ee/xml/ns/jakartaee" version="4.0">
              <assembly-descriptor>
                <container-transaction>
                  <method><ejb-name>DescribedDesk</ejb-name><method-name>*</method-name></method>
                  <trans-attribute>NotSupported</trans-attribute>
                </container-transaction>
              </assembly-descriptor>
            </ejb-jar>
            """;

    private EnterpriseWar() {}

    static Path write(Path sample, Path documented, Path war) {
        try (ZipOutputStream out = new ZipOutputStream(Files.newOutputStream(war));
                ZipFile from = new ZipFile(sample.toFile())) {
            entry(out, "WEB-INF/beans.xml", "".getBytes(StandardCharsets.UTF_8));
            entry(out, CLASSES + "META-INF/microprofile-config.properties", SETTINGS.getBytes(StandardCharsets.UTF_8));
            entry(out, CLASSES + "META-INF/persistence.xml", PERSISTENCE.getBytes(StandardCharsets.UTF_8));
            entry(out, "WEB-INF/ejb-jar.xml", DESCRIPTOR.getBytes(StandardCharsets.UTF_8));
            for (ZipEntry library : libraries(from)) {
                entry(out, library.getName(), content(from, library));
            }
            for (Path type : types()) {
                entry(out, CLASSES + classes().relativize(type), Files.readAllBytes(type));
            }
            for (Path type : files(documented.resolve("shop"))) {
                entry(out, CLASSES + documented.relativize(type), Files.readAllBytes(type));
            }
            for (Map.Entry<String, String> file : FormRecipe.files().entrySet()) {
                entry(out, file.getKey(), file.getValue().getBytes(StandardCharsets.UTF_8));
            }
            return war;
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    private static List<ZipEntry> libraries(ZipFile from) {
        return from.stream()
                .<ZipEntry>map(entry -> entry)
                .filter(entry -> entry.getName().startsWith(LIBRARIES) && !entry.isDirectory())
                .toList();
    }

    private static byte[] content(ZipFile from, ZipEntry entry) throws IOException {
        try (InputStream in = from.getInputStream(entry)) {
            return in.readAllBytes();
        }
    }

    private static void entry(ZipOutputStream out, String name, byte[] content) throws IOException {
        out.putNextEntry(new ZipEntry(name));
        out.write(content);
        out.closeEntry();
    }

    /** Everything in the application's package. */
    private static List<Path> types() throws IOException {
        return files(
                classes().resolve(EnterpriseApplication.class.getPackageName().replace('.', '/')));
    }

    private static List<Path> files(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.sorted().toList();
        }
    }

    private static Path classes() {
        return Jars.jarOf(EnterpriseApplication.class);
    }
}
