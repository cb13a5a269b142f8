// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.server;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** What the build has fetched and built for the servers' tests, and where they may write. */
public final class BuildOutputs {
    private BuildOutputs() {}

    /** A directory beside what was fetched. */
    public static Path directory(String name) {
        return servers().resolve(name);
    }

    /** A new directory in it, since the tests of two servers run side by side. */
    public static Path newDirectory(String name) throws IOException {
        return Files.createTempDirectory(Files.createDirectories(directory(name)), "");
    }

    /** A file that the build must have put there. */
    public static Path file(String name) {
        Path file = servers().resolve(name);
        if (!Files.exists(file)) {
            throw new IllegalStateException("The build has not brought " + file);
        }
        return file;
    }

    /** Part of a program that the build has made, relative to {@code src-it/applications}. */
    public static Path program(String name) {
        Path program = Path.of(property("programs")).toAbsolutePath().resolve(name);
        if (!Files.exists(program)) {
            throw new IllegalStateException("The build has not made " + program);
        }
        return program;
    }

    /** What lies in a directory of such a program. */
    public static List<Path> files(String program) {
        try (Stream<Path> files = Files.list(program(program))) {
            return files.sorted().toList();
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    /** The version in the name of a jar of such a program. */
    static String versionIn(String program, String prefix) {
        return files(program).stream()
                .map(file -> file.getFileName().toString())
                .filter(name -> name.startsWith(prefix))
                .map(name -> name.substring(prefix.length()).replaceFirst("\\.jar$", ""))
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("No " + prefix + "* in " + program));
    }

    /** The version that the build names for one of its parts. */
    public static String version(String part) {
        return property("version." + part);
    }

    /** A copy of a directory, for a server that writes into its own. */
    static Path copy(Path from, Path to) throws IOException {
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : files.toList()) {
                Files.copy(file, to.resolve(from.relativize(file).toString()));
            }
        }
        return to;
    }

    private static Path servers() {
        return Path.of(property("servers")).toAbsolutePath();
    }

    private static String property(String name) {
        return Optional.ofNullable(System.getProperty(name))
                .orElseThrow(() -> new IllegalStateException("The build does not say " + name));
    }
}
