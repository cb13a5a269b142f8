// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.releases;

import java.nio.file.Path;

import io.idempotent.testing.Release;

/** The jars that this build has packed. */
final class CurrentJars {
    static final Path CDI = jar("idempotent-cdi", "idempotent-cdi-VERSION.jar");
    static final Path TEST_KIT = jar("idempotent-cdi", "idempotent-cdi-VERSION-testkit.jar");
    static final Path JUNIT = jar("idempotent-cdi/junit", "idempotent-junit-VERSION.jar");
    static final Path OUTBOX = jar("idempotent-cdi/outbox", "idempotent-outbox-VERSION.jar");
    static final Path QUARKUS = jar("idempotent-cdi/quarkus", "idempotent-quarkus-VERSION.jar");
    static final Path JAXRS = jar("idempotent-jaxrs-filter", "idempotent-jaxrs-filter-VERSION.jar");

    private CurrentJars() {}

    private static Path jar(String module, String pattern) {
        String name = pattern.replace("VERSION", System.getProperty("library.version"));
        return Release.project().resolve(module).resolve("target").resolve(name);
    }
}
