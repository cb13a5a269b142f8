// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package transfers;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import com.rabbitmq.client.Connection;
import com.rabbitmq.client.ConnectionFactory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/** A RabbitMQ node with its own files and its own epmd, on free ports of the loopback interface. Any user can run it. */
final class Broker implements AutoCloseable {
    /** Debian's scripts in /usr/sbin only manage the system's node. */
    private static final Path SCRIPTS = Path.of(System.getProperty("rabbitmq.bin", "/usr/lib/rabbitmq/bin"));

    final int port = freePort();
    private final Path folder = Files.createTempDirectory(Path.of("target").toAbsolutePath(), "rabbitmq");
    private final Map<String, String> environment = new HashMap<>();
    private final List<Process> processes = new ArrayList<>();

    Broker() throws IOException {
        Path script = SCRIPTS.resolve("rabbitmq-server");
        assertThat(script)
                .as("Install rabbitmq-server, or name the folder of its scripts with -Drabbitmq.bin")
                .isExecutable();
        configure();
        Runtime.getRuntime().addShutdownHook(new Thread(this::close));
        start(folder.resolve("epmd.log"), List.of("epmd"));
        Path log = folder.resolve("server.log");
        Process server = start(log, List.of(script.toString()));
        await().until(() -> !server.isAlive() || Files.readString(log).contains("Server startup complete"));
        assertThat(log).content().contains("Server startup complete");
    }

    private void configure() throws IOException {
        environment.put("HOME", folder.toString());
        environment.put("ERL_EPMD_ADDRESS", "127.0.0.1");
        environment.put("ERL_EPMD_PORT", String.valueOf(freePort()));
        // Erlang would start an epmd that outlives the tests, listen on all interfaces, and spin while it is idle.
        environment.put(
                "ERL_AFLAGS",
                "-start_epmd false -kernel inet_dist_use_interface {127,0,0,1} +sbwt none +sbwtdcpu none +sbwtdio none");
        environment.put("RABBITMQ_NODENAME", "transfers@localhost");
        environment.put("RABBITMQ_NODE_IP_ADDRESS", "127.0.0.1");
        environment.put("RABBITMQ_NODE_PORT", String.valueOf(port));
        environment.put("RABBITMQ_DIST_PORT", String.valueOf(freePort()));
        environment.put("RABBITMQ_LOGS", "-");
        // The node reads and writes none of the system's files.
        environment.put("RABBITMQ_CONF_ENV_FILE", path("rabbitmq-env.conf"));
        environment.put("RABBITMQ_CONFIG_FILE", path("rabbitmq.conf"));
        environment.put("RABBITMQ_CONFIG_FILES", path("conf.d"));
        environment.put("RABBITMQ_ADVANCED_CONFIG_FILE", path("advanced.config"));
        environment.put("RABBITMQ_ENABLED_PLUGINS_FILE", path("enabled_plugins"));
        environment.put("RABBITMQ_MNESIA_BASE", path("data"));
        environment.put("RABBITMQ_LOG_BASE", path("log"));
    }

    private String path(String name) {
        return folder.resolve(name).toString();
    }

    Connection connect() throws Exception {
        ConnectionFactory factory = new ConnectionFactory();
        factory.setHost("127.0.0.1");
        factory.setPort(port);
        return factory.newConnection();
    }

    /** Runs rabbitmqctl for this node, and returns its output. */
    String control(String... arguments) throws Exception {
        List<String> command =
                new ArrayList<>(List.of(SCRIPTS.resolve("rabbitmqctl").toString()));
        command.addAll(List.of(arguments));
        Path log = folder.resolve("rabbitmqctl.log");
        int status = start(log, command).waitFor();
        String output = Files.readString(log);
        assertThat(status).as(output).isZero();
        return output;
    }

    private Process start(Path log, List<String> command) throws IOException {
        var builder = new ProcessBuilder(command).directory(folder.toFile());
        builder.environment().putAll(environment);
        Process process =
                builder.redirectErrorStream(true).redirectOutput(log.toFile()).start();
        processes.add(process);
        return process;
    }

    static int freePort() throws IOException {
        try (var free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return free.getLocalPort();
        }
    }

    @Override
    public void close() {
        for (Process process : processes) {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly();
        }
    }
}
