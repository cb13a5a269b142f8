// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.guarantee;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.UnaryOperator;

import io.idempotent.it.guarantee.stops.AuditedNeighbor;
import io.idempotent.it.guarantee.stops.JdbcWrites;
import io.idempotent.it.guarantee.stops.JpaWrites;
import io.idempotent.it.guarantee.stops.LateCalls;
import io.idempotent.it.guarantee.stops.PlainCart;
import io.idempotent.it.guarantee.stops.Signals;
import io.idempotent.it.guarantee.stops.TenantFactories;
import io.idempotent.it.server.BuildOutputs;
import io.idempotent.it.server.Deployment;
import io.idempotent.it.server.DroppingServer;
import io.idempotent.it.server.Http;
import io.idempotent.it.server.PayaraAutodeployServer;
import io.idempotent.it.server.Pool;
import io.idempotent.it.server.WildFlyServer;
import io.idempotent.testing.Eventually;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;

import static io.idempotent.testing.TestDatabase.POSTGRESQL;
import static org.assertj.core.api.Assertions.assertThat;

/** A stop must not fail a call whose writes are safe, and must still roll back one whose writes are lost. */
@Tag("slow")
class UnharmedCallsIT {
    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final String CLOSED_JPA = "The shutdown has closed JPA";

    @TestInstance(TestInstance.Lifecycle.PER_CLASS)
    @TestMethodOrder(MethodOrderer.OrderAnnotation.class)
    abstract static class OnServer {
        final DroppingServer server;
        final Pool pool = Pool.of(POSTGRESQL, false, true);
        private final UnaryOperator<GuaranteeWar> provider;
        Path signals;
        CartTables tables;

        OnServer(DroppingServer server, UnaryOperator<GuaranteeWar> provider) {
            this.server = server;
            this.provider = provider;
        }

        @BeforeAll
        void start() throws IOException, SQLException {
            signals = BuildOutputs.newDirectory("signals");
            tables = CartTables.create(pool.url());
            Deployment first =
                    createWar().with(LateCalls.class, JdbcWrites.class).write("first", "api/late");
            server.start(Map.of("SIGNALS", signals.toString()), List.of(first));
            server.undeploy(first);
        }

        @AfterAll
        void stop() throws SQLException {
            server.close();
            tables.close();
        }

        @Test
        void lastCall_afterAnotherTenantsFactoryWasClosed_commits() throws Exception {
            Deployment war = writeTenantsWar("tenants");
            Http http = deploy(war);
            List<String> tenants = List.of(fresh(), fresh(), fresh());
            tenants.forEach(name -> call(http, "tenants/closed-after-call/" + name));
            server.undeploy(war);

            for (String name : tenants) {
                assertThat(awaitEnd(name)).isEqualTo("returned");
                assertBooked(name, 1);
            }
        }

        @Test
        void lastCall_duringWhichItsFactoryIsClosed_rollsBack() throws Exception {
            Deployment war = writeTenantsWar("hasty");
            Http http = deploy(war);
            String name = fresh();
            call(http, "tenants/closed-after-call/" + fresh());
            call(http, "tenants/closed-in-call/" + name);
            server.undeploy(war);

            assertThat(awaitEnd(name)).isNotEqualTo("returned");
            assertBooked(name, 0);
        }

        @Test
        void flush_savesTheWrites_ifARunningApplicationClosesTheFactory() throws Exception {
            Deployment war = writeTenantsWar("evicting");
            Http http = deploy(war);
            String name = fresh();
            call(http, "tenants/evicted/" + name);
            call(http, "tenants/evicted/" + name);
            server.undeploy(war);

            assertBooked(name, 1);
        }

        private Deployment writeTenantsWar(String name) {
            return provider.apply(createWar().withUnit())
                    .with(TenantFactories.class, PlainCart.class)
                    .write(name, "api/tenants");
        }

        GuaranteeWar createWar() {
            return new GuaranteeWar(server, pool)
                    .withScenarios("tasks/ends/CartDesk.*|(Database|Scenarios).class")
                    .with(Signals.class)
                    .with(Map.of("idempotent.shutdown-timeout", "1s", "idempotent.lease", "3s"));
        }

        Http deploy(Deployment war) {
            server.deploy(war);
            return new Http(server.address(war));
        }

        void assertBooked(String name, int times) throws SQLException {
            assertThat(tables.countCarts(name)).as("carts").isEqualTo(times);
            assertThat(tables.countSucceededRecords(name)).as("records").isEqualTo(times);
        }

        String awaitEnd(String name) throws IOException {
            return Files.readString(awaitSignal(name + ".ended"));
        }

        Path awaitSignal(String name) {
            Path signal = signals.resolve(name);
            assertThat(Eventually.becomesTrue(PATIENCE, () -> Files.exists(signal)))
                    .as(name)
                    .isTrue();
            return signal;
        }

        static void call(Http http, String path) {
            var response = http.call(path);
            assertThat(response.statusCode()).as(Http.text(response)).isEqualTo(204);
        }

        static String fresh() {
            return UUID.randomUUID().toString();
        }
    }

    @Nested
    class OnPayara extends OnServer {
        OnPayara() {
            super(new PayaraAutodeployServer("Payara unharmed"), GuaranteeWar::withHibernate);
        }
    }

    @Nested
    class OnWildFly extends OnServer {
        OnWildFly() {
            super(new WildFlyServer("WildFly unharmed", "wildfly"), war -> war);
        }

        @Test
        void lateTransaction_withoutJpa_commits() throws Exception {
            assertLateCommit(createWar(), "jdbc");
        }

        /** The application has Hibernate, and so the guard, but no factory that a JTA commit would flush. */
        @Test
        void lateTransaction_besideAResourceLocalUnit_commits() throws Exception {
            assertLateCommit(createWar().withResourceLocalUnit().with(PlainCart.class), "local");
        }

        private void assertLateCommit(GuaranteeWar application, String warName) throws Exception {
            Deployment war = application.with(LateCalls.class, JdbcWrites.class).write(warName, "api/late");
            String name = fresh();
            Http http = redeployDuring(war, "user-transaction", name);

            assertThat(awaitEnd(name)).isEqualTo("returned");
            assertBooked(name, 1);
            retryAndUndeploy(war, http, name);
        }

        @Test
        void lateTransaction_withHibernate_rollsBack() throws Exception {
            Deployment war = createWar()
                    .withUnit()
                    .with(LateCalls.class, JpaWrites.class, PlainCart.class)
                    .write("jpa", "api/late");
            String name = fresh();
            Http http = redeployDuring(war, "user-transaction", name);

            assertThat(awaitEnd(name)).contains(CLOSED_JPA);
            assertBooked(name, 0);
            retryAndUndeploy(war, http, name);
        }

        /** WildFly's interceptor fails after the undeployment, and leaves the transaction open. */
        @Test
        void lateTransactionalCaller_locksItsKey_untilItsSessionIsEnded() throws Exception {
            Deployment war = createWar().with(LateCalls.class, JdbcWrites.class).write("abandoned", "api/late");
            String name = fresh();
            int logged = server.log().length();
            Http http = redeployDuring(war, "transactional", name);

            assertThat(awaitEnd(name)).contains("WELD-");
            assertThat(server.log().substring(logged))
                    .containsPattern("IDEMPOTENT-542 .*WildFly's transaction timeout");
            assertThat(http.call("late/now/" + name).statusCode()).isNotEqualTo(204);
            tables.endAbandonedTransactions();
            retryAndUndeploy(war, http, name);
        }

        /** Holds a call's transaction open, and releases it when the next deployment runs. */
        private Http redeployDuring(Deployment war, String boundary, String name) throws IOException {
            call(deploy(war), "late/" + boundary + "/" + name);
            awaitSignal(name + ".held");
            server.undeploy(war);
            Http http = deploy(war);
            Files.createFile(signals.resolve(name + ".released"));
            return http;
        }

        private void retryAndUndeploy(Deployment war, Http http, String name) throws SQLException {
            Eventually.holds(PATIENCE, () -> http.call("late/now/" + name).statusCode() == 204);
            assertBooked(name, 1);
            server.undeploy(war);
        }

        /** This test ends the server, so it is the last. */
        @Test
        @Order(Integer.MAX_VALUE)
        void awaitedCall_whileAnotherApplicationClosesEnvers_commits() throws Exception {
            deploy(new GuaranteeWar(server, pool)
                    .withUnit()
                    .withScenarios("Scenarios.class")
                    .with(AuditedNeighbor.class, Signals.class)
                    .writeWithoutLibrary("neighbor", "api/neighbor"));
            Http http = deploy(new GuaranteeWar(server, pool)
                    .withCarts()
                    .with(Map.of("idempotent.shutdown-timeout", "1m"))
                    .write("carts", "api/calls"));
            String name = fresh();
            call(http, "calls/held/OWN_TRANSACTION/" + name);
            awaitSignal(name + ".held");
            call(http, "calls/shutdown/sigterm");

            server.terminate();
            awaitSignal("neighbor.closed");
            Files.createFile(signals.resolve(name + ".released"));
            server.awaitEnd();

            assertThat(signals.resolve(name + ".returned")).exists();
            assertBooked(name, 1);
        }
    }
}
