// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.bench;

import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.Lock;
import java.util.function.Function;
import java.util.stream.Stream;
import javax.sql.DataSource;

import jakarta.enterprise.inject.se.SeContainer;

import org.redisson.api.RedissonClient;
import org.springframework.core.io.ClassPathResource;
import org.springframework.integration.jdbc.lock.DefaultLockRepository;
import org.springframework.integration.jdbc.lock.JdbcLockRegistry;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.init.ResourceDatabasePopulator;

/**
 * Redis and the selected databases, with two nodes for each lock. A node has its own pool or Redis client, and a node
 * of the library also its own container. All servers run at once, so that one round can measure every lock.
 */
final class LockCluster implements AutoCloseable {
    static final String BASELINE = "Redisson's `RLock`";

    /** Each of a node's 16 callers can have two connections. */
    private static final int CONNECTIONS = 36;

    private static final String MAX_WAITING_CALLS = "idempotent.max-waiting-calls";
    private static final String ALL_CALLERS = "32";

    private final Deque<AutoCloseable> resources = new ArrayDeque<>();

    /** Starts the servers and the nodes. If that fails, closing the cluster stops those that have started. */
    List<LockUnderTest> start() throws Exception {
        RedisUnderTest redis = closeLater(RedisUnderTest.start());
        List<LockUnderTest> library = new ArrayList<>();
        List<LockUnderTest> rivals = new ArrayList<>();
        library.add(new LockUnderTest("Redis alone", List.of(startRedisNode(redis), startRedisNode(redis))));
        for (String product : Selection.databases()) {
            DatabaseUnderTest server = closeLater(InboxPart.start(product));
            String database = server.createDatabase();
            List<SeContainer> nodes = List.of(startDatabaseNode(server, database), startDatabaseNode(server, database));
            library.add(onEach(nodes, server.name(), LockCluster::inOwnTransaction));
            library.add(onEach(nodes, server.name() + ", joined", LockCluster::joined));
            rivals.add(onEach(nodes, "`SELECT … FOR UPDATE` on " + server.name(), LockCluster::rowLock));
            if (server instanceof PostgresUnderTest) {
                rivals.add(startSpringLock(server));
            }
        }
        rivals.add(new LockUnderTest(BASELINE, List.of(startRedissonNode(redis), startRedissonNode(redis))));
        return Stream.concat(library.stream(), rivals.stream()).toList();
    }

    private LockUnderTest.Node startRedisNode(RedisUnderTest redis) {
        SeContainer node = closeLater(Containers.start(
                Map.of(MAX_WAITING_CALLS, ALL_CALLERS), new GuardedShop.ClientBean(connect(redis)), RedisLock.class));
        RedisLock lock = node.select(RedisLock.class).get();
        return LockUnderTest.ofLibrary(work -> lock.run("alone", work));
    }

    private static LockUnderTest onEach(
            List<SeContainer> nodes, String name, Function<SeContainer, LockUnderTest.Node> access) {
        return new LockUnderTest(name, nodes.stream().map(access).toList());
    }

    private SeContainer startDatabaseNode(DatabaseUnderTest server, String database) throws SQLException {
        return closeLater(Containers.start(
                Map.of(MAX_WAITING_CALLS, ALL_CALLERS, "idempotent.datasource", "default"),
                new DurableApplication.DatabaseBeans(connect(server, database), server.inboxSql(), Workload.ONE_INSERT),
                DatabaseLock.class,
                TransactionalCaller.class));
    }

    private static LockUnderTest.Node inOwnTransaction(SeContainer node) {
        DatabaseLock lock = node.select(DatabaseLock.class).get();
        return LockUnderTest.ofLibrary(work -> lock.run("own", work));
    }

    private static LockUnderTest.Node joined(SeContainer node) {
        DatabaseLock lock = node.select(DatabaseLock.class).get();
        TransactionalCaller caller = node.select(TransactionalCaller.class).get();
        return LockUnderTest.ofLibrary(work -> caller.run(() -> lock.run("joined", work)));
    }

    private static LockUnderTest.Node rowLock(SeContainer node) {
        return new RowLock(
                node.select(TransactionalCaller.class).get(),
                node.select(DataSource.class).get());
    }

    private LockUnderTest.Node startRedissonNode(RedisUnderTest redis) {
        return LockUnderTest.ofRival(connect(redis).getLock("rival"));
    }

    private LockUnderTest startSpringLock(DatabaseUnderTest postgres) throws SQLException {
        String database = postgres.createDatabase();
        DataSource first = connect(postgres, database);
        DataSource second = connect(postgres, database);
        new ResourceDatabasePopulator(
                        new ClassPathResource("org/springframework/integration/jdbc/schema-postgresql.sql"))
                .execute(first);
        return new LockUnderTest(
                "Spring's `JdbcLockRegistry`",
                List.of(LockUnderTest.ofRival(springLockOn(first)), LockUnderTest.ofRival(springLockOn(second))));
    }

    private static Lock springLockOn(DataSource pool) {
        DefaultLockRepository repository = new DefaultLockRepository(pool);
        repository.setTransactionManager(new DataSourceTransactionManager(pool));
        // Without this clause, each try of a waiter would fail with an error in PostgreSQL.
        repository.setInsertQuery(repository.getInsertQuery() + " ON CONFLICT DO NOTHING");
        repository.afterPropertiesSet();
        repository.afterSingletonsInstantiated();
        return new JdbcLockRegistry(repository).obtain("rival");
    }

    private RedissonClient connect(RedisUnderTest redis) {
        RedissonClient client = Clients.redisson(redis);
        resources.push(client::shutdown);
        return client;
    }

    private DataSource connect(DatabaseUnderTest server, String database) throws SQLException {
        return closeLater(server.poolForLocks(CONNECTIONS, database));
    }

    private <T extends AutoCloseable> T closeLater(T resource) {
        resources.push(resource);
        return resource;
    }

    /** Closes the resources in the reverse order of their start, even if one of them fails. */
    @Override
    public void close() throws Exception {
        if (!resources.isEmpty()) {
            AutoCloseable newest = resources.pop();
            try (AutoCloseable older = this) {
                newest.close();
            }
        }
    }
}
