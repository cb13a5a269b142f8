// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.server;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

import io.idempotent.testing.Eventually;

/** WildFly, which gets each pool as a deployment. */
final class KeptWildFly extends WildFlyServer implements Reusable {
    private static final Duration LIMIT = Duration.ofMinutes(2);
    private static final String DATASOURCES =
            "<datasources xmlns=\"http://www.jboss.org/ironjacamar/schema\">%s</datasources>";

    KeptWildFly(String name) {
        super(name, "wildfly");
    }

    @Override
    public DroppingServer server() {
        return this;
    }

    @Override
    List<Path> drivers() {
        return Pool.allDrivers();
    }

    @Override
    public void addPool(Pool pool) throws IOException {
        Path whole = Files.writeString(directory().resolve("pool.whole"), DATASOURCES.formatted(definition(pool)));
        Files.move(whole, fileOf(pool));
        Eventually.holds(LIMIT, () -> hasMarker(fileOf(pool), "deployed"));
    }

    @Override
    public void removePool(Pool pool) throws IOException {
        Files.delete(fileOf(pool));
        Eventually.holds(LIMIT, () -> hasMarker(fileOf(pool), "undeployed"));
    }

    @Override
    public boolean hasDeployed(Deployment deployment) {
        return hasMarker(file(deployment), "deployed");
    }

    private Path fileOf(Pool pool) {
        return drop().resolve(pool.name() + "-ds.xml");
    }

    private static boolean hasMarker(Path file, String state) {
        return Files.exists(Path.of(file + "." + state));
    }
}
