// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.releases;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;

import io.idempotent.Refusal;
import io.idempotent.testing.Release;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** The names that clients and dashboards know from the previous release are still there. */
@Tag("smoke")
class ReleasedNamesTest {
    private final Release release = Release.previous();

    @Test
    void problemTypes_keepTheirStatus() {
        assertThat(Arrays.stream(Refusal.values()).map(type -> List.of(type.id(), String.valueOf(type.status()))))
                .containsAll(release.rows("problems.txt"));
    }

    @Test
    void metricsAndTheirAttributes_keepTheirNames() throws IOException {
        String classes = readClasses(CurrentJars.CDI);

        assertThat(release.rows("metrics.txt"))
                .map(row -> row.get(0))
                .isNotEmpty()
                .allMatch(name -> classes.contains(asConstant(name)));
    }

    /** A class file has each string as a tag, a length of two bytes, and the characters. */
    private static String asConstant(String name) {
        return "\1\0" + (char) name.length() + name;
    }

    private static String readClasses(Path jar) throws IOException {
        StringBuilder classes = new StringBuilder();
        try (JarFile file = new JarFile(jar.toFile())) {
            for (JarEntry entry : Collections.list(file.entries())) {
                if (entry.getName().endsWith(".class")) {
                    classes.append(new String(file.getInputStream(entry).readAllBytes(), StandardCharsets.ISO_8859_1));
                }
            }
        }
        return classes.toString();
    }
}
