// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.guarantee;

import java.net.http.HttpResponse;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;

import io.idempotent.it.guarantee.threads.Control;
import io.idempotent.it.guarantee.threads.FollowUps;
import io.idempotent.it.guarantee.threads.Loans;
import io.idempotent.it.guarantee.threads.OneTenant;
import io.idempotent.it.guarantee.threads.Orders;
import io.idempotent.it.server.Deployment;
import io.idempotent.it.server.DroppingServer;
import io.idempotent.it.server.GlassFishServer;
import io.idempotent.it.server.Http;
import io.idempotent.it.server.LeakReport;
import io.idempotent.it.server.OpenLibertyServer;
import io.idempotent.it.server.PayaraAutodeployServer;
import io.idempotent.it.server.Pool;
import io.idempotent.it.server.WildFlyServer;
import io.idempotent.testing.Eventually;
import io.idempotent.testing.RedisProcess;
import io.idempotent.testing.Soak;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static io.idempotent.testing.TestDatabase.POSTGRESQL;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Redeploys applications that have used each thread of the library, on each server. A server's own threads and caches
 * can hold a few class loaders, so the library may leave as many as the same application does without it.
 */
@Tag("nightly")
class RedeployIT {
    private static final int FURTHER_ROUNDS = Soak.length(2, 10);
    private static final Duration PATIENCE = Duration.ofMinutes(1);
    private static final String READY = "api/orders";
    private static final String LIBERTY_METRICS =
            "<featureManager><feature>mpMetrics-5.1</feature></featureManager><mpMetrics authentication=\"false\"/>";

    private final Pool pool = Pool.of(POSTGRESQL, false, true);
    private final Pool secondPool = Pool.of(POSTGRESQL, false, false);
    private final CartTables tables = CartTables.create(pool.url());
    private final CartTables secondTables = CartTables.create(secondPool.url());
    private final RedisProcess redis = RedisProcess.started();
    private int deployments;

    RedeployIT() throws SQLException {}

    @AfterEach
    void closeStores() throws SQLException {
        redis.close();
        tables.close();
        secondTables.close();
    }

    @Test
    void payara() throws SQLException {
        runOn(new PayaraAutodeployServer("Payara redeploy"));
    }

    @Test
    void glassFish() throws SQLException {
        runOn(new GlassFishServer("GlassFish redeploy"));
    }

    @Test
    void wildFly() throws SQLException {
        runOn(new WildFlyServer("WildFly redeploy", "wildfly"));
    }

    @Test
    void openLiberty() throws SQLException {
        runOn(new OpenLibertyServer("Open Liberty redeploy", LIBERTY_METRICS));
    }

    private void runOn(DroppingServer server) throws SQLException {
        // An application cannot have both named datasources and a database per tenant.
        GuaranteeWar named = createWarWithLibrary(server)
                .withSecondPool(server, secondPool)
                .with(Loans.class)
                .with(Map.of("idempotent.redis.address", redis.address(), "idempotent.redis.timeout", "PT5S"));
        GuaranteeWar tenants = createWarWithLibrary(server).with(OneTenant.class);
        GuaranteeWar control = createWar(server).with(Control.class).withExtension(Control.Extension.class);
        try (server) {
            Deployment first = control.writeWithoutLibrary(nameDeployment(), READY);
            // A server's caches hold an undeployed application softly, for minutes if memory is plenty.
            server.start(Map.of("JAVA_TOOL_OPTIONS", "-XX:SoftRefLRUPolicyMSPerMB=0"), List.of(first));
            useControl(server, first);
            redeployControl(server, control);
            long leftByControl = LeakReport.countLoaders(server, Control.class.getName());

            runRound(server, named, tenants);
            long leftByFirstRound = LeakReport.of(server, redis).loaders();
            for (int round = 0; round < FURTHER_ROUNDS; round++) {
                runRound(server, named, tenants);
            }
            // Caches hold the last application, and this one also checks that the server's pool is complete.
            redeployControl(server, control);

            long loaders = keepsEveryApplication(server) ? Long.MAX_VALUE : Math.min(leftByControl, leftByFirstRound);
            LeakReport allowed = new LeakReport(loaders, 0, 0);
            assertThat(LeakReport.await(server, redis, left -> left.isNoMoreThan(allowed)))
                    .matches(left -> left.isNoMoreThan(allowed), "no more than " + allowed);
        }
    }

    /**
     * GlassFish 8 never removes the listeners of a deployment, which hold its class loader. So only threads and
     * connections can be judged there. This method fails once GlassFish releases an application.
     */
    private static boolean keepsEveryApplication(DroppingServer server) {
        if (!(server instanceof GlassFishServer)) {
            return false;
        }
        assertThat(LeakReport.countLoaders(server, Control.class.getName()))
                .as("the class loaders of the three WARs without the library")
                .isEqualTo(3);
        return true;
    }

    /** Each WAR has a new name, as with a version in it. Payara replaces some leftovers of a WAR with the same name. */
    private String nameDeployment() {
        return "shop-" + ++deployments;
    }

    private GuaranteeWar createWar(DroppingServer server) {
        return new GuaranteeWar(server, pool)
                .withScenarios("(Database|Scenarios).class")
                .with(Orders.class);
    }

    private GuaranteeWar createWarWithLibrary(DroppingServer server) {
        return createWar(server)
                .with(FollowUps.class)
                .with(Map.of(
                        "idempotent.http.allow-anonymous",
                        "true",
                        "idempotent.reconcile.interval",
                        "1s",
                        // The applications with and without tenants take turns on one database.
                        "idempotent.suppress-checks",
                        "*:380",
                        "idempotent.microprofile-metrics.enabled",
                        String.valueOf(hasMetrics(server))));
    }

    private static boolean hasMetrics(DroppingServer server) {
        return server instanceof PayaraAutodeployServer || server instanceof OpenLibertyServer;
    }

    private void runRound(DroppingServer server, GuaranteeWar named, GuaranteeWar tenants) throws SQLException {
        Deployment first = named.write(nameDeployment(), READY);
        Http http = deploy(server, first);
        useThreads(server, http);
        String loan = UUID.randomUUID().toString();
        assertThat(http.call("loans/" + loan).statusCode()).isEqualTo(204);
        assertThat(secondTables.countSucceededRecords(loan)).isOne();
        LeakReport running = LeakReport.of(server, redis);
        assertThat(List.of(running.loaders(), running.threads(), running.clients()))
                .as("what the report sees of a running application")
                .doesNotContain(0L);
        server.undeploy(first);

        Deployment second = tenants.write(nameDeployment(), READY);
        useThreads(server, deploy(server, second));
        server.undeploy(second);
    }

    private void useThreads(DroppingServer server, Http http) throws SQLException {
        String name = UUID.randomUUID().toString();
        int reconciled = tables.countCarts("reconciled");
        tables.deleteLeases();
        CompletableFuture<HttpResponse<byte[]>> slow = http.keyedLater("orders/slow/" + name, name, "");
        await("a renewal", () -> tables.countLeases() > 0);
        http.call("orders/gate");
        assertThat(slow.join().statusCode()).isEqualTo(200);
        assertThat(http.keyed("orders/slow/" + name, name, "").body())
                .isEqualTo(slow.join().body());
        callOthers(http, name);

        await("the task after the commit", () -> tables.countCarts(name + "-confirmed") == 1);
        await("the reconciler", () -> tables.countCarts("reconciled") > reconciled);
        if (hasMetrics(server)) {
            assertThat(http.get("/metrics")).contains("idempotent_calls");
        }
    }

    private void callOthers(Http http, String name) throws SQLException {
        assertThat(http.call("orders/job/" + name).statusCode()).isEqualTo(204);
        assertThat(http.call("orders/stage/" + name).statusCode()).isEqualTo(204);
        assertThat(http.call("orders/doubt/" + name).statusCode()).isEqualTo(503);
        assertThat(tables.countCarts(name))
                .as("the carts of the order, the job and the stage")
                .isEqualTo(3);
    }

    private void redeployControl(DroppingServer server, GuaranteeWar control) throws SQLException {
        Deployment war = control.writeWithoutLibrary(nameDeployment(), READY);
        server.deploy(war);
        useControl(server, war);
    }

    /** Also borrows all connections of the server's pool, which would have to open another if one had not returned. */
    private void useControl(DroppingServer server, Deployment war) throws SQLException {
        Http http = new Http(server.address(war));
        int sessions = tables.countOtherSessions();
        assertThat(http.call("control/connections/" + sessions).statusCode()).isEqualTo(204);
        assertThat(tables.countOtherSessions())
                .as("the connections of the server's pool")
                .isLessThanOrEqualTo(sessions);

        String name = UUID.randomUUID().toString();
        assertThat(http.call("control/features").statusCode()).isEqualTo(200);
        http.call("orders/gate");
        assertThat(http.call("orders/slow/" + name).statusCode()).isEqualTo(200);
        callOthers(http, name);
        server.undeploy(war);
    }

    private static Http deploy(DroppingServer server, Deployment war) {
        server.deploy(war);
        return new Http(server.address(war));
    }

    private static void await(String event, Callable<Boolean> hasHappened) {
        boolean isSeen = Eventually.becomesTrue(PATIENCE, () -> {
            try {
                return hasHappened.call();
            } catch (Exception failure) {
                throw new IllegalStateException(failure);
            }
        });
        assertThat(isSeen).as(event).isTrue();
    }
}
