// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package documents;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/** An application server in a process of its own, with its default H2 database. It listens on the loopback address. */
final class Server {
    private final Path folder =
            Files.createTempDirectory(Path.of("target"), "server-").toAbsolutePath();
    private final int port = freePort();
    private Process process;

    Server() throws IOException {}

    /** Starts Payara Micro with the WARs, each under its name. */
    void startPayara(Map<String, Path> wars) throws IOException {
        Path settings = Files.writeString(
                folder.resolve("settings.txt"),
                "set configs.config.server-config.network-config.network-listeners.network-listener.http-listener"
                        + ".address=127.0.0.1");
        // Payara 7 starts its services in parallel, and can then hang before it deploys anything.
        List<String> arguments = new ArrayList<>(List.of("-Dorg.glassfish.startupThreadPolicy=USE_NO_THREADS"));
        arguments.addAll(List.of("-jar", "target/dependency/payara-micro.jar"));
        arguments.addAll(List.of("--nohazelcast", "--disablephonehome", "--port", String.valueOf(port)));
        arguments.addAll(List.of("--prebootcommandfile", settings.toString()));
        for (Path war : copyWars(wars, folder)) {
            arguments.addAll(List.of("--deploy", war.toString()));
        }
        start(arguments, "ready in");
    }

    /** Starts WildFly with the WARs, each under its name. */
    void startWildFly(Map<String, Path> wars) throws IOException {
        Path home = Path.of(System.getProperty("wildfly.home"));
        Path base = folder.resolve("standalone");
        Project.copy(home.resolve("standalone"), base);
        // WildFly has its own limit of 10 MiB for each request.
        Path settings = base.resolve("configuration/standalone.xml");
        Files.writeString(
                settings,
                Files.readString(settings).replace("<http-listener ", "<http-listener max-post-size='104857600' "));
        copyWars(wars, base.resolve("deployments"));
        start(
                List.of(
                        "-Djboss.home.dir=" + home,
                        "-Djboss.server.base.dir=" + base,
                        "-jar",
                        home + "/jboss-modules.jar",
                        "-mp",
                        home + "/modules",
                        "org.jboss.as.standalone",
                        "-Djboss.http.port=" + port,
                        "-Djboss.https.port=" + freePort(),
                        "-Djboss.management.http.port=" + freePort()),
                "services are lazy, passive or on-demand");
    }

    private static List<Path> copyWars(Map<String, Path> wars, Path to) throws IOException {
        List<Path> copies = new ArrayList<>();
        for (var war : wars.entrySet()) {
            copies.add(Files.copy(war.getValue(), to.resolve(war.getKey() + ".war")));
        }
        return copies;
    }

    private void start(List<String> arguments, String readyMessage) throws IOException {
        Path log = folder.resolve("server.log");
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        // The first two options only shorten the start.
        var builder =
                new ProcessBuilder(java, "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-Djava.io.tmpdir=" + folder);
        builder.command().add("-Dh2.bindAddress=127.0.0.1");
        builder.command().addAll(arguments);
        process = builder.redirectErrorStream(true).redirectOutput(log.toFile()).start();
        await().atMost(Duration.ofMinutes(8))
                .until(() ->
                        !process.isAlive() || Files.readString(log, ISO_8859_1).contains(readyMessage));
        assertThat(Files.readString(log, ISO_8859_1)).contains(readyMessage);
    }

    String url(String war) {
        return "http://127.0.0.1:" + port + "/" + war;
    }

    void kill() throws InterruptedException {
        if (process != null) {
            process.destroyForcibly().waitFor();
        }
    }

    private static int freePort() throws IOException {
        try (var free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return free.getLocalPort();
        }
    }
}
