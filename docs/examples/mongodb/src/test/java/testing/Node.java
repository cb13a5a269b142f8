// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package testing;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** The packaged service in a process of its own. It reaches MongoDB through a {@link Wire}. */
public final class Node implements AutoCloseable {
    private static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    private final Wire wire = new Wire();
    private final int port = Processes.freePort();
    private final List<String> command = new ArrayList<>();
    private Path log;
    private Process process;

    /** Starts a node. Each setting has the form {@code name=value}. */
    public Node(Cluster mongo, String... settings) throws IOException {
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-Xmx256m"));
        command.add("-Dquarkus.http.port=" + port);
        command.add("-Dquarkus.mongodb.connection-string=" + wire.urlOf(mongo));
        for (String setting : settings) {
            command.add("-D" + setting);
        }
        command.addAll(List.of("-jar", "target/quarkus-app/quarkus-run.jar"));
        start();
    }

    public void start() throws IOException {
        log = Processes.newLog("node");
        process = Processes.start(command, log, "Listening on");
    }

    public void kill() {
        Processes.kill(process);
    }

    public Wire wire() {
        return wire;
    }

    public String log() throws IOException {
        return Files.readString(log);
    }

    public HttpResponse<String> get(String path) {
        return send(request(path)).join();
    }

    public HttpResponse<String> post(String path, String key, String json) {
        return postAsync(path, key, json).join();
    }

    /** An empty key leaves the header out. */
    public CompletableFuture<HttpResponse<String>> postAsync(String path, String key, String json) {
        HttpRequest.Builder request = request(path).header("Content-Type", "application/json");
        if (!key.isEmpty()) {
            request.header("Idempotency-Key", key);
        }
        return send(request.POST(HttpRequest.BodyPublishers.ofString(json)));
    }

    private HttpRequest.Builder request(String path) {
        return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
                .timeout(Processes.PATIENCE);
    }

    private static CompletableFuture<HttpResponse<String>> send(HttpRequest.Builder request) {
        return HTTP.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString());
    }

    @Override
    public void close() throws IOException {
        kill();
        wire.close();
    }
}
