// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.shutdown;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;

import io.idempotent.it.archive.Applications;
import io.idempotent.it.archive.ShopWar;
import io.idempotent.it.server.Deployment;
import io.idempotent.it.server.DroppingServer;
import io.idempotent.it.server.GlassFishServer;
import io.idempotent.it.server.H2Server;
import io.idempotent.it.server.HelidonServer;
import io.idempotent.it.server.Http;
import io.idempotent.it.server.OpenLibertyServer;
import io.idempotent.it.server.ServerProcess;
import io.idempotent.testing.RedisProcess;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A node gets SIGTERM during {@link HeldRequests}, and the next node replays them. {@code IntervalJobsIT} does the same with its nodes
 * of Payara, WildFly and Quarkus.
 */
@Tag("slow")
class ShutdownIT {
    private H2Server h2;
    private Connection database;

    @BeforeEach
    void startDatabase() throws SQLException {
        h2 = H2Server.start("shutdown");
        database = DriverManager.getConnection(h2.url(), "sa", "sa");
        HeldRequests.createSchema(database);
    }

    @AfterEach
    void stopDatabase() throws SQLException {
        database.close();
        h2.process().close();
    }

    @Test
    @Tag("nightly")
    void glassFish() {
        play(node -> new GlassFishServer("GlassFish shutdown " + node), war(), Map.of(), server -> {});
    }

    @Test
    @Tag("nightly")
    void openLiberty() {
        play(node -> new OpenLibertyServer("Liberty shutdown " + node), war(), Map.of(), server -> {});
    }

    /** Helidon's port stays open during the wait, and it would interrupt a request that began then. */
    @Test
    @Tag("nightly")
    void helidon() {
        Deployment application = Applications.program().scenarios();
        try (RedisProcess redis = RedisProcess.started()) {
            play(
                    node -> new HelidonServer("Helidon MP shutdown " + node),
                    application,
                    Map.of(
                            "IDEMPOTENT_REDIS_ADDRESS",
                            redis.address(),
                            "DATABASE_URL",
                            h2.url() + ";USER=sa;PASSWORD=sa"),
                    server -> assertThat(new Http(server.address(application))
                                    .keyed("request/header/NORMAL", "late", "late")
                                    .statusCode())
                            .isEqualTo(503));
        }
    }

    private Deployment war() {
        return HeldRequests.addTo(new ShopWar("shutdown", "idempotent.schema=create"))
                .onDatabase(h2.url())
                .withHttpModule()
                .write();
    }

    /** The second node also undeploys the application, if its server can, and deploys it again. */
    private void play(
            Function<String, ServerProcess> servers,
            Deployment application,
            Map<String, String> settings,
            Consumer<ServerProcess> duringWait) {
        Map<String, String> environment = new HashMap<>(settings);
        environment.put("IDEMPOTENT_SHUTDOWN_TIMEOUT", "PT1H");
        HeldRequests terminated;
        try (ServerProcess first = servers.apply("first")) {
            start(first, environment, application);
            terminated = new HeldRequests(database, first, application, HeldRequests.Stop.SIGTERM);
            first.terminate();
            terminated.awaitShutdown();
            duringWait.accept(first);
            terminated.release();
            first.awaitEnd();
            assertThat(first.log()).doesNotContainPattern("IDEMPOTENT-(364|366|542)");
        }
        try (ServerProcess second = servers.apply("second")) {
            start(second, environment, application);
            terminated.assertReplayedBy(second);
            if (second instanceof DroppingServer server) {
                HeldRequests undeployed = new HeldRequests(database, server, application, HeldRequests.Stop.UNDEPLOY);
                CompletableFuture<Void> gone = CompletableFuture.runAsync(() -> server.undeploy(application));
                undeployed.awaitShutdown();
                undeployed.release();
                gone.join();
                server.deploy(application);
                undeployed.assertReplayedBy(server);
            }
        }
    }

    private static void start(ServerProcess server, Map<String, String> environment, Deployment application) {
        server.start(environment, List.of(application));
        server.awaitLibraryStart();
    }
}
