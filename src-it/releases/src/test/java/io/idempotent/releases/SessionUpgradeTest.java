// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.releases;

import java.io.File;
import java.io.IOException;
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
 * Moves a session with an idempotent bean from the jars of a release to today's. The session has Weld's ids of the
 * library's beans, and those contain their jar's file name.
 */
@Tag("slow")
@Tag("smoke")
class SessionUpgradeTest {
    @TempDir
    private Path node;

    private record Jars(Path cdi, Path jaxrs) {}

    @Test
    void sessionOfRelease15_loadsAndDeduplicates() throws Exception {
        Path folder = Release.named("1.5.0").folder();
        Jars released = new Jars(folder.resolve("idempotent-cdi.jar"), folder.resolve("idempotent-jaxrs-filter.jar"));
        Jars current = new Jars(CurrentJars.CDI, CurrentJars.JAXRS);
        String currentVersion = System.getProperty("library.version");

        assertThat(addTwice("tea", released, "1.5.0")).isEqualTo("[tea]");
        assertThat(addTwice("milk", current, currentVersion)).isEqualTo("[tea][milk]");
        assertThat(addTwice("rum", released, "1.5.0"))
                .as("back on the release, as during a rolling upgrade")
                .isEqualTo("[tea][milk][rum]");
        assertThat(addTwice("ice", current, "1.5.0"))
                .as("without another file name, as on a server whose ids lack the version")
                .isEqualTo("[tea][milk][rum][ice]");
    }

    /** Runs a {@link SessionNode}, and returns the content of its basket, or its log if it fails. */
    private String addTwice(String article, Jars jars, String versionInNames) throws Exception {
        String cdi = deploy(jars.cdi(), "idempotent-cdi-" + versionInNames + ".jar");
        String jaxrs = deploy(jars.jaxrs(), "idempotent-jaxrs-filter-" + versionInNames + ".jar");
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
                        String.join(File.pathSeparator, cdi, jaxrs, classPathWithoutTheLibrary()),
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

    private String deploy(Path jar, String fileName) throws IOException {
        return Files.copy(jar, node.resolve(fileName), StandardCopyOption.REPLACE_EXISTING)
                .toString();
    }

    private static String classPathWithoutTheLibrary() {
        return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .filter(entry -> !new File(entry).getName().startsWith("idempotent-"))
                .collect(Collectors.joining(File.pathSeparator));
    }
}
