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
    private final Path jar;

    /** Creates a server of Payara Micro 6. */
    public PayaraAutodeployServer(String name) {
        this(name, "payara-micro", Jdk.from(17));
    }

    public PayaraAutodeployServer(String name, String part, Optional<Jdk> jdk) {
        super(name, BuildOutputs.version(part), jdk);
        this.jar = BuildOutputs.directory(part + ".jar");
    }

    @Override
    public boolean hasJersey() {
        return true;
    }

    @Override
    Optional<ClassArchive> classArchive() {
        return PayaraMicroServer.findClassArchive(jar, jdk());
    }

    @Override
    ProcessBuilder program(List<Deployment> deployments) throws IOException {
        Files.createDirectories(drop());
        dropAll(deployments);
        List<String> switches = PayaraMicroServer.preparePools(this, List.of());
        return new ProcessBuilder(PayaraMicro.command(jdk(), jar, directory(), port(), switches));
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
