// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.junit.internal;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.stream.Stream;

/** Finds the jars of the application's other modules. As on a server, a jar with EJBs needs no descriptor. */
final class EjbJars {
    private static final Map<URI, Boolean> HAS_EJBS = new ConcurrentHashMap<>();

    private EjbJars() {}

    /** Returns the EJBs of all jars, and the CDI beans beside them that Weld misses for lack of a {@code beans.xml}. */
    static Stream<Class<?>> findBeans() {
        List<URI> knownToWeld = ProjectClasses.jarsWith("META-INF/beans.xml").toList();
        return ProjectClasses.jars()
                .filter(jar -> HAS_EJBS.computeIfAbsent(jar, EjbJars::hasEjbs))
                .flatMap(jar -> ProjectClasses.in(jar)
                        .filter(type -> BeanSelection.isEjb(type)
                                || (!knownToWeld.contains(jar) && BeanSelection.isAnnotated(type))));
    }

    private static boolean hasEjbs(URI location) {
        try (JarFile jar = new JarFile(Path.of(location).toFile(), false)) {
            return jar.stream()
                    .filter(entry -> entry.getName().endsWith(".class") && mentionsEjbApi(jar, entry))
                    .flatMap(entry -> ProjectClasses.load(ProjectClasses.toClassName(entry.getName())))
                    .anyMatch(BeanSelection::isEjb);
        } catch (IOException unreadable) {
            throw new UncheckedIOException("Cannot read " + location, unreadable);
        }
    }

    /** Saves the time of loading every class of every library. */
    private static boolean mentionsEjbApi(JarFile jar, JarEntry entry) {
        try (InputStream content = jar.getInputStream(entry)) {
            return new String(content.readAllBytes(), StandardCharsets.ISO_8859_1).contains("Ljakarta/ejb/");
        } catch (IOException unreadable) {
            throw new UncheckedIOException("Cannot read " + jar.getName(), unreadable);
        }
    }
}
