// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.matrix;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;

import io.idempotent.Idempotent;
import io.idempotent.it.matrix.shop.Ledger;
import io.idempotent.it.matrix.shop.Shop;
import io.idempotent.testing.Jars;
import org.flywaydb.core.Flyway;

/** A small WAR with the core jar, Flyway, and an empty database of its own in {@code java:app}. */
final class ShopWar {
    private static final String CLASSES = "WEB-INF/classes/";
    private static final String MIGRATIONS = CLASSES + "db/migration/";

    private static final String WEB_XML = """
            <web-app xmlns="https://jakarta.ee/xml/ns/jakartaee" version="6.0">
              <data-source>
                <name>%s</name>
                <class-name>org.h2.jdbcx.JdbcDataSource</class-name>
                <url>%s</url>
                <user>sa</user>
                <password>sa</password>
                <isolation-level>TRANSACTION_READ_COMMITTED</isolation-level>
              </data-source>
            </web-app>
            """;

    /** They go before the server's environment, which names a Redis. Payara would skip an empty value. */
    private static final String SETTINGS = """
            config_ordinal=1000
            idempotent.redis.address=\\\s
            idempotent.reconcile.interval=PT1S
            idempotent.datasource=%s
            %s
            """;

    private final String name;
    private final Map<String, byte[]> files = new LinkedHashMap<>();

    ShopWar(String name, String setting) {
        this.name = name;
        // WildFly shows an application its H2 only on request.
        file("META-INF/MANIFEST.MF", "Manifest-Version: 1.0\nDependencies: com.h2database.h2\n");
        onDatabase("jdbc:h2:mem:" + name + ";DB_CLOSE_DELAY=-1");
        file("WEB-INF/beans.xml", "");
        resource("META-INF/microprofile-config.properties", SETTINGS.formatted(Shop.DATASOURCE, setting));
        // Flyway finds the directory on Open Liberty only by this file.
        migration("flyway.location", "");
        migration("V1__ledger.sql", "CREATE TABLE ledger (text VARCHAR(100));");
        with(Shop.class, Ledger.class);
        library("idempotent-cdi");
        files.put("WEB-INF/lib/flyway.jar", readJar(Flyway.class));
    }

    ShopWar withHttpModule() {
        return library("idempotent-jaxrs-filter");
    }

    private ShopWar library(String module) {
        Ear.libraries("WEB-INF/lib/").forEach((path, jar) -> {
            if (path.contains(module)) {
                files.put(path, jar);
            }
        });
        return this;
    }

    ShopWar onDatabase(String url) {
        return file("WEB-INF/web.xml", WEB_XML.formatted(Shop.DATASOURCE, url));
    }

    ShopWar with(Class<?>... classes) {
        files.putAll(Ear.classes(CLASSES, classes));
        return this;
    }

    /** A class of the manual, compiled into a directory. */
    ShopWar with(Path directory, String classFile) throws IOException {
        files.put(CLASSES + classFile, Files.readAllBytes(directory.resolve(classFile)));
        return this;
    }

    /** The library's scripts, renamed as the manual says. */
    ShopWar withScriptsOfTheLibrary() {
        String scripts = "/io/idempotent/internal/sql/h2/";
        files.put(MIGRATIONS + "V7__idempotency.sql", Ear.read(Idempotent.class, scripts + "schema.sql"));
        files.put(MIGRATIONS + "V8__idempotency_2.sql", Ear.read(Idempotent.class, scripts + "migration-2.sql"));
        return this;
    }

    ShopWar with(Map<String, byte[]> classes) {
        classes.forEach((path, content) -> files.put(CLASSES + path, content));
        return this;
    }

    ShopWar jar(String jar, Map<String, byte[]> entries) {
        files.put("WEB-INF/lib/" + jar, Ear.zip(entries));
        return this;
    }

    ShopWar migration(String script, String sql) {
        return file(MIGRATIONS + script, sql);
    }

    ShopWar resource(String path, String text) {
        return file(CLASSES + path, text);
    }

    ShopWar file(String path, String text) {
        files.put(path, text.getBytes(StandardCharsets.UTF_8));
        return this;
    }

    Deployment write() {
        try {
            Path war = Installed.newDirectory("wars").resolve(name + ".war");
            return new Deployment(name, Files.write(war, Ear.zip(files)), "api/ledger");
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    private static byte[] readJar(Class<?> type) {
        try {
            return Files.readAllBytes(Jars.jarOf(type));
        } catch (IOException failed) {
            throw new IllegalStateException(failed);
        }
    }
}
