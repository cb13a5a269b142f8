// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.forms;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

import io.idempotent.it.browser.Programs;
import io.idempotent.testing.Release;

import static org.assertj.core.api.Assertions.assertThat;

/** Builds the shop's TypeScript as a user would: outside the checkout, with the archive that {@code npm pack} makes. */
final class Frontend {
    private static final Path SOURCES = Release.project().resolve("docs/examples/shop/frontend");
    private static final Path CLIENT = Release.project().resolve("idempotent-jaxrs-filter/client");

    private Frontend() {}

    /** Compiles with {@code strict}, and returns a script that sets {@code window.shop}. */
    static String build(Path project) throws IOException, InterruptedException {
        Programs.assumeInstalled("npm");
        for (Path source : files(SOURCES)) {
            Files.copy(source, project.resolve(source.getFileName()));
        }
        Path packed = Files.createDirectory(project.resolve("packed"));
        npm(project, "pack", CLIENT.toAbsolutePath().toString(), "--pack-destination", packed.toString());
        npm(
                project,
                "install",
                "--no-audit",
                "--ignore-scripts",
                files(packed).get(0).toString());
        npm(project, "run", "build");
        return Files.readString(project.resolve("target/shop.js")) + "; void (window.shop = shop)";
    }

    private static List<Path> files(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.filter(Files::isRegularFile).toList();
        }
    }

    private static void npm(Path project, String... arguments) throws IOException, InterruptedException {
        Path log = project.resolve("npm.log");
        ProcessBuilder program = new ProcessBuilder("npm", "--no-update-notifier");
        program.command().addAll(List.of(arguments));
        Process npm = program.directory(project.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        try {
            boolean hasSucceeded = npm.waitFor(10, TimeUnit.MINUTES) && npm.exitValue() == 0;
            assertThat(hasSucceeded)
                    .as("%s%n%s", program.command(), Files.readString(log))
                    .isTrue();
        } finally {
            npm.destroy();
        }
    }
}
