// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.browser;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

/** The programs that a test needs on the path. {@code .ci/run} installs them, and fails if a test is skipped. */
public final class Programs {
    private Programs() {}

    /** Skips the test if one of the programs is missing. */
    public static void assumeInstalled(String... names) {
        for (String name : names) {
            assumeTrue(
                    Stream.of(System.getenv("PATH").split(File.pathSeparator, -1))
                            .anyMatch(directory -> Files.isExecutable(Path.of(directory, name))),
                    "No " + name + " on the path");
        }
    }
}
