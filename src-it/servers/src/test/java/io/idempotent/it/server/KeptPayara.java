// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.server;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

import io.idempotent.it.ClassArchive;

/** Payara Micro, which gets and loses its pools while it runs. */
final class KeptPayara extends PayaraAutodeployServer implements Reusable {
    KeptPayara(String name) {
        super(name);
    }

    @Override
    public DroppingServer server() {
        return this;
    }

    /** If this server recorded the archive, the others would get it only after the last test. */
    @Override
    Optional<ClassArchive> classArchive() {
        return Optional.empty();
    }

    @Override
    List<Path> drivers() {
        return Pool.allDrivers();
    }

    @Override
    public void addPool(Pool pool) {
        PayaraMicroServer.commandsFor(pool, jndiName(pool)).forEach(this::run);
    }

    @Override
    public void removePool(Pool pool) {
        run("delete-jdbc-connection-pool --cascade=true " + pool.name());
    }

    @Override
    public boolean hasDeployed(Deployment deployment) {
        return Files.exists(Path.of(file(deployment) + "_deployed"));
    }

    private void run(String command) {
        ControlWar.send(this, "asadmin", command);
    }
}
