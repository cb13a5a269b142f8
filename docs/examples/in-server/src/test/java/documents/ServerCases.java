// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package documents;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.UUID;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

import static org.assertj.core.api.Assertions.assertThat;

/** Runs the manual's Maven commands, the bean-managed transaction and the upload on one server. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class ServerCases {
    private static final HttpClient CLIENT =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    private Server server;

    abstract void start(Server server, Map<String, Path> wars) throws IOException;

    @BeforeAll
    void deploy() throws Exception {
        server = new Server();
        start(
                server,
                Map.of(
                        "production",
                        Project.safe().productionWar(),
                        "safe",
                        Project.safe().warWithKit(),
                        "unsafe",
                        Project.unsafe().warWithKit()));
    }

    @AfterAll
    void stop() throws InterruptedException {
        server.kill();
    }

    @Test
    void safeEndpoint_passesTheBuild() throws Exception {
        Project.Build build = Project.safe().askForVerdict(server.url("safe"));

        assertThat(build.output()).contains("The verdict is: safe", "BUILD SUCCESS");
        assertThat(build.exitCode()).isZero();
    }

    @Test
    void unsafeEndpoint_failsTheBuild_withTheFindings() throws Exception {
        Project.unsafe().askForVerdict(server.url("unsafe")).assertFailure("not safe to retry", "Count 1 grew by 3");
    }

    @Test
    void productionWar_hasNoServlet_andFailsTheBuild() throws Exception {
        Project.safe().askForVerdict(server.url("production")).assertFailure("FileNotFoundException");
    }

    @Test
    void beanManagedTransaction_runsOnceForEachKeyAndCaller() throws Exception {
        String title = createId();
        String key = createId();
        HttpResponse<String> first = add("ann", key, title);

        assertThat(first.statusCode()).isEqualTo(200);
        assertThat(add("ann", key, title).body()).isEqualTo(first.body());
        assertThat(add("ann", key, "another title").statusCode()).isEqualTo(422);
        assertThat(count(title)).isOne();

        assertThat(add("bob", key, title).body()).isNotEqualTo(first.body());
        add("ann", createId(), title);
        assertThat(count(title)).isEqualTo(3);
    }

    @Test
    void beanManagedTransaction_withoutAKey_runsEachTime() throws Exception {
        String title = createId();

        send(request("documents").POST(BodyPublishers.ofString(title)));
        send(request("documents").POST(BodyPublishers.ofString(title)));

        assertThat(count(title)).isEqualTo(2);
    }

    @Test
    void beanManagedTransaction_rollsBackAfterACheckedException_andReleasesTheKey() throws Exception {
        String title = createId();
        String key = createId();

        assertThat(add("ann", key, "").statusCode()).isEqualTo(400);
        assertThat(add("ann", key, title).statusCode()).isEqualTo(200);

        assertThat(count("")).isZero();
        assertThat(count(title)).isOne();
    }

    @Test
    void uploadAboveTheDefaultLimit_runsOnceForEachKey() throws Exception {
        String file = createId();
        String key = createId();

        assertThat(upload(key, file).body()).isEqualTo("30000000 bytes");
        assertThat(upload(key, file).body()).isEqualTo("30000000 bytes");
        assertThat(count(file)).isOne();

        upload(createId(), file);
        assertThat(count(file)).isEqualTo(2);
    }

    private HttpResponse<String> add(String user, String key, String title) throws Exception {
        return send(request("documents", user, key).POST(BodyPublishers.ofString(title)));
    }

    private HttpResponse<String> upload(String key, String file) throws Exception {
        String body = "--end\r\nContent-Disposition: form-data; name=\"file\"; filename=\"" + file + "\"\r\n\r\n"
                + "x".repeat(30_000_000) + "\r\n--end--\r\n";
        return send(request("uploads", "ann", key)
                .header("Content-Type", "multipart/form-data; boundary=end")
                .POST(BodyPublishers.ofString(body)));
    }

    private long count(String title) throws Exception {
        return Long.parseLong(send(request("documents?title=" + title)).body());
    }

    private HttpRequest.Builder request(String path, String user, String key) {
        return request(path).header("X-Api-Key", "secret-of-" + user).header("Idempotency-Key", key);
    }

    private HttpRequest.Builder request(String path) {
        return HttpRequest.newBuilder(URI.create(server.url("production") + "/api/" + path))
                .timeout(Duration.ofMinutes(2));
    }

    private static HttpResponse<String> send(HttpRequest.Builder request) throws Exception {
        return CLIENT.send(request.build(), HttpResponse.BodyHandlers.ofString());
    }

    private static String createId() {
        return UUID.randomUUID().toString();
    }
}
