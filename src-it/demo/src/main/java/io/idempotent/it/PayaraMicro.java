// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

import io.idempotent.testing.Eventually;
import io.idempotent.testing.Jdk;
import io.idempotent.testing.Loopback;

/** Payara Micro on loopback, with its own database, which begins empty. */
public final class PayaraMicro implements AutoCloseable {
    private static final Duration START_LIMIT = Duration.ofMinutes(6);
    private static final Duration LOOK_LIMIT = Duration.ofSeconds(5);

    /** {@code --deploy WAR --contextroot /} */
    private static final int DEPLOYMENT_SWITCHES = 4;

    /** The server has no switch for the address; this configuration command is read before it opens the port. */
    private static final String LISTEN_ON_LOOPBACK = "set configs.config.server-config.network-config"
            + ".network-listeners.network-listener.http-listener.address=" + Loopback.HOST;

    private final ProcessBuilder program;
    private final ChildProcess process;
    private final URI address;
    private final String readyPath;

    private PayaraMicro(ProcessBuilder program, URI address, String readyPath) {
        this.program = program;
        this.process = ChildProcess.start(program, directory().resolve("payara.log"));
        this.address = address;
        this.readyPath = readyPath;
        await(readyPath);
    }

    /**
     * Starts the server and returns when the application responds.
     *
     * @param jar the server
     * @param war the application
     * @param directory where the server may write
     * @param readyPath a path of the application that responds with 200 when it is ready
     * @param environment variables from which the application reads its configuration
     */
    public static PayaraMicro start(
            Path jar, Path war, Path directory, String readyPath, Map<String, String> environment) {
        return start(jar, war, directory, readyPath, environment, List.of());
    }

    /** The same with further arguments for the server. */
    public static PayaraMicro start(
            Path jar,
            Path war,
            Path directory,
            String readyPath,
            Map<String, String> environment,
            List<String> arguments) {
        List<String> switches = new ArrayList<>(List.of("--deploy", war.toString(), "--contextroot", "/"));
        switches.addAll(arguments);
        int port = Loopback.freePort();
        return launch(command(jar, directory, port, switches), directory, port, readyPath, environment);
    }

    /** Starts the server with both JIT compilers, as in production. The switches name its applications. */
    public static PayaraMicro startForBenchmark(
            Path directory, List<String> switches, String readyPath, Map<String, String> environment) {
        int port = Loopback.freePort();
        List<String> command = command(jar(), directory, port, switches);
        command.remove(ServerJvm.ONE_COMPILER);
        return launch(command, directory, port, readyPath, environment);
    }

    /** Returns the server's jar, which the build has downloaded. */
    public static Path jar() {
        return Path.of(System.getProperty("payara.jar")).toAbsolutePath();
    }

    private static PayaraMicro launch(
            List<String> command, Path directory, int port, String readyPath, Map<String, String> environment) {
        ProcessBuilder program = new ProcessBuilder(command).directory(directory.toFile());
        program.environment().putAll(environment);
        return new PayaraMicro(program, URI.create("http://" + Loopback.HOST + ":" + port + "/"), readyPath);
    }

    /** Starts it again in the place of one that was killed. It still has the application, and would deploy it twice. */
    PayaraMicro again() {
        close();
        List<String> command = program.command();
        int deployment = command.indexOf("--deploy");
        if (deployment >= 0) {
            command.subList(deployment, deployment + DEPLOYMENT_SWITCHES).clear();
        }
        return new PayaraMicro(program, address, readyPath);
    }

    private Path directory() {
        return program.directory().toPath();
    }

    public URI address() {
        return address;
    }

    /** The server's H2, for a look from outside: AUTO_SERVER lets a second process in. */
    public String databaseUrl() {
        return "jdbc:h2:" + directory().resolve("root/lib/databases/embedded_default") + ";AUTO_SERVER=TRUE";
    }

    public long pid() {
        return process.pid();
    }

    /** Ends the server without a farewell. */
    public void kill() {
        process.kill();
    }

    public void awaitEnd() throws InterruptedException {
        process.awaitEnd();
    }

    @Override
    public void close() {
        process.close();
    }

    /**
     * How the server is called.
     *
     * @param jar the server
     * @param directory where it may write
     * @param port of its HTTP interface
     * @param deployment the switches that name applications
     */
    public static List<String> command(Path jar, Path directory, int port, List<String> deployment) {
        List<String> command = new ArrayList<>(List.of(
                Jdk.own().program("java"),
                "-Djava.io.tmpdir=" + created(directory.resolve("tmp")),
                "-Dh2.bindAddress=" + Loopback.HOST,
                // Payara 7 starts its services in parallel, and can then hang before it deploys anything.
                "-Dorg.glassfish.startupThreadPolicy=USE_NO_THREADS",
                "-jar",
                jar.toString(),
                "--rootDir",
                directory.resolve("root").toString(),
                "--port",
                String.valueOf(port),
                // Not with --nocluster, which starts Hazelcast after all, on every address of the machine.
                "--nohazelcast",
                "--disablephonehome",
                "--prebootcommandfile",
                written(directory.resolve("preboot.txt"), LISTEN_ON_LOOPBACK)));
        command.addAll(1, ServerJvm.OPTIONS);
        command.addAll(deployment);
        return command;
    }

    /** Waits until a GET request for the path gets 200. */
    public void await(String path) {
        // With HTTP/2, all probes would share a connection that was opened while the server started.
        HttpClient client =
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
        HttpRequest look = HttpRequest.newBuilder(address.resolve(path))
                .timeout(LOOK_LIMIT)
                .build();
        boolean ended = Eventually.becomesTrue(START_LIMIT, () -> !process.isAlive() || answers(client, look));
        if (!ended || !process.isAlive()) {
            String lastLines = process.lastLines(60);
            close();
            throw new IllegalStateException("Payara Micro did not start. Its last lines:\n" + lastLines);
        }
    }

    private static boolean answers(HttpClient client, HttpRequest look) {
        try {
            return client.send(look, HttpResponse.BodyHandlers.discarding()).statusCode() == 200;
        } catch (IOException notYet) {
            return false;
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("Interrupted while the server starts", stopped);
        }
    }

    private static Path created(Path directory) {
        try {
            return Files.createDirectories(directory);
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    private static String written(Path file, String line) {
        try {
            return Files.writeString(file, line + "\n").toString();
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }
}
