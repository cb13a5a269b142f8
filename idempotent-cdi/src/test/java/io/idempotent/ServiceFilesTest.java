// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.ServiceLoader;
import java.util.stream.Stream;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import static org.assertj.core.api.Assertions.assertThat;

/** A service file that keeps the old name of a moved interface causes no error: its providers are just not found. */
class ServiceFilesTest {
    private static final Path SERVICES =
            Path.of(System.getProperty("basedir", "."), "src/main/resources/META-INF/services");

    static List<String> services() throws IOException {
        try (Stream<Path> files = Files.list(SERVICES)) {
            return files.map(file -> file.getFileName().toString()).toList();
        }
    }

    @ParameterizedTest
    @MethodSource("services")
    void file_namesAnInterfaceAndItsProviders(String service) throws ClassNotFoundException {
        assertThat(ServiceLoader.load(Class.forName(service)).stream()
                        .map(provider -> provider.type().getName()))
                .anyMatch(provider -> provider.startsWith("io.idempotent."));
    }
}
