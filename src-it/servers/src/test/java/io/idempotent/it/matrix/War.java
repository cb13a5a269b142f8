// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.matrix;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Puts a WAR together from the libraries of the sample (the two jars and Redisson) and further jars. */
final class War {
    private static final String LIBRARIES = "WEB-INF/lib/";

    private static final String WEB_XML = """
            <?xml version="1.0" encoding="UTF-8"?>
            <web-app xmlns="https://jakarta.ee/xml/ns/jakartaee" version="6.0">
              <context-param>
                <param-name>resteasy.preferJacksonOverJsonB</param-name>
                <param-value>false</param-value>
              </context-param>
            </web-app>
            """;

    private static final String SETTINGS = """
            idempotent.datasource=java:comp/DefaultDataSource
            idempotent.schema=create
            # Payara documents only WEB-INF/classes by default, and the scenarios are in a jar.
            mp.openapi.extensions.scan.lib=true
            mp.openapi.scan.packages=io.idempotent
            """;

    private final List<Path> jars = new ArrayList<>();
    private final Map<String, byte[]> classes = new LinkedHashMap<>();
    private List<Path> libraries = List.of();

    War with(String jar) {
        jars.add(Installed.file(jar));
        return this;
    }

    /** Adds classes of the tests, with the classes that are nested in them. */
    War with(Class<?>... outer) {
        Stream.of(outer).forEach(type -> classes.putAll(Ear.classes("WEB-INF/classes/", type.getNestMembers())));
        return this;
    }

    /** Other libraries than the sample's. */
    War onLibraries(List<Path> others) {
        libraries = others;
        return this;
    }

    Path write(String name) {
        Map<String, byte[]> files = libraries.isEmpty() ? Ear.libraries(LIBRARIES) : new LinkedHashMap<>();
        files.putAll(classes);
        files.put("WEB-INF/web.xml", WEB_XML.getBytes(StandardCharsets.UTF_8));
        files.put("WEB-INF/beans.xml", new byte[0]);
        files.put("WEB-INF/classes/META-INF/microprofile-config.properties", SETTINGS.getBytes(StandardCharsets.UTF_8));
        try {
            for (Path jar : Stream.concat(libraries.stream(), jars.stream()).toList()) {
                files.put(LIBRARIES + jar.getFileName(), Files.readAllBytes(jar));
            }
            return Files.write(Installed.newDirectory("wars").resolve(name + ".war"), Ear.zip(files));
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }
}
