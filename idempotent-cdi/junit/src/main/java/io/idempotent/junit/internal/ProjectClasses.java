// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.junit.internal;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * The classes in the folders of the class path. A server discovers them without a {@code beans.xml}, but Weld SE
 * would do so only by scanning every jar as well.
 */
final class ProjectClasses {
    private static final Map<ClassLoader, List<Class<?>>> KNOWN = new ConcurrentHashMap<>();

    private ProjectClasses() {}

    static List<Class<?>> all() {
        return KNOWN.computeIfAbsent(
                Thread.currentThread().getContextClassLoader(),
                loader -> loader.resources("")
                        .filter(root -> root.getProtocol().equals("file"))
                        .flatMap(root -> names(root).stream())
                        .distinct()
                        .flatMap(name -> load(name, loader))
                        .toList());
    }

    static boolean hasBeansXml(Class<?> type) {
        return Files.exists(
                path(type.getProtectionDomain().getCodeSource().getLocation()).resolve("META-INF/beans.xml"));
    }

    private static Path path(URL folder) {
        return Path.of(URI.create(folder.toString()));
    }

    private static List<String> names(URL root) {
        Path folder = path(root);
        try (Stream<Path> files = Files.walk(folder)) {
            return files.map(file -> folder.relativize(file).toString().replace(File.separatorChar, '.'))
                    .filter(name -> name.endsWith(".class"))
                    .map(name -> name.substring(0, name.lastIndexOf('.')))
                    .sorted()
                    .toList();
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    /** As on a server, a class that cannot be loaded is not a bean. */
    private static Stream<Class<?>> load(String name, ClassLoader loader) {
        try {
            return Stream.of(Class.forName(name, false, loader));
        } catch (ClassNotFoundException | LinkageError incomplete) {
            return Stream.empty();
        }
    }
}
