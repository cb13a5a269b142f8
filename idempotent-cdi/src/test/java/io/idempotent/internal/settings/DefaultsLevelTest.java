// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.settings;

import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import io.idempotent.testing.Application;
import io.idempotent.testing.DefaultsLevel;
import io.idempotent.testing.Release;
import org.eclipse.microprofile.config.ConfigProvider;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** The tests, the sample, the examples and the benchmark run at the level that the README prescribes. */
class DefaultsLevelTest {
    @Test
    void readme_prescribesTheNewestLevel() throws IOException {
        assertSetsTheNewestLevel(Release.project().resolve("README.md"));
        assertThat(SaferDefault.LEVELS).endsWith(DefaultsLevel.NEWEST);
    }

    @Test
    void sharedFixture_hasThatLevel() {
        try (Application application = Application.start(Map.of("idempotent.store", "memory"))) {
            assertThat(ConfigProvider.getConfig().getValue(SaferDefault.LEVEL_SETTING, String.class))
                    .isEqualTo(DefaultsLevel.NEWEST);
        }
    }

    @Test
    void everyApplication_hasThatLevel() throws IOException {
        List<Path> settings = new ArrayList<>();
        Files.walkFileTree(Release.project(), new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes attributes) {
                // The last one is the application without the library.
                return Stream.of("target", ".git", "src-it/releases", "quarkus/existing")
                                .anyMatch(folder::endsWith)
                        ? FileVisitResult.SKIP_SUBTREE
                        : FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                if (file.endsWith("microprofile-config.properties") || file.endsWith("application.properties")) {
                    settings.add(file);
                }
                return FileVisitResult.CONTINUE;
            }
        });

        assertThat(settings).isNotEmpty().allSatisfy(DefaultsLevelTest::assertSetsTheNewestLevel);
    }

    private static void assertSetsTheNewestLevel(Path file) throws IOException {
        assertThat(Files.readAllLines(file))
                .as("%s", file)
                .filteredOn(line -> line.startsWith(DefaultsLevel.SETTING))
                .containsExactly(DefaultsLevel.SETTING + "=" + DefaultsLevel.NEWEST);
    }
}
