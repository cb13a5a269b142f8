// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package transfers;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/** The packaged service, in a process of its own. */
public final class Service {
    final Map<String, Object> settings = new HashMap<>();

    private Process process;
    private Path log;

    Service(Broker broker, int port) {
        settings.put("kafka.bootstrap.servers", broker.address);
        settings.put("quarkus.http.host", "127.0.0.1");
        settings.put("quarkus.http.port", port);
    }

    /** Runs a broker and the service until Ctrl-C. The argument is the HTTP port. */
    public static void main(String[] arguments) throws Exception {
        Service service = new Service(new Broker(), Integer.parseInt(arguments[0]));
        Process process = service.command().inheritIO().start();
        Runtime.getRuntime().addShutdownHook(new Thread(process::destroyForcibly));
        System.exit(process.waitFor());
    }

    void start() throws IOException {
        // The method retries() counts the lines of this category.
        settings.put("quarkus.log.category.\"io.smallrye.faulttolerance.core.retry\".level", "DEBUG");
        log = Files.createTempFile(Path.of("target"), "service", ".log");
        process =
                command().redirectErrorStream(true).redirectOutput(log.toFile()).start();
        awaitLog("Listening on");
    }

    /** Sends SIGTERM, as a deployment does. */
    void terminate() {
        process.destroy();
    }

    void kill() {
        process.destroyForcibly();
        awaitExit();
    }

    void awaitExit() {
        await().until(() -> !process.isAlive());
    }

    void awaitLog(String text) throws IOException {
        await().until(() -> !process.isAlive() || log().contains(text));
        assertThat(log()).contains(text);
    }

    /** Returns how often {@code @Retry} has repeated a call since the last start. */
    int retries() throws IOException {
        return log().split("invocation failed, retrying", -1).length - 1;
    }

    String log() throws IOException {
        return Files.readString(log);
    }

    private ProcessBuilder command() {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.add("-XX:TieredStopAtLevel=1");
        settings.forEach((name, value) -> command.add("-D" + name + "=" + value));
        command.addAll(List.of("-jar", "target/quarkus-app/quarkus-run.jar"));
        return new ProcessBuilder(command);
    }
}
