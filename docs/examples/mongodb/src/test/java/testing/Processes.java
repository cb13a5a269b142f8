// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package testing;

import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;

/** Starts the servers of the tests, and waits for them. */
public final class Processes {
    /** The limit of every wait. It is generous, so that the tests pass on a busy machine. */
    public static final Duration PATIENCE = Duration.ofMinutes(3);

    private Processes() {}

    public static ConditionFactory eventually() {
        return Awaitility.await().pollInSameThread().atMost(PATIENCE);
    }

    static Path newLog(String name) throws IOException {
        return Files.createTempFile(Files.createDirectories(Path.of("target", "logs")), name + "-", ".log");
    }

    /** Returns when the log has the text {@code ready}. The process ends with this JVM at the latest. */
    static Process start(List<String> command, Path log, String ready) throws IOException {
        Process process = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        Runtime.getRuntime().addShutdownHook(new Thread(() -> kill(process)));
        eventually()
                .alias(log.toString())
                .until(() -> !process.isAlive() || Files.readString(log).contains(ready));
        if (!process.isAlive()) {
            throw new IllegalStateException(command.get(0) + " did not start. See " + log.toAbsolutePath());
        }
        return process;
    }

    /** Sends SIGKILL, as {@code kill -9} does. */
    static void kill(Process process) {
        process.destroyForcibly().onExit().join();
    }

    static int freePort() throws IOException {
        try (ServerSocket socket = new ServerSocket(0, 0, InetAddress.getLoopbackAddress())) {
            return socket.getLocalPort();
        }
    }

    /** Returns the file that the variable MONGOD names, or else the mongod on the PATH. */
    static Path mongod(Map<String, String> environment) {
        String named = environment.getOrDefault("MONGOD", "");
        if (!named.isEmpty()) {
            return requireProgram(Path.of(named));
        }
        for (String directory : environment.getOrDefault("PATH", "").split(File.pathSeparator, -1)) {
            Path candidate = Path.of(directory, "mongod");
            if (isProgram(candidate)) {
                return candidate;
            }
        }
        throw missing("mongod is not on the PATH");
    }

    static Path mongos(Map<String, String> environment) throws IOException {
        return requireProgram(mongod(environment).toRealPath().resolveSibling("mongos"));
    }

    private static Path requireProgram(Path file) {
        if (!isProgram(file)) {
            throw missing(file + " is not a program");
        }
        return file;
    }

    private static boolean isProgram(Path file) {
        return Files.isRegularFile(file) && Files.isExecutable(file);
    }

    private static IllegalStateException missing(String problem) {
        return new IllegalStateException(problem + ". Install MongoDB, and set MONGOD to its mongod, for example:\n"
                + "  micromamba create --yes --prefix ~/mongodb --override-channels --channel conda-forge mongodb=8\n"
                + "  export MONGOD=~/mongodb/bin/mongod");
    }
}
