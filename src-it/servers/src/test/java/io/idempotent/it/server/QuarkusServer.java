// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.server;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

import io.idempotent.it.ClassArchive;
import io.idempotent.it.ServerJvm;
import io.idempotent.testing.Jdk;

/** The scenarios, built into a Quarkus application. */
public final class QuarkusServer extends ServerProcess {
    private final String module;

    public QuarkusServer(String name) {
        this(name, "jsonb");
    }

    public QuarkusServer(String name, String module) {
        super(name, BuildOutputs.versionIn(built(module) + "/lib/main", "io.quarkus.quarkus-core-"));
        this.module = module;
    }

    private static String built(String module) {
        return "quarkus/" + module + "/target/quarkus-app";
    }

    /** Only {@code quarkus.shutdown.timeout} keeps them open, but then Quarkus waits in the library's place. */
    @Override
    public boolean closesConnectionsAtSigterm() {
        return true;
    }

    @Override
    Optional<ClassArchive> classArchive() {
        return module.equals("jsonb") ? Optional.of(ClassArchive.of("quarkus")) : Optional.empty();
    }

    @Override
    ProcessBuilder program(List<Deployment> deployments) {
        Path jar = BuildOutputs.program(built(module)).resolve("quarkus-run.jar");
        ProcessBuilder program = new ProcessBuilder(Jdk.own().program("java"), "-jar", jar.toString());
        program.command().addAll(1, ServerJvm.OPTIONS);
        program.environment().put("QUARKUS_HTTP_PORT", String.valueOf(port()));
        return program;
    }

    @Override
    public Optional<String> openApiPath() {
        return module.equals("jsonb") ? Optional.of("/q/openapi") : Optional.empty();
    }
}
