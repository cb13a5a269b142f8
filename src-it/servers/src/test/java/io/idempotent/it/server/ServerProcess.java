// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.server;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import io.idempotent.it.ChildProcess;
import io.idempotent.it.ClassArchive;
import io.idempotent.it.EmptyDirectory;
import io.idempotent.testing.Eventually;
import io.idempotent.testing.Jdk;
import io.idempotent.testing.Loopback;

/** A server that is a process of its own on loopback, with files of its own, which are emptied first. */
public abstract class ServerProcess implements ServerUnderTest {
    private static final Duration START_LIMIT = Duration.ofMinutes(6);
    private static final Duration END_LIMIT = Duration.ofMinutes(3);
    private static final Duration LOOK_LIMIT = Duration.ofSeconds(5);
    private static final Pattern CAUSE = Pattern.compile(
            "IDEMPOTENT-2(02|60|61)|Address already in use|OutOfMemoryError|Exception while loading the app :(?! CDI deployment failure)"
                    + "|Exception while (preparing|deploying) the app|Autodeploy failed");

    private final String name;
    private final String version;
    private final int port = Loopback.freePort();
    private final Path directory;
    private final HttpClient client =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final List<Pool> pools = new ArrayList<>();
    private Optional<ChildProcess> process = Optional.empty();
    private Optional<ClassArchive.Recording> recording = Optional.empty();

    /** A start script can end at SIGTERM while its JVM is still shutting down. */
    private volatile List<ProcessHandle> terminated = List.of();

    ServerProcess(String name, String version) {
        this.name = name;
        this.version = version;
        this.directory = BuildOutputs.directory("run")
                .resolve(name.toLowerCase(Locale.ROOT).replace(' ', '-'));
    }

    @Override
    public final Description description() {
        return new Description(name, version, Jdk.own().version());
    }

    /** How the server is called; its files are prepared here, too. */
    abstract ProcessBuilder program(List<Deployment> deployments) throws IOException;

    /** The archive of a program that starts often. Its command must begin with {@code java}, and have no agent. */
    Optional<ClassArchive> classArchive() {
        return Optional.empty();
    }

    /** Files of the server's own in which it logs, beside what it prints. */
    List<Path> logs() {
        return List.of();
    }

    /** Whether its JAX-RS runtime is Jersey. */
    public boolean hasJersey() {
        return false;
    }

    /** Whether SIGTERM closes the connections of running requests before any application hears of it. */
    public boolean closesConnectionsAtSigterm() {
        return false;
    }

    /** Sends SIGTERM, and does not wait. */
    public final void terminate() {
        terminated = processes();
        terminated.forEach(ProcessHandle::destroy);
    }

    /** Waits until the server's process has ended, and fails the test if it does not. */
    public final void awaitEnd() {
        if (!Eventually.becomesTrue(
                END_LIMIT, () -> !isAlive() && terminated.stream().noneMatch(ProcessHandle::isAlive))) {
            throw new AssertionError(
                    name + " is still running after " + END_LIMIT + ". Its last lines:\n" + lastLines());
        }
    }

    @Override
    public final String provide(Pool pool) {
        pools.add(pool);
        return pool.isOfServer() ? jndiName(pool) : "java:app/jdbc/shop";
    }

    String jndiName(Pool pool) {
        return "jdbc/" + pool.name();
    }

    final List<Pool> ownPools() {
        return pools.stream().filter(Pool::isOfServer).distinct().toList();
    }

    List<Path> drivers() {
        return pools.stream().map(Pool::driver).distinct().toList();
    }

    public final Path directory() {
        return directory;
    }

    final int port() {
        return port;
    }

    @Override
    public final void start(Map<String, String> environment, List<Deployment> deployments) {
        try {
            EmptyDirectory.at(directory);
            ProcessBuilder program = program(deployments).directory(directory.toFile());
            classArchive().ifPresent(archive -> {
                recording = archive.record();
                program.command()
                        .addAll(
                                1,
                                recording.map(ClassArchive.Recording::options).orElseGet(archive::options));
            });
            program.environment().put("JAVA_HOME", Jdk.own().home().toString());
            program.environment().putAll(ServerSettings.asVariables(environment));
            process = Optional.of(ChildProcess.start(program, printed()));
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
        deployments.stream().filter(one -> !one.isRefused()).forEach(this::awaitAnswer);
    }

    @Override
    public URI address(Deployment deployment) {
        String root = deployment.name().isEmpty() || deployment.name().equals("ROOT") ? "" : deployment.name() + "/";
        return URI.create("http://" + Loopback.HOST + ":" + port + "/" + root);
    }

    @Override
    public final String log() {
        StringBuilder all = new StringBuilder(read(printed()));
        logs().forEach(log -> all.append(read(log)));
        return all.toString();
    }

    @Override
    public final List<ProcessHandle> processes() {
        return process.map(ChildProcess::family).map(family -> family.toList()).orElse(List.of());
    }

    @Override
    public final void close() {
        process.ifPresent(started -> {
            try (started) {
                recording.ifPresent(own -> own.finish(started.handle()));
                recording = Optional.empty();
            }
        });
    }

    final void awaitAnswer(Deployment deployment) {
        boolean ended = Eventually.becomesTrue(START_LIMIT, () -> !isAlive() || answers(deployment));
        if (!ended || !isAlive()) {
            String failure = name + (isAlive() ? " is running, but after " + START_LIMIT : " has ended, and") + " '"
                    + deployment.name() + "' does not respond. " + likelyCause() + "\nIts last lines:\n" + lastLines();
            close();
            throw new IllegalStateException(failure);
        }
    }

    public final boolean answers(Deployment deployment) {
        URI path = address(deployment).resolve(deployment.readyPath());
        HttpRequest look = HttpRequest.newBuilder(path).timeout(LOOK_LIMIT).build();
        try {
            return client.send(look, HttpResponse.BodyHandlers.discarding()).statusCode() == 200;
        } catch (IOException notYet) {
            return false;
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("Interrupted while a server starts", stopped);
        }
    }

    public final boolean isAlive() {
        return process.map(ChildProcess::isAlive).orElse(false);
    }

    /**
     * Returns the log's lines about a failed start or deployment, as one line for the report. GlassFish repeats a failed
     * deployment by itself, and the application then responds, but with a closed {@code EntityManagerFactory}.
     */
    public final String likelyCause() {
        return log().lines()
                .filter(line -> CAUSE.matcher(line).find())
                .map(line -> line.substring(0, Math.min(line.length(), 300)).strip())
                .distinct()
                .limit(3)
                .collect(Collectors.joining(" / "));
    }

    private String lastLines() {
        List<String> lines = log().lines().toList();
        return String.join("\n", lines.subList(Math.max(0, lines.size() - 80), lines.size()));
    }

    private Path printed() {
        return directory.resolve("printed.log");
    }

    private static String read(Path log) {
        try {
            return Files.exists(log) ? Files.readString(log, StandardCharsets.ISO_8859_1) : "";
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }
}
