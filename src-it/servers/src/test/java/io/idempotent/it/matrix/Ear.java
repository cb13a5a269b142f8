// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.matrix;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;

import jakarta.json.Json;

import io.idempotent.it.SampleLibraries;
import io.idempotent.it.matrix.module.OrderDesk;
import io.idempotent.it.matrix.module.PaymentDesk;
import io.idempotent.it.matrix.module.Payments;

import static org.assertj.core.api.Assertions.assertThat;

/** Enterprise archives with one web module. */
final class Ear {
    private static final String LIBRARIES = "WEB-INF/lib/";
    private static final String CLASSES = "WEB-INF/classes/";
    private static final String SETTINGS = """
            idempotent.datasource=java:jboss/datasources/ExampleDS
            idempotent.http.allow-anonymous=true
            """;

    private Ear() {}

    /**
     * One with the library in its lib directory, for all modules.
     *
     * @param name of the archive and its web module
     * @param classes of the web module
     */
    static Path write(String name, Class<?>... classes) {
        Map<String, byte[]> archive = libraries("lib/");
        archive.put("lib/settings.jar", zip(settings("")));
        archive.put(name + ".war", zip(classes(CLASSES, classes)));
        return write(name, archive);
    }

    /** Returns an EAR with the library in its lib directory, and the resources of {@link Checkouts} in its WAR. */
    static Deployment ofCheckouts(String name, String datasource) {
        Map<String, byte[]> archive = libraries("lib/");
        archive.keySet().removeIf(jar -> !jar.startsWith("lib/idempotent-"));
        archive.put("lib/settings.jar", zip(settingsWithoutRedis(datasource)));
        Map<String, byte[]> web = new LinkedHashMap<>();
        for (String jar : List.of("scenarios.jar", "scenarios-ee.jar")) {
            try (ZipFile scenarios = new ZipFile(Installed.file(jar).toFile())) {
                for (ZipEntry entry : Collections.list(scenarios.entries())) {
                    if (entry.getName().matches(".*/(\\w*Checkout.*|Effect\\w+|Database|Scenarios)\\.class")) {
                        web.put(
                                CLASSES + entry.getName(),
                                scenarios.getInputStream(entry).readAllBytes());
                    }
                }
            } catch (IOException failed) {
                throw new UncheckedIOException(failed);
            }
        }
        archive.put(name + ".war", zip(web));
        return new Deployment(name, write(name, archive), "api/effects/none");
    }

    /** One whose web module alone has the library, and whose EJB jar has idempotent beans. */
    static Path writeWithoutLib(String name, Map<String, byte[]> ejbJar, Class<?>... classes) {
        Map<String, byte[]> module = libraries(LIBRARIES);
        module.putAll(settings(CLASSES));
        module.putAll(classes(CLASSES, classes));
        return write(name, Map.of(name + ".war", zip(module), "beans.jar", zip(ejbJar)));
    }

    /** A WAR with the {@link OrderDesk}, in which one of the library's two jars is that of release 1.2.0. */
    static Deployment warWithReleased(String module) throws IOException {
        Map<String, byte[]> files = libraries(LIBRARIES);
        files.keySet().removeIf(path -> path.startsWith(LIBRARIES + module));
        String jar = module + ".jar";
        files.put(LIBRARIES + jar, Files.readAllBytes(Installed.program("releases/1.2.0/" + jar)));
        files.putAll(settings(CLASSES));
        files.putAll(classes(CLASSES, OrderDesk.class, OrderDesk.Module.class));
        String name = "older-" + module;
        Path war = Installed.newDirectory("wars").resolve(name + ".war");
        return new Deployment(name, Files.write(war, zip(files)), "api/orders");
    }

    /** What the WAR of {@link #inDefaultLayout} contains. */
    enum WebModule {
        /** No jars, as under {@code skinnyWars}. */
        SKINNY,
        /** Its own copy of the library. */
        FAT
    }

    /** As maven-ear-plugin builds it: the jars in the root, and in each module's {@code Class-Path}. The EJB jar has the settings. */
    static Deployment inDefaultLayout(String name, String datasource, WebModule kind, Class<?>... ofWar) {
        Map<String, byte[]> archive = libraries("");
        archive.keySet().removeIf(jar -> !jar.startsWith("idempotent-"));
        Map<String, byte[]> logic = classes("", Payments.class);
        Map<String, byte[]> web = classes(CLASSES, OrderDesk.class, OrderDesk.Module.class, PaymentDesk.class);
        web.putAll(classes(CLASSES, ofWar));
        for (Map<String, byte[]> module : List.of(logic, web)) {
            module.put(
                    "META-INF/MANIFEST.MF",
                    bytes("Manifest-Version: 1.0\nClass-Path: " + String.join("\n  ", archive.keySet()) + '\n'));
        }
        logic.putAll(settingsWithoutRedis(datasource));
        if (kind == WebModule.FAT) {
            archive.forEach((jar, content) -> web.put(LIBRARIES + jar, content));
        }
        archive.put("logic.jar", zip(logic));
        archive.put("web.war", zip(web));
        archive.put("META-INF/application.xml", bytes("""
                <application xmlns="https://jakarta.ee/xml/ns/jakartaee" version="10">
                  <module><ejb>logic.jar</ejb></module>
                  <module><web><web-uri>web.war</web-uri><context-root>/%s</context-root></web></module>
                </application>
                """.formatted(name)));
        return new Deployment(name, write(name, archive), "api/orders");
    }

    /** Deploys that layout, and retries a request and a call of the EJB. */
    static void assertDefaultLayoutDeduplicates(DroppingServer server, String datasource, Class<?>... ofWar) {
        Deployment skinny = inDefaultLayout("skinny", datasource, WebModule.SKINNY, ofWar);
        server.deploy(skinny);
        Http http = new Http(server.address(skinny));
        String key = ServerSuite.fresh();

        ServerSuite.assertSameResponse(http.keyed("orders", key, key), http.keyed("orders", key, key), 200);
        ServerSuite.assertSameResponse(http.call("payments/" + key), http.call("payments/" + key), 200);
        server.openApiPath()
                .ifPresent(path -> assertThat(Json.createReader(new StringReader(http.get(path + "?format=JSON")))
                                .readObject()
                                .getJsonObject("paths")
                                .getJsonObject("/skinny/api/orders")
                                .toString())
                        .contains("Idempotency-Key"));
        server.undeploy(skinny);
    }

    /** These settings take precedence over the server's environment, which names a Redis. */
    private static Map<String, byte[]> settingsWithoutRedis(String datasource) {
        return Map.of("META-INF/microprofile-config.properties", bytes("""
                config_ordinal=1000
                idempotent.redis.address=\\\s
                idempotent.http.allow-anonymous=true
                idempotent.datasource=""" + datasource));
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private static Map<String, byte[]> settings(String directory) {
        return Map.of(directory + "META-INF/microprofile-config.properties", SETTINGS.getBytes(StandardCharsets.UTF_8));
    }

    static Map<String, byte[]> classes(String directory, Class<?>... classes) {
        Map<String, byte[]> files = new LinkedHashMap<>();
        for (Class<?> type : classes) {
            String file = type.getName().replace('.', '/') + ".class";
            files.put(directory + file, read(type, '/' + file));
        }
        return files;
    }

    private static Path write(String name, Map<String, byte[]> archive) {
        try {
            Path ears = Installed.newDirectory("wars");
            return Files.write(ears.resolve(name + ".ear"), zip(archive));
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    /** Those of the sample, the library among them. */
    static Map<String, byte[]> libraries(String directory) {
        Map<String, byte[]> libraries = new LinkedHashMap<>();
        SampleLibraries.read().forEach((name, jar) -> libraries.put(directory + name, jar));
        return libraries;
    }

    static byte[] read(Class<?> type, String file) {
        try (InputStream content = Objects.requireNonNull(type.getResourceAsStream(file), file)) {
            return content.readAllBytes();
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    static byte[] zip(Map<String, byte[]> entries) {
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        try (ZipOutputStream out = new ZipOutputStream(file)) {
            // Most bytes are jars, which are compressed already.
            out.setLevel(Deflater.NO_COMPRESSION);
            for (Map.Entry<String, byte[]> entry : entries.entrySet()) {
                out.putNextEntry(new ZipEntry(entry.getKey()));
                out.write(entry.getValue());
                out.closeEntry();
            }
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
        return file.toByteArray();
    }
}
