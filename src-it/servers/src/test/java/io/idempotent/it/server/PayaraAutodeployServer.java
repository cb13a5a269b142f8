// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.server;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

import io.idempotent.it.ClassArchive;
import io.idempotent.it.PayaraMicro;

/** Payara Micro with its applications in the autodeploy directory, so that they can be undeployed. */
public sealed class PayaraAutodeployServer extends DroppingServer permits KeptPayara {

    public PayaraAutodeployServer(String name) {
        super(name, BuildOutputs.version("payara-micro"));
    }

    @Override
    public boolean hasJersey() {
        return true;
    }

    @Override
    Optional<ClassArchive> classArchive() {
        return Optional.of(ClassArchive.of("payara-micro"));
    }

    @Override
    ProcessBuilder program(List<Deployment> deployments) throws IOException {
        Files.createDirectories(drop());
        dropAll(deployments);
        List<String> switches = PayaraMicroServer.preparePools(this, List.of());
        return new ProcessBuilder(PayaraMicro.command(PayaraMicro.jar(), directory(), port(), switches));
    }

    @Override
    Path drop() {
        return directory().resolve("root/autodeploy");
    }

    /**
     * An application stops responding before Payara has removed it, and a request for the metrics can fail in between.
     * The marker alone is not enough, because that of an earlier undeployment stays until the next deployment has ended.
     */
    @Override
    boolean isGone(Deployment deployment) {
        return !answers(deployment) && Files.exists(Path.of(file(deployment) + "_undeployed"));
    }
}
