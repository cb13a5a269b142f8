// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package payments;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/** The packaged service, in a process of its own. */
final class Service implements AutoCloseable {
    final int port;

    private final Database database;
    private Process process;

    Service(Database database) throws IOException {
        this.database = database;
        try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            port = free.getLocalPort();
        }
    }

    void start() throws IOException {
        Path log = Files.createTempFile(Path.of("target"), "service", ".log");
        ProcessBuilder command = new ProcessBuilder(
                tool("java"),
                "-XX:TieredStopAtLevel=1",
                "-Dquarkus.http.host=127.0.0.1",
                "-Dquarkus.http.port=" + port,
                "-Dquarkus.datasource.jdbc.url=" + database.url(),
                // The key of a killed call stays locked for this time, which is 30 seconds by default.
                "-Didempotent.lease=10s",
                "-jar",
                "target/quarkus-app/quarkus-run.jar");
        process = command.redirectErrorStream(true).redirectOutput(log.toFile()).start();
        await().until(() -> !process.isAlive() || Files.readString(log).contains("Listening on"));
        assertThat(log).content().contains("Listening on").doesNotContain("IDEMPOTENT-");
    }

    /** Waits until a thread dump shows two calls inside the service's method. */
    void awaitDuplicate() {
        await().until(() -> {
            Process jcmd = new ProcessBuilder(tool("jcmd"), String.valueOf(process.pid()), "Thread.print").start();
            try (var dump = jcmd.inputReader()) {
                return dump.lines()
                                .filter(line -> line.contains("PaymentService.pay("))
                                .count()
                        >= 2;
            }
        });
    }

    /** Ends the process as {@code kill -9} does. */
    void kill() {
        process.destroyForcibly().onExit().join();
    }

    private static String tool(String name) {
        return Path.of(System.getProperty("java.home"), "bin", name).toString();
    }

    @Override
    public void close() {
        kill();
    }
}
