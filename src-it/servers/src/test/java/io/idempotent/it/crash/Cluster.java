// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.crash;

import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;

import io.idempotent.it.EmptyDirectory;
import io.idempotent.testing.RedisProcess;

import static java.util.Map.entry;

/** Two nodes, PostgreSQL with a standby, one Redis and the gatekeeper, each a process of its own but for the last. */
final class Cluster implements AutoCloseable {
    /** Short, so that a takeover takes seconds. */
    private static final String LEASE = "PT2S";

    private static final String RECONCILE_INTERVAL = "PT0.5S";
    private static final String RECONCILE_TURN = "PT2S";

    private final Path directory;
    private final Deque<AutoCloseable> toClose = new ArrayDeque<>();
    private final ExecutorService starting = Executors.newSingleThreadExecutor();
    private final AtomicInteger turn = new AtomicInteger();
    private final Gatekeeper gatekeeper;
    private final ReplicatedDatabase database;
    private final List<Node> nodes;
    private final RedisProcess redis;
    private CompletableFuture<Void> restart = CompletableFuture.completedFuture(null);

    private Cluster(Path directory) {
        this.directory = directory;
        this.gatekeeper = opened(Gatekeeper.open());
        this.database = opened(ReplicatedDatabase.in(directory));
        new Ledger(databaseUrl()).prepare();
        this.redis = RedisProcess.started();
        this.nodes = nodes();
    }

    static Cluster start() {
        return new Cluster(EmptyDirectory.at(Path.of(System.getProperty("crash.directory"))));
    }

    private <T extends AutoCloseable> T opened(T resource) {
        toClose.push(resource);
        return resource;
    }

    /** One after the other: the sample makes its tables at start. */
    private List<Node> nodes() {
        try {
            Path war = Overlay.war(Path.of(System.getProperty("sample.war")), directory.resolve("crash.war"));
            Node.Installed installed = new Node.Installed(war, "api/ledger", directory, Overlay.database(directory));
            return List.of(
                    opened(Node.start("a", installed, environment(true))),
                    opened(Node.start("b", installed, environment(false))));
        } catch (RuntimeException failed) {
            close();
            throw failed;
        }
    }

    private Map<String, String> environment(boolean groupsReservations) {
        return Map.ofEntries(
                entry("CRASH_GATEKEEPER", gatekeeper.address()),
                entry("CRASH_DATABASE", databaseUrl()),
                entry("CRASH_REDIS", redis.address()),
                entry("SAMPLE_DATASOURCE", Overlay.DATABASE),
                entry("IDEMPOTENT_DATASOURCE", Overlay.DATABASE),
                entry("IDEMPOTENT_SQL_GROUP_RESERVATIONS", String.valueOf(groupsReservations)),
                entry("IDEMPOTENT_LEASE", LEASE),
                entry("IDEMPOTENT_RECONCILE_INTERVAL", RECONCILE_INTERVAL),
                entry("IDEMPOTENT_RECONCILE_TURN", RECONCILE_TURN));
    }

    String databaseUrl() {
        return database.url();
    }

    ReplicatedDatabase database() {
        return database;
    }

    Gatekeeper gatekeeper() {
        return gatekeeper;
    }

    /** Returns the node that groups its reservations. */
    Node a() {
        return nodes.get(0);
    }

    Node b() {
        return nodes.get(1);
    }

    Node other(Node node) {
        return node == a() ? b() : a();
    }

    /** The next of those that take requests; at times there is none. */
    Optional<Node> next() {
        List<Node> open = nodes.stream().filter(Node::isInRotation).toList();
        return open.isEmpty()
                ? Optional.empty()
                : Optional.of(open.get(Math.floorMod(turn.getAndIncrement(), open.size())));
    }

    Node named(String name) {
        return nodes.stream()
                .filter(node -> node.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    /** Begins to start a node again that was killed, while the other one serves. */
    void startAgain(Node node) {
        restart = CompletableFuture.runAsync(node::startAgain, starting);
    }

    /** Returns when both nodes respond, also after a round that failed in its midst. */
    void awaitBoth() {
        restart.join();
        nodes.forEach(Node::joinRotation);
    }

    void killRedis() {
        redis.kill();
    }

    void startRedisAgain() {
        redis.restart();
    }

    /** A node bypasses Redis until it notices that Redis is back, and meanwhile reaches no point in Redis's scripts. */
    void awaitRedisInUse() {
        nodes.forEach(Node::awaitRedisInUse);
    }

    @Override
    public void close() {
        starting.shutdownNow();
        toClose.forEach(Cluster::close);
        redis.close();
    }

    private static void close(AutoCloseable resource) {
        try {
            resource.close();
        } catch (Exception failed) {
            throw new IllegalStateException(failed);
        }
    }
}
