// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.forms;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import io.idempotent.it.server.BuildOutputs;
import io.idempotent.it.server.Deployment;
import io.idempotent.it.server.Http;
import io.idempotent.it.server.PayaraMicroServer;
import io.idempotent.it.server.Pool;
import io.idempotent.it.server.ServerProcess;
import io.idempotent.testing.Eventually;
import io.idempotent.testing.Jdk;
import io.idempotent.testing.Page;
import io.idempotent.testing.RedisProcess;
import io.idempotent.testing.Release;
import io.idempotent.testing.TestDatabase;
import io.idempotent.testing.archive.Libraries;
import io.idempotent.testing.archive.TestArchives;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.spec.WebArchive;

import static org.assertj.core.api.Assertions.assertThat;

/** The shop example, built from its sources, on Payara Micro with PostgreSQL and Redis. */
final class RunningShop implements AutoCloseable {
    static final Path SOURCES = Release.project().resolve("docs/examples/shop/src/main");
    static final Duration TIMEOUT = Duration.ofMinutes(1);

    private final Pool pool = Pool.of(TestDatabase.POSTGRESQL, false, true);
    private final RedisProcess redis = RedisProcess.started();
    private final ServerProcess server = new PayaraMicroServer(
            "Payara Micro 6 forms",
            "payara-micro",
            Jdk.from(17),
            "set resources.jdbc-resource.jdbc/__default.pool-name=" + pool.name());
    private final URI address;

    RunningShop() throws IOException {
        Deployment shop = Deployment.of("shop", war(), "api/ledger/none");
        server.provide(pool);
        server.start(
                Map.of(
                        "IDEMPOTENT_REDIS_ADDRESS", redis.address(),
                        "IDEMPOTENT_REDIS_TIMEOUT", "PT5S",
                        "IDEMPOTENT_REDIS_MAX_DURABLE_TIMEOUT", "PT5S",
                        "IDEMPOTENT_HTTP_TOKEN_PER_MINUTE", "4",
                        // The content key's window must end by letMinutesPass, and not by a stall of a busy machine.
                        "SHOP_ORDERS_PLACEQUICKORDER_IDEMPOTENT_RETENTION", "2m"),
                List.of(shop));
        address = server.address(shop);
    }

    private static WebArchive war() throws IOException {
        Path classes = BuildOutputs.newDirectory("compiled");
        try (Stream<Path> sources = Files.list(SOURCES.resolve("java/shop"))) {
            Page.compile(classes, sources.toList());
        }
        WebArchive war = Libraries.ownAndRedisson()
                .addTo(ShrinkWrap.create(WebArchive.class))
                .merge(TestArchives.read(SOURCES.resolve("webapp")))
                .addClasses(ShopControls.class, AnyResource.class);
        TestArchives.addClasses(war, SOURCES.resolve("resources"), ".*");
        return TestArchives.addClasses(war, classes, ".*");
    }

    int port() {
        return address.getPort();
    }

    String log() {
        return server.log();
    }

    void setTokenAge(int hours) {
        assertThat(new Http(address).get("token-age/" + hours)).isEqualTo("set");
    }

    /** Makes all records ten minutes older. */
    void letMinutesPass() {
        query("UPDATE idempotency_reservation SET expires_at = expires_at - 600000 RETURNING id");
    }

    /** Stalls the flush of every order, until the returned connection is closed. */
    Connection stallOrders() throws SQLException {
        Connection connection = DriverManager.getConnection(pool.url());
        connection.setAutoCommit(false);
        try (Statement statement = connection.createStatement()) {
            statement.execute("LOCK TABLE booking IN SHARE MODE");
        }
        return connection;
    }

    void awaitStalledOrder() {
        Eventually.holds(
                TIMEOUT,
                () -> !query("SELECT pid FROM pg_locks WHERE relation = 'booking'::regclass AND NOT granted")
                        .isEmpty());
    }

    void awaitEndOfOrders() {
        Eventually.holds(
                TIMEOUT,
                () -> query("SELECT id FROM idempotency_reservation WHERE state = 'P'")
                        .isEmpty());
    }

    /** Returns the first column of each row. */
    List<String> query(String sql) {
        try (Connection connection = DriverManager.getConnection(pool.url());
                Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(sql)) {
            List<String> values = new ArrayList<>();
            while (rows.next()) {
                values.add(rows.getString(1));
            }
            return values;
        } catch (SQLException failed) {
            throw new IllegalStateException(failed);
        }
    }

    @Override
    public void close() {
        server.close();
        redis.close();
    }
}
