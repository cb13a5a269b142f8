// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.releases;

import java.nio.file.Path;

import io.idempotent.testing.Release;

/** The jars that this build has packed. */
final class CurrentJars {
    static final Path CDI = jar("idempotent-cdi");
    static final Path JAXRS = jar("idempotent-jaxrs-filter");

    private CurrentJars() {}

    private static Path jar(String module) {
        String name = module + "-" + System.getProperty("library.version") + ".jar";
        return Release.project().resolve(module).resolve("target").resolve(name);
    }
}
