// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.server;

import java.io.File;
import java.util.Optional;
import java.util.regex.Pattern;

import io.idempotent.internal.server.helidon.Helidon;
import io.idempotent.internal.support.settings.ServerLookup;
import org.eclipse.microprofile.config.Config;

/**
 * Finds the name under which an application runs. The name has no version, so that {@code shop-1.0.war} and
 * {@code shop-1.1.war} are one application.
 *
 * <p>Products: Payara 7.2026, WildFly 39, Quarkus 3.33, Helidon 4.2. Tests: {@code ApplicationNameTest},
 * {@code SharedTablesIT}.
 */
public final class ApplicationName {
    /** Matches a version as Maven appends it, or as a server does after a colon or two number signs. */
    private static final Pattern VERSION = Pattern.compile("(:|##).*|([-_.]v?\\d+)+(\\.\\d.*|-SNAPSHOT)?$");

    private ApplicationName() {}

    /** Returns empty on a runtime that gives its application no name, such as a plain CDI container. */
    public static Optional<String> find(ServerLookup server, Config config) {
        return server.jndi(String.class, "java:app/AppName")
                .or(() -> config.getOptionalValue("quarkus.application.name", String.class))
                .or(() -> Helidon.isPresent() ? ofJar(System.getProperty("java.class.path", "")) : Optional.empty())
                .map(ApplicationName::withoutVersion);
    }

    /** Returns the name of the jar that {@code java -jar} has started. */
    static Optional<String> ofJar(String classPath) {
        return Optional.of(classPath)
                .filter(path -> path.endsWith(".jar") && !path.contains(File.pathSeparator))
                .map(path -> new File(path).getName());
    }

    static String withoutVersion(String name) {
        return VERSION.matcher(name.replaceFirst("\\.[wej]ar$", "")).replaceFirst("");
    }
}
