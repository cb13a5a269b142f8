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
import io.idempotent.testing.Jdk;

/** Payara Micro with its applications in the autodeploy directory, so that they can be undeployed. */
public final class PayaraAutodeployServer extends DroppingServer {
    public PayaraAutodeployServer(String name) {
        super(name, BuildOutputs.version("payara-micro"), Jdk.from(17));
    }

    @Override
    public boolean hasJersey() {
        return true;
    }

    @Override
    Optional<ClassArchive> classArchive() {
        return Optional.of(ClassArchive.of("payara-micro", jdk().home()));
    }

    @Override
    ProcessBuilder program(List<Deployment> deployments) throws IOException {
        Files.createDirectories(drop());
        dropAll(deployments);
        return new ProcessBuilder(
                PayaraMicro.command(jdk(), BuildOutputs.file("payara-micro.jar"), directory(), port(), List.of()));
    }

    @Override
    Path drop() {
        return directory().resolve("root/autodeploy");
    }
}
