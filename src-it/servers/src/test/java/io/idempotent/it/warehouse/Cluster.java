// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.warehouse;

import java.io.IOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

import io.idempotent.it.server.Deployment;
import io.idempotent.it.server.PayaraMicroServer;
import io.idempotent.it.server.Pool;
import io.idempotent.it.server.ServerProcess;
import io.idempotent.testing.ConcurrentCalls;
import io.idempotent.testing.RedisProcess;
import io.idempotent.testing.TestDatabase;

/** Two Payara nodes, their database servers and Redis. Each edition is a WAR on both nodes, with its own database. */
final class Cluster implements AutoCloseable {
    private final RedisProcess redis = RedisProcess.started();
    private final Map<TestDatabase, DatabaseServer> databases = new EnumMap<>(TestDatabase.class);
    private final Map<Edition, Installed> installed = new HashMap<>();
    private final List<ServerProcess> nodes = new ArrayList<>();

    private record Installed(Pool pool, Deployment war) {}

    void start(List<Edition> editions) throws Exception {
        for (String name : List.of("0", "1")) {
            nodes.add(new PayaraMicroServer("Payara warehouse " + name));
        }
        for (Edition edition : editions) {
            install(edition);
        }
        ConcurrentCalls.once(2, Client.LIMIT.multipliedBy(4), node -> start(nodes.get(node), editions));
    }

    private void install(Edition edition) throws Exception {
        if (!databases.containsKey(edition.database())) {
            databases.put(edition.database(), DatabaseServer.start(edition.database()));
        }
        Pool pool = Objects.requireNonNull(databases.get(edition.database()))
                .newPool(edition.toString())
                .with(edition.poolOptions());
        Tables.create(pool.url());
        String datasource = nodes.get(0).provide(pool);
        nodes.get(1).provide(pool);
        Deployment war = Deployment.of(edition.toString(), edition.pack(datasource, redis.address()), "api/warehouse");
        installed.put(edition, new Installed(pool, war));
    }

    private void start(ServerProcess node, List<Edition> editions) {
        node.start(
                Map.of(), editions.stream().map(edition -> find(edition).war()).toList());
    }

    /** Starts the second node with these editions if it has been killed. */
    void restoreNode(List<Edition> editions) {
        if (!nodes.get(1).isAlive()) {
            nodes.get(1).close();
            start(nodes.get(1), editions);
        }
    }

    void killNode() {
        nodes.get(1).processes().forEach(ProcessHandle::destroyForcibly);
    }

    void crashDatabases() throws IOException {
        for (DatabaseServer server : databases.values()) {
            server.crash();
        }
    }

    /** Returns the URL of an edition on a node. Like a load balancer, it names the first node if the other is dead. */
    URI address(Edition edition, int node) {
        return nodes.get(nodes.get(node).isAlive() ? node : 0)
                .address(find(edition).war());
    }

    boolean hasRecordsInRedis(Edition edition) {
        return !redis.keys("idempotent:" + edition + ":*").isEmpty();
    }

    String databaseUrl(Edition edition) {
        return find(edition).pool().url();
    }

    private Installed find(Edition edition) {
        return Objects.requireNonNull(installed.get(edition));
    }

    @Override
    public void close() throws IOException {
        // An orderly shutdown of so many applications would take long, and would test nothing.
        nodes.forEach(node -> node.processes().forEach(ProcessHandle::destroyForcibly));
        nodes.forEach(ServerProcess::close);
        redis.close();
        for (DatabaseServer server : databases.values()) {
            server.close();
        }
    }
}
