// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.junit;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.stream.Stream;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.core.LauncherConfig;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import org.junit.platform.launcher.listeners.TestExecutionSummary;

/** Launches the tests of a project in a temporary folder, which has Maven's layout. */
abstract class AbstractProjectTest {
    @TempDir
    Path module;

    /** The project's folder on the class path. */
    Path folder;

    private final List<URL> jars = new ArrayList<>();

    @BeforeEach
    void createFolder() throws IOException {
        folder = Files.createDirectories(module.resolve("target/classes"));
    }

    void moveToJar(String file, String name, String... emptyFiles) throws IOException {
        try (JarOutputStream jar = new JarOutputStream(Files.newOutputStream(folder.resolve(name)))) {
            jar.putNextEntry(new JarEntry(file));
            Files.copy(folder.resolve(file), jar);
            for (String empty : emptyFiles) {
                jar.putNextEntry(new JarEntry(empty));
            }
        }
        Files.delete(folder.resolve(file));
        jars.add(folder.resolve(name).toUri().toURL());
    }

    Path source(String name, String text) throws IOException {
        return Files.writeString(folder.resolve(name + ".java"), text);
    }

    TestExecutionSummary launch(String... classes) throws IOException {
        ClassLoader tests = Thread.currentThread().getContextClassLoader();
        try (URLClassLoader project = new URLClassLoader(
                Stream.concat(Stream.of(folder.toUri().toURL()), jars.stream()).toArray(URL[]::new), tests)) {
            Thread.currentThread().setContextClassLoader(project);
            var request = LauncherDiscoveryRequestBuilder.request()
                    .selectors(Stream.of(classes)
                            .map(DiscoverySelectors::selectClass)
                            .toList());
            var config = LauncherConfig.builder().enableTestExecutionListenerAutoRegistration(false);
            var listener = new SummaryGeneratingListener();
            LauncherFactory.create(config.build()).execute(request.build(), listener);
            return listener.getSummary();
        } finally {
            Thread.currentThread().setContextClassLoader(tests);
        }
    }
}
