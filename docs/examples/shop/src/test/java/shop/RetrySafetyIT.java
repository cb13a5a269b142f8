// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package shop;

import java.io.IOException;
import java.math.BigDecimal;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.UUID;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.UriInfo;

import io.idempotent.testkit.Retries;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/** Runs {@code assertSafe} inside the server, as Arquillian would, in a copy of the WAR that has the test kit. */
public class RetrySafetyIT {
    @jakarta.ws.rs.Path("trial")
    @RequestScoped
    public static class Trial {
        private static final Set<String> TABLES_OF_JOBS = Set.of("report");

        @Inject
        Orders orders;

        @Inject
        Ledger ledger;

        @GET
        public String run(@Context UriInfo uri) throws Exception {
            Orders.Form form = new Orders.Form("tea", BigDecimal.TEN);
            Retries.assertSafe(TABLES_OF_JOBS, () -> orders.place("form-1", form), () -> ledger.rows("tea"));

            HttpClient client = HttpClient.newHttpClient();
            HttpRequest transfer = HttpRequest.newBuilder(uri.getBaseUri().resolve("transfers"))
                    .version(HttpClient.Version.HTTP_1_1)
                    .header("Idempotency-Key", UUID.randomUUID().toString())
                    .header("Content-Type", "application/json")
                    .POST(HttpRequest.BodyPublishers.ofString("{\"to\": \"bob\", \"amount\": 10}"))
                    .build();
            Retries.assertSafe(
                    TABLES_OF_JOBS,
                    () -> client.send(transfer, HttpResponse.BodyHandlers.discarding()),
                    () -> ledger.rows("bob"));
            return "safe";
        }
    }

    @Test
    void formAndTransfer_areSafeToRetry() throws Exception {
        Path folder = Files.createTempDirectory(Path.of("target"), "tests-");
        Path log = folder.resolve("server.log");
        int port = Server.freePort();
        Process server =
                prepareServer(folder, port).redirectOutput(log.toFile()).start();
        try {
            await().atMost(Duration.ofMinutes(4))
                    .until(() -> !server.isAlive()
                            || Files.readString(log, ISO_8859_1).contains("ready in"));
            HttpRequest trial = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/shop/api/trial"))
                    .version(HttpClient.Version.HTTP_1_1)
                    .build();

            HttpResponse<String> verdict = HttpClient.newHttpClient().send(trial, HttpResponse.BodyHandlers.ofString());

            assertThat(verdict.body()).as("the findings are in %s", log).isEqualTo("safe");
        } finally {
            server.destroyForcibly().waitFor();
        }
    }

    private static ProcessBuilder prepareServer(Path folder, int port) throws IOException {
        String arguments = Files.readString(Path.of("payara/arguments.txt"))
                .replace("target/shop.war", copyWarWithTestKit(folder).toString());
        return new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Ddatabase.url=jdbc:h2:./" + folder.resolve("database"),
                        "-Didempotent.redis.address=",
                        "@" + Files.writeString(folder.resolve("arguments.txt"), arguments),
                        "--port",
                        String.valueOf(port))
                .redirectErrorStream(true);
    }

    private static Path copyWarWithTestKit(Path folder) throws IOException {
        Path copy = Files.copy(Path.of("target/shop.war"), folder.resolve("shop.war"));
        try (var war = FileSystems.newFileSystem(copy)) {
            for (String file : List.of("shop/RetrySafetyIT.class", "shop/RetrySafetyIT$Trial.class")) {
                Files.copy(Path.of("target/test-classes", file), war.getPath("WEB-INF/classes", file));
            }
            for (Class<?> type : List.of(Retries.class, Executable.class)) {
                try (var jar =
                        type.getProtectionDomain().getCodeSource().getLocation().openStream()) {
                    Files.copy(jar, war.getPath("WEB-INF/lib", type.getSimpleName() + ".jar"));
                }
            }
        }
        return copy;
    }
}
