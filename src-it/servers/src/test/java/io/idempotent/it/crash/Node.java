// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.crash;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;

import io.idempotent.it.PayaraMicro;
import io.idempotent.testing.Eventually;
import io.idempotent.testing.Signal;

/** One of the servers, across its restarts. */
final class Node implements AutoCloseable {
    private static final Duration DRAIN_LIMIT = Duration.ofSeconds(30);

    private final String name;
    private final Installed installed;
    private final Map<String, String> environment;
    private final AtomicInteger underWay = new AtomicInteger();
    private int starts;
    private volatile PayaraMicro server;
    private volatile boolean inRotation;

    private Node(String name, Installed installed, Map<String, String> environment) {
        this.name = name;
        this.installed = installed;
        this.environment = environment;
        this.server = launch();
        this.inRotation = true;
    }

    /**
     * Where a node's files come from and go to.
     *
     * @param war the application
     * @param readyPath a path that responds with 200 once it is deployed
     * @param directory for the files of all nodes
     * @param arguments further ones for the server
     */
    record Installed(Path war, String readyPath, Path directory, List<String> arguments) {}

    static Node start(String name, Installed installed, Map<String, String> environment) {
        Map<String, String> own = new HashMap<>(environment);
        own.put("CRASH_NODE", name);
        // Nodes start twenty times, and the servers of the matrix verify the same classes.
        own.put("JDK_JAVA_OPTIONS", "-XX:+UnlockDiagnosticVMOptions -XX:-BytecodeVerificationRemote");
        return new Node(name, installed, own);
    }

    private PayaraMicro launch() {
        starts++;
        try {
            Path home = Files.createDirectories(installed.directory.resolve(name + starts));
            return PayaraMicro.start(
                    PayaraMicro.jar(), installed.war, home, installed.readyPath, environment, installed.arguments);
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    String name() {
        return name;
    }

    String log() {
        try {
            return Files.readString(
                    installed.directory.resolve(name + starts).resolve("payara.log"), StandardCharsets.ISO_8859_1);
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    URI address() {
        return server.address();
    }

    boolean isInRotation() {
        return inRotation;
    }

    /** From now on it gets no new requests. */
    void leaveRotation() {
        inRotation = false;
    }

    void joinRotation() {
        inRotation = true;
    }

    void begins() {
        underWay.incrementAndGet();
    }

    void ends() {
        underWay.decrementAndGet();
    }

    /** Returns when only so many requests are still without a response. */
    void awaitUnderWay(int requests) {
        if (!Eventually.becomesTrue(DRAIN_LIMIT, () -> underWay.get() == requests)) {
            throw new IllegalStateException(
                    underWay.get() + " requests are under way at node " + name + " instead of " + requests);
        }
    }

    void awaitRedisInUse() {
        HttpClient client =
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
        HttpRequest health = HttpRequest.newBuilder(address().resolve("/health/ready"))
                .timeout(DRAIN_LIMIT)
                .build();
        if (!Eventually.becomesTrue(
                DRAIN_LIMIT,
                () -> client.sendAsync(health, HttpResponse.BodyHandlers.ofString())
                        .join()
                        .body()
                        .contains("\"redis\":\"up\""))) {
            throw new IllegalStateException("Node " + name + " does not use Redis");
        }
    }

    /** kill -9. */
    void kill() {
        inRotation = false;
        server.kill();
        server.close();
    }

    /** Returns when it responds again. */
    void startAgain() {
        server = launch();
        inRotation = true;
    }

    /** kill -STOP: it does nothing, and its connections stay. */
    void stop() {
        Signal.STOP.sendTo(server.pid());
    }

    /** kill -CONT: it goes on as if nothing had happened. */
    void resume() {
        Signal.CONT.sendTo(server.pid());
    }

    @Override
    public void close() {
        server.close();
    }
}
