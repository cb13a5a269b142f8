// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it;

import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.ToolProvider;

import io.idempotent.it.SampleClient.Method;
import io.idempotent.testing.Eventually;
import io.idempotent.testing.Release;
import io.idempotent.testing.archive.TestArchives;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** The sample and the documented examples of pre-release 1 compile against today's jars, and run on Payara Micro. */
@Tag("slow")
class FirstReleaseIT {
    private static final Path RELEASE = Release.project().resolve("src-it/releases/41bac4d0");

    private static Path directory;
    private static PayaraMicro server;
    private static SampleClient desk;

    @BeforeAll
    static void deploy() throws IOException {
        Path payara = Path.of(System.getProperty("payara.jar")).toAbsolutePath();
        directory = EmptyDirectory.at(payara.resolveSibling("first-release"));
        Map<String, String> settings = Map.of(
                "IDEMPOTENT_RECONCILE_INTERVAL", "PT0.2S",
                "IDEMPOTENT_HTTP_STRICT", "true",
                "IDEMPOTENT_SQL_RESERVATIONS_PER_TRANSACTION", "1");
        server = PayaraMicro.start(payara, application(payara), directory, "api/ledger", settings);
        desk = new SampleClient(server.address());
        desk.endTrouble();
    }

    @AfterAll
    static void stop() {
        if (server != null) {
            server.close();
        }
    }

    /** The release's sources, compiled against the server's APIs and the libraries of today's sample. */
    private static Path application(Path payara) throws IOException {
        Path root = directory.resolve("exploded");
        Path classes = root.resolve("WEB-INF/classes");
        copy(RELEASE.resolve("sample/webapp"), root, ".*");
        copy(RELEASE.resolve("sample/resources"), classes, ".*");
        try (FileSystem war = FileSystems.newFileSystem(Path.of(System.getProperty("sample.war")));
                FileSystem runtime = FileSystems.newFileSystem(payara)) {
            copy(war.getPath("WEB-INF/lib"), root.resolve("WEB-INF/lib"), ".*");
            copy(
                    runtime.getPath("MICRO-INF/runtime"),
                    directory.resolve("api"),
                    "(jakarta|microprofile-config).*-api.jar");
        }
        String classPath = Stream.of(root.resolve("WEB-INF/lib"), directory.resolve("api"))
                        .flatMap(folder -> Stream.of(folder.toFile().listFiles()))
                        .map(File::getPath)
                        .collect(Collectors.joining(File.pathSeparator, "", File.pathSeparator))
                + System.getProperty("java.class.path");
        List<String> arguments = new ArrayList<>(
                List.of("-parameters", "-proc:none", "--release", "17", "-cp", classPath, "-d", classes.toString()));
        files(RELEASE, ".*\\.java").forEach(source -> arguments.add(source.toString()));
        ByteArrayOutputStream errors = new ByteArrayOutputStream();
        int status = ToolProvider.getSystemJavaCompiler().run(null, errors, errors, arguments.toArray(String[]::new));
        assertThat(status).as(errors::toString).isZero();

        return TestArchives.write(TestArchives.read(root), directory.resolve("first-release.war"));
    }

    private static List<Path> files(Path folder, String names) throws IOException {
        try (Stream<Path> all = Files.walk(folder)) {
            return all.filter(file -> Files.isRegularFile(file)
                            && file.getFileName().toString().matches(names))
                    .toList();
        }
    }

    private static void copy(Path from, Path to, String names) throws IOException {
        for (Path file : files(from, names)) {
            Path target = to.resolve(from.relativize(file).toString());
            Files.createDirectories(target.getParent());
            Files.copy(file, target);
        }
    }

    @Test
    void sample_booksEachCallbackTransferAndOrderOnce() throws IOException {
        String payment = Payment.fresh().json();
        String trade = "{\"number\": \"T-1\", \"amount\": 5}";
        String token = desk.token();

        assertSame(
                200, desk.deliver(Method.GUARDED, "alipay", payment), desk.deliver(Method.GUARDED, "alipay", payment));
        assertSame(
                200,
                desk.trade(Method.GUARDED, "transfers", "key", trade),
                desk.trade(Method.GUARDED, "transfers", "key", trade));
        assertSame(
                201,
                desk.trade(Method.GUARDED, "orders", token, trade),
                desk.trade(Method.GUARDED, "orders", token, trade));
        assertThat(desk.ledger(Method.GUARDED)).hasSize(3);
    }

    @Test
    void examples_runOnce() throws IOException {
        assertThat(post("message").body()).isEqualTo("booked 1, replayed 0");
        assertThat(post("message").body()).isEqualTo("booked 1, replayed 1");
        assertSame(200, post("callback"), post("callback"));
        assertSame(200, post("parameters?channel=bank"), post("parameters?channel=bank"));
        assertSame(422, transfer("\"key\""), transfer("\"key\""));
    }

    @Test
    void removedException_isCaught() throws IOException {
        assertThat(post("parameters").body()).isEqualTo("missing");
    }

    @Test
    void reconciler_decidesWithTheNestedVerdicts() throws IOException {
        assertThat(post("charge").body()).isEqualTo("unknown");

        assertThat(Eventually.becomesTrue(Duration.ofMinutes(2), FirstReleaseIT::isReconciled))
                .isTrue();
    }

    private static boolean isReconciled() {
        try {
            return post("charge").body().equals("reconciled");
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    @Test
    void removedSettings_takeEffect_orAreLogged() throws IOException {
        assertThat(transfer("unquoted").statusCode()).isEqualTo(400);
        assertThat(directory.resolve("payara.log"))
                .content()
                .contains("IDEMPOTENT-210 setting idempotent.sql.reservations-per-transaction");
    }

    private static void assertSame(int status, HttpResponse<String> first, HttpResponse<String> retry) {
        assertThat(first.statusCode()).as(first.body()).isEqualTo(status);
        assertThat(retry.statusCode()).isEqualTo(status);
        assertThat(retry.body()).isEqualTo(first.body());
    }

    private static HttpRequest.Builder request(String example) {
        return HttpRequest.newBuilder(server.address().resolve("api/manual/" + example))
                .timeout(Duration.ofSeconds(60))
                .header("Authorization", "Basic Y2xlcms6ZGVzaw==") // clerk:desk
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString("{\"amount\": 5}"));
    }

    private static HttpResponse<String> post(String example) throws IOException {
        return desk.send(request(example));
    }

    private static HttpResponse<String> transfer(String key) throws IOException {
        return desk.send(request("transfer").header("Idempotency-Key", key));
    }
}
