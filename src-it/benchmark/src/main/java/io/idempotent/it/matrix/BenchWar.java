// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.matrix;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

import io.idempotent.testing.Jars;
import org.postgresql.ds.PGSimpleDataSource;

/** Packs a WAR for the benchmark, with the library's two jars and a pool on PostgreSQL. It is in this package to use {@link Ear}. */
public final class BenchWar {
    private static final String CLASSES = "WEB-INF/classes/";
    private static final String LIBRARIES = "WEB-INF/lib/";

    /** Payara demands a password, which the database does not check. */
    private static final String WEB_XML = """
            <web-app xmlns="https://jakarta.ee/xml/ns/jakartaee" version="6.0">
              <data-source>
                <name>%s</name>
                <class-name>%s</class-name>
                <url>%s</url>
                <user>postgres</user>
                <password>test</password>
              </data-source>
            </web-app>
            """;

    private BenchWar() {}

    /** Returns the JDBC driver, which the server needs among its own libraries. */
    public static Path driver() {
        return Jars.jarOf(PGSimpleDataSource.class);
    }

    /** Writes a WAR that contains the class {@code application} and the classes that are nested in it. */
    public static void write(Path war, Class<?> application, String datasource, String url, String settings)
            throws IOException {
        Map<String, byte[]> files = Ear.libraries(LIBRARIES);
        files.keySet().removeIf(jar -> !jar.startsWith(LIBRARIES + "idempotent-"));
        files.putAll(Ear.classes(CLASSES, application.getNestMembers()));
        files.put("WEB-INF/beans.xml", new byte[0]);
        files.put("WEB-INF/web.xml", bytes(WEB_XML.formatted(datasource, PGSimpleDataSource.class.getName(), url)));
        files.put(
                CLASSES + "META-INF/microprofile-config.properties",
                bytes("idempotent.datasource=" + datasource + "\n" + settings));
        Files.write(war, Ear.zip(files));
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
