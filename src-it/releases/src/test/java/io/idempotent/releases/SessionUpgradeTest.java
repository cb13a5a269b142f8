// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.releases;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.idempotent.testing.Jdk;
import io.idempotent.testing.Release;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Moves a session with an idempotent bean from the jar of a release to today's jar. The session has Weld's ids of the
 * library's beans, and those contain the jar's file name.
 */
@Tag("slow")
@Tag("smoke")
class SessionUpgradeTest {
    @TempDir
    private Path node;

    @Test
    void sessionOfRelease15_loadsAndDeduplicates() throws Exception {
        Path released = Release.named("1.5.0").folder().resolve("idempotent-cdi.jar");
        String oldName = "idempotent-cdi-1.5.0.jar";
        String newName = CurrentJars.CDI.getFileName().toString();

        assertThat(addTwice("tea", released, oldName)).isEqualTo("[tea]");
        assertThat(addTwice("milk", CurrentJars.CDI, newName)).isEqualTo("[tea][milk]");
        assertThat(addTwice("rum", released, oldName))
                .as("back on the release, as during a rolling upgrade")
                .isEqualTo("[tea][milk][rum]");
        assertThat(addTwice("ice", CurrentJars.CDI, oldName))
                .as("without another file name, as on a server whose ids lack the version")
                .isEqualTo("[tea][milk][rum][ice]");
    }

    /** Runs a {@link SessionNode}, and returns the content of its basket, or its log if it fails. */
    private String addTwice(String article, Path jar, String fileName) throws Exception {
        Path deployed = Files.copy(jar, node.resolve(fileName), StandardCopyOption.REPLACE_EXISTING);
        Path log = node.resolve("node.log");
        Process process = new ProcessBuilder(
                        Jdk.own().program("java"),
                        "@"
                                + Release.project()
                                        .resolve(".build/test-jvm.options")
                                        .toAbsolutePath(),
                        "-Didempotent.store=memory",
                        "-Didempotent.defaults=1.3",
                        "-cp",
                        deployed + File.pathSeparator + classPathWithoutTheLibrary(),
                        SessionNode.class.getName(),
                        article,
                        article)
                .directory(node.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        try {
            assertThat(process.waitFor(5, TimeUnit.MINUTES)).as("the node ends").isTrue();
            return Files.readString(process.exitValue() == 0 ? node.resolve("basket.txt") : log);
        } finally {
            process.destroyForcibly();
        }
    }

    private static String classPathWithoutTheLibrary() {
        return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .filter(entry -> !new File(entry).getName().startsWith("idempotent-"))
                .collect(Collectors.joining(File.pathSeparator));
    }
}
