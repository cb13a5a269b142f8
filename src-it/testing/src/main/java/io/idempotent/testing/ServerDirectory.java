// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.testing;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Where a database server keeps its files, until {@code mvn clean} removes them. */
final class ServerDirectory {
    private ServerDirectory() {}

    static Path create(String name) throws IOException {
        return Files.createTempDirectory(
                Files.createDirectories(Path.of("target").toAbsolutePath()), name);
    }
}
