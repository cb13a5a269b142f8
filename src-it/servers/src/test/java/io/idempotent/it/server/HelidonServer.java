// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.server;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.spi.ToolProvider;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.idempotent.it.ClassArchive;
import io.idempotent.it.ServerJvm;
import io.idempotent.testing.Jdk;

/** The scenarios in a Helidon application, which is a class path. */
public final class HelidonServer extends ServerProcess {
    private static final String LIBRARIES = "helidon/scenarios/target/libraries";
    private static final Map<String, Path> JARS = new ConcurrentHashMap<>();
    private static final String SCENARIOS = "helidon/scenarios";

    private final String module;
    private final List<Path> further;

    public HelidonServer(String name, Path... further) {
        this(name, SCENARIOS, further);
    }

    /** Runs the application of another module of {@code src-it}. */
    public HelidonServer(String name, String module, Path... further) {
        super(name, BuildOutputs.versionIn(LIBRARIES, "helidon-microprofile-core-"));
        this.module = module;
        this.further = List.of(further);
    }

    @Override
    public boolean hasJersey() {
        return true;
    }

    @Override
    Optional<ClassArchive> classArchive() {
        return module.equals(SCENARIOS) && further.isEmpty()
                ? Optional.of(ClassArchive.of("helidon"))
                : Optional.empty();
    }

    @Override
    ProcessBuilder program(List<Deployment> deployments) throws IOException {
        ProcessBuilder program = new ProcessBuilder(Jdk.own().program("java"), "-cp", classPath(), "io.helidon.Main");
        program.command().addAll(1, ServerJvm.OPTIONS);
        program.environment().put("SERVER_PORT", String.valueOf(port()));
        return program;
    }

    /** A class archive allows no directory on the class path, and needs the same jars in each process. */
    private static Path packed(String directory) {
        return JARS.computeIfAbsent(directory, name -> {
            Path jar = BuildOutputs.directory("helidon-" + name + ".jar");
            String files =
                    BuildOutputs.program("helidon/scenarios/target/" + name).toString();
            int status = ToolProvider.findFirst("jar")
                    .orElseThrow()
                    .run(System.out, System.err, "--create", "--file", jar.toString(), "-C", files, ".");
            if (status != 0) {
                throw new IllegalStateException("Cannot pack " + files);
            }
            return jar;
        });
    }

    private String classPath() throws IOException {
        try (Stream<Path> libraries = Files.list(BuildOutputs.program(module + "/target/libraries"))) {
            Stream<Path> own = module.equals(SCENARIOS)
                    ? Stream.of("classes", "index").map(HelidonServer::packed)
                    : Stream.of(BuildOutputs.program(module + "/target/classes"));
            return Stream.of(own, libraries.sorted(), further.stream())
                    .flatMap(jars -> jars)
                    .map(Path::toString)
                    .collect(Collectors.joining(File.pathSeparator));
        }
    }
}
