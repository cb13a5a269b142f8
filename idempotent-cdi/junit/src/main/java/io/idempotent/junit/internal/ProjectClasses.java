// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.junit.internal;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.MalformedURLException;
import java.net.URI;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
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
                loader -> folders()
                        .flatMap(root -> names(root).stream())
                        .distinct()
                        .flatMap(ProjectClasses::load)
                        .toList());
    }

    static Stream<Path> folders() {
        return Thread.currentThread()
                .getContextClassLoader()
                .resources("")
                .filter(root -> root.getProtocol().equals("file"))
                .map(ProjectClasses::path);
    }

    /** A class loader cannot list its jars, but it finds their manifests and descriptors. */
    static Stream<URI> jars() {
        return Stream.of(JarFile.MANIFEST_NAME, "META-INF/beans.xml", "META-INF/ejb-jar.xml")
                .flatMap(ProjectClasses::jarsWith)
                .filter(jar -> "file".equals(jar.getScheme()))
                .distinct();
    }

    /** Returns the classes of one folder or jar. It is empty if that is not on this machine's file system. */
    static Stream<Class<?>> in(URI root) {
        if (!"file".equals(root.getScheme()) || !Files.exists(Path.of(root))) {
            return Stream.empty();
        }
        return names(Path.of(root)).stream().flatMap(ProjectClasses::load);
    }

    /** Returns the classes of the jars that have a {@code beans.xml} or an {@code ejb-jar.xml}. */
    static Stream<Class<?>> inModuleJars() {
        return Stream.of("META-INF/beans.xml", "META-INF/ejb-jar.xml")
                .flatMap(ProjectClasses::jarsWith)
                .distinct()
                .flatMap(ProjectClasses::in);
    }

    /** Returns the jars that contain a resource, in the order of the class path. */
    static Stream<URI> jarsWith(String resource) {
        return Thread.currentThread()
                .getContextClassLoader()
                .resources(resource)
                .filter(url -> url.getProtocol().equals("jar"))
                .map(url -> URI.create(url.getPath().replaceFirst("!/.*", "")));
    }

    /** Returns whether a class of this name is on the test's class path. */
    static boolean exists(String name) {
        return Thread.currentThread().getContextClassLoader().getResource(name.replace('.', '/') + ".class") != null;
    }

    /** Returns a class, followed by its superclasses and interfaces. */
    static Stream<Class<?>> withSupertypes(Class<?> type) {
        return Stream.concat(
                Stream.of(type),
                Stream.<Class<?>>concat(Stream.ofNullable(type.getSuperclass()), Stream.of(type.getInterfaces()))
                        .flatMap(ProjectClasses::withSupertypes));
    }

    static boolean hasBeansXml(Class<?> type) {
        return Files.exists(
                path(type.getProtectionDomain().getCodeSource().getLocation()).resolve("META-INF/beans.xml"));
    }

    private static Path path(URL folder) {
        return Path.of(URI.create(folder.toString()));
    }

    static URL toUrl(URI file) {
        try {
            return file.toURL();
        } catch (MalformedURLException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    static String toClassName(String file) {
        return file.substring(0, file.lastIndexOf('.')).replace('/', '.');
    }

    private static List<String> names(Path root) {
        try {
            return files(root).stream()
                    .filter(name -> name.endsWith(".class"))
                    .map(ProjectClasses::toClassName)
                    .sorted()
                    .toList();
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    private static List<String> files(Path root) throws IOException {
        if (Files.isRegularFile(root)) {
            try (JarFile jar = new JarFile(root.toFile())) {
                return jar.stream().map(JarEntry::getName).toList();
            }
        }
        try (Stream<Path> files = Files.walk(root)) {
            return files.map(file -> root.relativize(file).toString().replace(File.separatorChar, '/'))
                    .toList();
        }
    }

    /** As on a server, a class that cannot be loaded is not a bean. */
    static Stream<Class<?>> load(String name) {
        try {
            return Stream.of(Class.forName(name, false, Thread.currentThread().getContextClassLoader()));
        } catch (ClassNotFoundException | LinkageError | SecurityException incomplete) {
            return Stream.empty();
        }
    }

    /** Returns the file name of the jar that a class is loaded from. */
    static Optional<String> findJarName(String type) {
        return jarsWith(type.replace('.', '/') + ".class")
                .findFirst()
                .map(jar -> jar.toString().replaceFirst(".*/", ""));
    }
}
