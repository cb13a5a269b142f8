// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.guarantee;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

import io.idempotent.it.archive.module.WithoutServices;
import io.idempotent.it.guarantee.Histories.Mappers;
import io.idempotent.it.scenarios.callers.Route;
import io.idempotent.it.server.Deployment;
import io.idempotent.it.server.GlassFishServer;
import io.idempotent.it.server.HelidonServer;
import io.idempotent.it.server.OpenLibertyServer;
import io.idempotent.it.server.PayaraMicroServer;
import io.idempotent.it.server.Pool;
import io.idempotent.it.server.QuarkusServer;
import io.idempotent.it.server.ServerProcess;
import io.idempotent.it.server.WildFlyServer;
import io.idempotent.testing.Covering;
import io.idempotent.testing.Eventually;
import io.idempotent.testing.Jars;
import io.idempotent.testing.RedisProcess;
import io.idempotent.testing.Soak;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

import static io.idempotent.it.guarantee.ServerLimit.JDBC_BELOW_EJB;
import static io.idempotent.it.guarantee.ServerLimit.LOSES_COMMITS;
import static io.idempotent.it.guarantee.ServerLimit.NO_EJBS;
import static io.idempotent.it.guarantee.ServerLimit.NO_EJB_AFTER_XA;
import static io.idempotent.it.guarantee.ServerLimit.NO_JPA;
import static io.idempotent.it.guarantee.ServerLimit.OBSERVER_JOINS_ENDED_TRANSACTION;
import static io.idempotent.testing.TestDatabase.MARIADB;
import static io.idempotent.testing.TestDatabase.POSTGRESQL;
import static org.assertj.core.api.Assertions.assertThat;

/** The generated test of the guarantee inside real servers: every value on Payara and WildFly, and a random sample on the others. */
@Order(3)
@Execution(ExecutionMode.CONCURRENT)
class ServerGuaranteeIT {
    private static final int SAMPLE = 60;

    @Test
    @Tag("slow")
    void payara() throws Exception {
        ServerProcess server = new PayaraMicroServer("Payara Micro guarantee");
        GuaranteeRun run = onPayara(server);

        everyRoute(run);
        assertThat(server.log().contains("IDEMPOTENT-460"))
                .as("the warning of an open connection")
                .isTrue();
        assertThat(server.log().contains("IDEMPOTENT-560"))
                .as("the warning of an exception that is not stored")
                .isTrue();
    }

    @Test
    @Tag("nightly")
    void payaraWithoutServiceLoading_failsTheDeployment() throws Exception {
        assertMapperIsMissed(new PayaraMicroServer("Payara Micro no services"), ".*/WithoutServices.*");
    }

    @Test
    @Tag("slow")
    void payaraWithoutServiceLoadingInOneOfTwoApplications_failsTheDeployment() throws Exception {
        assertMapperIsMissed(new PayaraMicroServer("Payara Micro some services"), ".*/With(out)?Services.*");
    }

    /** The library cannot replace Jersey's mapper for failed commits. Payara Micro then drops all WARs, so this one is alone. */
    private void assertMapperIsMissed(ServerProcess server, String applications) throws Exception {
        try (server) {
            Deployment war = new GuaranteeWar(server, Pool.of(POSTGRESQL, false, true))
                    .with(Jars.jarOf(WithoutServices.class), applications)
                    .write("no-services", "api/ready");

            server.start(Map.of(), List.of(war.refused()));

            Eventually.holds(Duration.ofMinutes(4), () -> server.log().contains("Exception while loading the app"));
            assertThat(server.log()).contains("IDEMPOTENT-601");
        }
    }

    @Test
    @Tag("slow")
    void wildFly() throws Exception {
        everyRoute(new GuaranteeRun(
                new WildFlyServer("WildFly guarantee", "wildfly"), OBSERVER_JOINS_ENDED_TRANSACTION, LOSES_COMMITS));
    }

    /** A pool without XA must validate its connections to survive a broken one, which only the server's pools can. */
    @Test
    @Tag("nightly")
    void glassFish() throws Exception {
        sample(onPayara(new GlassFishServer("GlassFish guarantee")), Pool.of(POSTGRESQL, false, true));
    }

    @Test
    @Tag("nightly")
    void openLiberty() throws Exception {
        sample(new GuaranteeRun(new OpenLibertyServer("Open Liberty guarantee")));
    }

    /** Hibernate switches connections to the schema of its tenant, which does not have the business table. */
    @Test
    @Tag("smoke")
    void quarkus() throws Exception {
        sampleOfProgram(
                new GuaranteeRun(new QuarkusServer("Quarkus guarantee"), NO_EJBS, OBSERVER_JOINS_ENDED_TRANSACTION),
                Map.of(
                        "QUARKUS_DATASOURCE_JDBC_URL",
                        "jdbc:h2:mem:quarkus;DB_CLOSE_DELAY=-1;SCHEMA_SEARCH_PATH=PUBLIC"));
    }

    @Test
    @Tag("nightly")
    void helidon() throws Exception {
        HelidonServer server = new HelidonServer("Helidon MP guarantee", Jars.jarOf(Route.class));
        sampleOfProgram(new GuaranteeRun(server, NO_EJBS, NO_JPA, OBSERVER_JOINS_ENDED_TRANSACTION), Map.of());
    }

    private static GuaranteeRun onPayara(ServerProcess server) {
        return new GuaranteeRun(server, NO_EJB_AFTER_XA, JDBC_BELOW_EJB);
    }

    private static void everyRoute(GuaranteeRun run) throws Exception {
        for (Pool pool : pools()) {
            run.addRoutes(pool, false, GuaranteeRun.ALL, Mappers.NONE);
        }
        if (!Covering.isWide()) {
            addFurtherPools(run);
        }
        try (RedisProcess redis = RedisProcess.started()) {
            run.addCombinations(Pool.of(POSTGRESQL, true, true).named("combinations"), true, redis);
            run.addCombinations(Pool.of(MARIADB, false, true).named("combinations"), false, redis);
            run.assertNoBreach(Map.of());
        }
    }

    private static void addFurtherPools(GuaranteeRun run) throws Exception {
        run.addRoutes(Pool.of(POSTGRESQL, false, true).named("auto-commit"), true, SAMPLE, Mappers.GENERAL);
        run.addRoutes(
                Pool.of(MARIADB, true, false).named("auto-commit"), true, SAMPLE, Mappers.GENERAL_AND_TRANSACTIONAL);
        // With these two, a commit breaks on each database with and without XA.
        run.addRoutes(Pool.of(POSTGRESQL, true, true).named("commits"), false, 0, Mappers.NONE);
        run.addRoutes(Pool.of(MARIADB, false, true).named("commits"), false, 0, Mappers.NONE);
    }

    /** The two usual pools differ in database, XA and who defines them. A soak run has all eight. */
    private static List<Pool> pools() {
        return Soak.<Supplier<List<Pool>>>length(
                        () -> List.of(Pool.of(POSTGRESQL, false, true), Pool.of(MARIADB, true, false)), Pool::all)
                .get();
    }

    private static void sample(GuaranteeRun run) throws Exception {
        sample(run, Pool.of(POSTGRESQL, false, false));
    }

    private static void sample(GuaranteeRun run, Pool withoutXa) throws Exception {
        run.addRoutes(withoutXa, false, SAMPLE, Mappers.GENERAL);
        run.addRoutes(Pool.of(MARIADB, true, false), false, SAMPLE, Mappers.NONE);
        run.assertNoBreach(Map.of());
    }

    private static void sampleOfProgram(GuaranteeRun run, Map<String, String> settings) throws Exception {
        run.addRoutes(2 * SAMPLE);
        try (RedisProcess redis = RedisProcess.started()) {
            Map<String, String> environment = new HashMap<>(settings);
            environment.put("IDEMPOTENT_REDIS_ADDRESS", redis.address());
            environment.put("IDEMPOTENT_REDIS_TIMEOUT", "PT5S");
            environment.put("IDEMPOTENT_REDIS_MAX_DURABLE_TIMEOUT", "PT5S");
            run.assertNoBreach(environment);
        }
    }
}
