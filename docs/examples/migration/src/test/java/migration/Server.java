// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package migration;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

import io.idempotent.testkit.Retries;
import org.junit.jupiter.api.function.Executable;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/** Payara Micro with the WAR, in a process of its own. */
final class Server {
    private final HttpClient client =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final List<String> command = new ArrayList<>();
    private final int port = freePort();
    private Process process;

    Server(Map<String, String> settings) throws IOException {
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        settings.forEach((name, value) -> command.add("-D" + name + "=" + value));
        command.addAll(List.of("@payara/arguments.txt", "--port", String.valueOf(port)));
        command.addAll(List.of("--deploy", copyWarWithTestKit().toString()));
    }

    private static Path copyWarWithTestKit() throws IOException {
        Path copy = Files.createTempDirectory(Path.of("target"), "tests-").resolve("migration.war");
        try (var war = FileSystems.newFileSystem(Files.copy(Path.of("target/migration.war"), copy))) {
            String trial = "migration/TrialResource.class";
            Files.copy(Path.of("target/test-classes", trial), war.getPath("WEB-INF/classes", trial));
            for (Class<?> type : List.of(Retries.class, Executable.class)) {
                try (var jar =
                        type.getProtectionDomain().getCodeSource().getLocation().openStream()) {
                    Files.copy(jar, war.getPath("WEB-INF/lib", type.getSimpleName() + ".jar"));
                }
            }
        }
        return copy;
    }

    static int freePort() throws IOException {
        try (var free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return free.getLocalPort();
        }
    }

    void start() throws IOException {
        Path log = Files.createTempFile(Path.of("target"), "tests-", ".log");
        process = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        await().atMost(Duration.ofMinutes(4))
                .until(() ->
                        !process.isAlive() || Files.readString(log, ISO_8859_1).contains("ready in"));
        assertThat(Files.readString(log, ISO_8859_1))
                .contains("was successfully deployed")
                .doesNotContain("IDEMPOTENT-");
    }

    /** Like {@code kill -9}. */
    void kill() throws InterruptedException {
        process.destroyForcibly().waitFor();
    }

    HttpRequest.Builder request(String path) {
        return HttpRequest.newBuilder(
                        URI.create("http://127.0.0.1:" + port + "/migration/").resolve(path))
                .timeout(Duration.ofMinutes(1));
    }

    HttpResponse<String> send(HttpRequest.Builder request) {
        return sendAsync(request).join();
    }

    CompletableFuture<HttpResponse<String>> sendAsync(HttpRequest.Builder request) {
        return client.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString());
    }
}
