// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.server;

import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import io.idempotent.testing.Eventually;

/** A server that runs applications with the two jars. */
public interface ServerUnderTest extends AutoCloseable {

    /** Describes the server, even if it cannot start on this machine. */
    Description description();

    /** Installs a pool's driver, and defines the pool if it is the server's. Call it before the start. Returns its JNDI name. */
    String provide(Pool pool);

    /**
     * Starts the server with applications, and returns when those that must deploy respond.
     *
     * @param environment the settings of the applications, by their own names or by those of their variables
     * @param deployments the applications to deploy
     */
    void start(Map<String, String> environment, List<Deployment> deployments);

    /**
     * Waits until the library has started. Helidon responds before that, and before Flyway has run. An early call would
     * create tables there, and Flyway demands an empty schema.
     */
    default void awaitLibraryStart() {
        Eventually.holds(Duration.ofMinutes(3), () -> log().contains(". Stores: "));
    }

    /** Returns the base URI of an application, which ends with a slash. */
    URI address(Deployment deployment);

    /** Returns the path of the OpenAPI document, or empty if the server has no MicroProfile OpenAPI. */
    default Optional<String> openApiPath() {
        return Optional.of("/openapi");
    }

    /** Everything that the server has logged so far. */
    String log();

    /** The server's processes. */
    List<ProcessHandle> processes();

    @Override
    void close();

    /**
     * Identifies a server in the test reports.
     *
     * @param name the server's name
     * @param version the server's version
     * @param jdk the JDK that runs the server
     */
    record Description(String name, String version, String jdk) {}
}
