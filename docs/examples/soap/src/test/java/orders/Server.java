// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package orders;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/** An application server with the WAR, in a process of its own. It listens on free ports of the loopback address. */
abstract class Server {
    static final Path WAR = Path.of("target/orders.war").toAbsolutePath();
    static final Path DRIVER = Path.of("target/dependency/postgresql.jar");

    /** The unpacked distribution, which the POM names. */
    final Path home = Path.of(System.getProperty("server.home"));

    /** This run's configuration and logs. */
    final Path directory;

    final int httpPort = freePort();

    private Process process;
    private Path log;

    Server(String name) throws IOException {
        directory = Files.createTempDirectory(Path.of("target").toAbsolutePath(), name + "-");
    }

    /** Returns the arguments of the JVM that starts the server. */
    abstract List<String> arguments();

    /** Returns a pattern for what the server logs when its deployment has ended. */
    abstract String readyMessage();

    abstract String ejbUrl();

    String soapUrl() {
        return "http://127.0.0.1:" + httpPort + "/orders/OrderService";
    }

    void start(Database database) throws IOException {
        log = Files.createTempFile(directory, "server-", ".log");
        ProcessBuilder builder = java(log, arguments());
        builder.environment().put("PGPORT", String.valueOf(database.port()));
        process = builder.start();
        Pattern ready = Pattern.compile(readyMessage());
        await().atMost(Duration.ofMinutes(6))
                .until(() -> !process.isAlive() || ready.matcher(log()).find());
        assertThat(log()).containsPattern(ready);
    }

    String log() throws IOException {
        return Files.readString(log, StandardCharsets.ISO_8859_1);
    }

    /** Ends the server like {@code kill -9}. */
    void kill() throws InterruptedException {
        for (ProcessHandle child : process.children().toList()) {
            child.destroyForcibly();
            child.onExit().join();
        }
        process.destroyForcibly().waitFor();
    }

    static ProcessBuilder java(Path log, List<String> arguments) {
        var builder = new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString());
        builder.command().addAll(arguments);
        // These options only shorten the start.
        builder.environment().put("JDK_JAVA_OPTIONS", "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC");
        return builder.redirectErrorStream(true).redirectOutput(log.toFile());
    }

    static void copy(Path from, Path to) throws IOException {
        try (var files = Files.walk(from)) {
            for (Path file : files.toList()) {
                Files.copy(file, to.resolve(from.relativize(file)));
            }
        }
    }

    static int freePort() {
        try (var free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return free.getLocalPort();
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
