// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.messaging;

import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;

import io.idempotent.it.server.BuildOutputs;
import io.idempotent.it.server.Deployment;
import io.idempotent.it.server.Http;
import io.idempotent.it.server.PayaraMicroServer;
import io.idempotent.it.server.Pool;
import io.idempotent.it.server.QuarkusServer;
import io.idempotent.it.server.ServerProcess;
import io.idempotent.it.server.WildFlyServer;
import io.idempotent.testing.Eventually;
import io.idempotent.testing.TestDatabase;
import io.idempotent.testing.archive.Libraries;
import io.idempotent.testing.archive.TestArchives;
import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * One service takes orders, and its outbox sends them to a second one on Quarkus. Both are killed at random moments, and
 * each order must take effect once in the second. {@code -Doutbox.seed} and {@code -Doutbox.kills} vary the run.
 */
@Tag("slow")
class OutboxIT {
    private static final Duration LIMIT = Duration.ofMinutes(4);
    private static final String READY = "api/shop";
    private static final String UNIT = """
            <persistence xmlns="https://jakarta.ee/xml/ns/persistence" version="3.0">
              <persistence-unit name="shop"><jta-data-source>%s</jta-data-source></persistence-unit>
            </persistence>""";

    private final Random random = new Random(Long.getLong("outbox.seed", 1));
    private final List<Service> services = new ArrayList<>();
    private final List<String> orders = new CopyOnWriteArrayList<>();
    private volatile boolean isOrdering = true;

    /** A server with its own database. */
    private record Service(ServerProcess server, Deployment application, Pool pool, Map<String, String> settings) {
        void start() {
            server.start(settings, List.of(application));
        }

        void killAndRestart() {
            List<ProcessHandle> processes = server.processes();
            processes.forEach(ProcessHandle::destroyForcibly);
            Eventually.holds(LIMIT, () -> processes.stream().noneMatch(ProcessHandle::isAlive));
            server.close();
            start();
        }

        Http http() {
            return new Http(server.address(application));
        }

        List<String> journal(String kind) {
            return run("SELECT subject FROM journal WHERE kind = '" + kind + "'");
        }

        List<String> run(String sql) {
            List<String> values = new ArrayList<>();
            try (Connection connection = DriverManager.getConnection(pool.url());
                    Statement statement = connection.createStatement()) {
                if (statement.execute(sql)) {
                    for (ResultSet rows = statement.getResultSet(); rows.next(); ) {
                        values.add(rows.getString(1));
                    }
                }
                return values;
            } catch (SQLException failure) {
                throw new IllegalStateException(failure);
            }
        }
    }

    @AfterEach
    void stop() {
        isOrdering = false;
        services.forEach(service -> service.server().close());
    }

    @Test
    void quarkusOnPostgreSql() {
        play(onQuarkus("Quarkus outbox"));
    }

    @Test
    void payaraOnPostgreSql() {
        play(inWar(new PayaraMicroServer("Payara outbox"), Pool.of(TestDatabase.POSTGRESQL, false, true)));
    }

    @Test
    @Tag("nightly")
    void payaraOnMariaDb() {
        play(inWar(new PayaraMicroServer("Payara outbox MariaDB"), Pool.of(TestDatabase.MARIADB, false, true)));
    }

    @Test
    void wildFlyOnMariaDb() {
        // Hibernate needs MariaDB's own driver.
        Pool pool = new Pool("mariadb", TestDatabase.MARIADB.newUrl(), false, true);
        ServerProcess server = new WildFlyServer("WildFly outbox", "wildfly");
        play(inWar(server, pool));
        assertThat(server.log()).as("the switch from JSON-B to Jackson").doesNotContain("WFLYRS0018");
    }

    @Test
    @Tag("nightly")
    void wildFlyOnPostgreSqlWithXa() {
        play(inWar(new WildFlyServer("WildFly outbox XA", "wildfly"), Pool.of(TestDatabase.POSTGRESQL, true, true)));
    }

    private void play(Service shop) {
        Service shipping = onQuarkus(shop.server().description().name() + " receiver");
        shipping.start();
        shop.settings()
                .put("shop.parcels", shipping.http().address("shop/parcels").toString());
        shop.start();
        assertThat(shop.http().keyed("shop/orders", "failing", "failing").statusCode())
                .isEqualTo(500);

        CompletableFuture<Void> customer =
                CompletableFuture.runAsync(() -> order(shop.http()), Thread::startVirtualThread);
        for (int kill = 0; kill < Integer.getInteger("outbox.kills", 1); kill++) {
            for (Service victim : List.of(shipping, shop)) {
                awaitDeliveries(shop, 5 + random.nextInt(20));
                victim.killAndRestart();
            }
        }
        stopDuringDeliveries(shop);
        isOrdering = false;
        assertThat(customer).succeedsWithin(LIMIT);

        Eventually.holds(
                LIMIT, () -> shop.run("SELECT 1 FROM idempotency_outbox").isEmpty());
        assertThat(shop.journal("placed")).containsExactlyInAnyOrderElementsOf(orders);
        assertThat(shipping.journal("shipped")).containsExactlyInAnyOrderElementsOf(orders);
        assertThat(shop.journal("acknowledged")).containsAll(orders);
        assertThat(shop.journal("rolled back")).isEmpty();
        assertThat(shop.journal("sent")).as("a kill has repeated a delivery").hasSizeGreaterThan(orders.size());
    }

    /** SIGTERM lets each running delivery end, with JPA, and deletes its message. */
    private void stopDuringDeliveries(Service shop) {
        // The messages that the killed node had picked must be gone first.
        String ids = "SELECT task_instance FROM idempotency_outbox";
        List<String> earlier = shop.run(ids);
        Eventually.holds(LIMIT, () -> Collections.disjoint(earlier, shop.run(ids)));
        awaitDeliveries(shop, 5);
        shop.server().terminate();
        shop.server().awaitEnd();

        assertThat(shop.journal("acknowledged")).containsAll(shop.journal("sent"));
        assertThat(shop.run("SELECT 1 FROM idempotency_outbox WHERE picked")).isEmpty();
        shop.server().close();
        shop.start();
    }

    private void awaitDeliveries(Service shop, int more) {
        int wanted = shop.journal("sent").size() + more;
        Eventually.holds(LIMIT, () -> shop.journal("sent").size() >= wanted);
    }

    /** Places one order after the other, and retries each until it is confirmed. */
    private void order(Http shop) {
        while (isOrdering) {
            String order = "order-" + orders.size();
            orders.add(order);
            Eventually.holds(LIMIT, () -> isConfirmed(shop, order));
            Eventually.pause(Duration.ofMillis(100));
        }
    }

    private static boolean isConfirmed(Http shop, String order) {
        try {
            return shop.keyed("shop/orders", order, order).statusCode() == 204;
        } catch (UncheckedIOException down) {
            return false;
        }
    }

    private Service onQuarkus(String name) {
        Pool pool = Pool.of(TestDatabase.POSTGRESQL, false, true);
        ServerProcess server = new QuarkusServer(name, "outbox");
        Service service = prepare(server, new Deployment("", Path.of(""), READY), pool);
        service.settings().put("QUARKUS_DATASOURCE_JDBC_URL", pool.url());
        return service;
    }

    private Service inWar(ServerProcess server, Pool pool) {
        WebArchive war = TestArchives.war(Libraries.own().and(Libraries.outbox()))
                .addAsResource(new StringAsset(UNIT.formatted(server.provide(pool))), "META-INF/persistence.xml");
        TestArchives.addClasses(war, BuildOutputs.program("quarkus/outbox/target/classes"), ".*\\.class");
        return prepare(server, Deployment.of("shop", war, READY), pool);
    }

    private Service prepare(ServerProcess server, Deployment application, Pool pool) {
        Service service = new Service(server, application, pool, new HashMap<>(Map.of("idempotent.lease", "6s")));
        service.run("CREATE TABLE journal (id VARCHAR(36) PRIMARY KEY, kind VARCHAR(20), subject VARCHAR(40))");
        services.add(service);
        return service;
    }
}
