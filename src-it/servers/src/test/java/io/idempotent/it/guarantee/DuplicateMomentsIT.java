// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.guarantee;

import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

import io.idempotent.KeyType;
import io.idempotent.it.guarantee.DuplicateMoments.Case;
import io.idempotent.it.guarantee.DuplicateMoments.Change;
import io.idempotent.it.guarantee.DuplicateMoments.Component;
import io.idempotent.it.guarantee.DuplicateMoments.Result;
import io.idempotent.it.server.Deployment;
import io.idempotent.it.server.GlassFishServer;
import io.idempotent.it.server.HelidonServer;
import io.idempotent.it.server.Http;
import io.idempotent.it.server.KeptServer;
import io.idempotent.it.server.OpenLibertyServer;
import io.idempotent.it.server.Pool;
import io.idempotent.it.server.QuarkusServer;
import io.idempotent.it.server.ServerUnderTest;
import io.idempotent.testing.Covering;
import io.idempotent.testing.Soak;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

import static io.idempotent.testing.TestDatabase.MARIADB;
import static io.idempotent.testing.TestDatabase.POSTGRESQL;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Runs {@link DuplicateMoments} on every server. Payara, GlassFish and Open Liberty have EclipseLink, and the others
 * have Hibernate.
 */
@Execution(ExecutionMode.CONCURRENT)
class DuplicateMomentsIT {
    private static final int POOL_SIZE = 8;

    /** On the main servers, {@code -Pwide} takes every third case of the first pool, and other runs take all. */
    private static final int STEP = Covering.isWide() ? 3 : 1;

    /** After a crash, a duplicate waits for one lease if the record awaits its response. */
    private static final Map<String, String> ENVIRONMENT = Map.of(
            "idempotent.lease", "5s",
            "idempotent.http.allow-anonymous", "true",
            "idempotent.http.token.per-minute", "100000");

    /** One deployment of the application, with its database and its cases. */
    private record Installation(Deployment deployment, String url, List<Case> cases, int callsAtOnce) {}

    @Test
    @Tag("smoke")
    void sampleOnPayara() throws SQLException {
        try (ServerUnderTest server = KeptServer.payara()) {
            Installation only = install(server, Pool.of(POSTGRESQL, false, false), 17, war -> war);
            assertNoBreach(server, Map.of(), List.of(only));
        }
    }

    @Test
    @Tag("slow")
    void payara() throws SQLException {
        runOnEachPool(KeptServer.payara(), STEP);
    }

    /** The library cannot take JPA's connection here. Its write during the commit must still need no idle one. */
    @Test
    @Tag("slow")
    void fullPoolBehindABean_onPayara() throws SQLException {
        try (ServerUnderTest server = KeptServer.payara()) {
            Installation all = install(
                    server,
                    Pool.of(POSTGRESQL, false, false),
                    1,
                    war -> war.withScenarios("tasks/ejb/PoolBean.*").with(Map.of("idempotent.datasource", "default")));
            assertNoBreach(
                    server, Map.of(), List.of(new Installation(all.deployment(), all.url(), List.of(), POOL_SIZE)));
        }
    }

    @Test
    @Tag("slow")
    void wildFly() throws SQLException {
        runOnEachPool(KeptServer.wildFly(), STEP);
    }

    @Test
    @Tag("nightly")
    void glassFish() throws SQLException {
        runOnEachPool(new GlassFishServer("GlassFish moments"), 3);
    }

    @Test
    @Tag("nightly")
    void openLiberty() throws SQLException {
        runOnEachPool(new OpenLibertyServer("Open Liberty moments"), 3);
    }

    @Test
    @Tag("slow")
    void quarkus() throws SQLException {
        String url = POSTGRESQL.newUrl();
        runProgram(new QuarkusServer("Quarkus moments", "tasks"), url, Map.of("QUARKUS_DATASOURCE_JDBC_URL", url));
    }

    /** This program has the other scenarios, too, and so Redis, a logged-in user, a {@code PrincipalResolver} and a declared filter. */
    @Test
    @Tag("nightly")
    void helidon() throws Exception {
        HelidonTasks.run("moments", DuplicateMomentsIT::runProgram);
    }

    private static void runProgram(ServerUnderTest server, String url, Map<String, String> settings)
            throws SQLException {
        try (server) {
            List<Case> cases = listCases(server, 1, Component.BEAN, Component.SERVICE);
            Deployment program = new Deployment("", Path.of(""), "api/stops");
            assertNoBreach(server, settings, List.of(new Installation(program, url, cases, POOL_SIZE)));
        }
    }

    /** The third installation has a {@code PrincipalResolver} whose EJB throws for every guest. */
    private static void runOnEachPool(ServerUnderTest server, int step) throws SQLException {
        try (server) {
            List<Installation> installations = List.of(
                    install(server, Pool.of(POSTGRESQL, false, false), step, war -> war),
                    install(server, Pool.of(POSTGRESQL, true, false), 5, war -> war),
                    install(server, Pool.of(MARIADB, false, false), 3, war -> war.withScenarios("tasks/ejb/Logins.*")),
                    install(server, Pool.of(MARIADB, true, false), 7, war -> war));
            assertNoBreach(server, Map.of(), installations);
        }
    }

    private static Installation install(
            ServerUnderTest server, Pool pool, int step, UnaryOperator<GuaranteeWar> variant) {
        GuaranteeWar war =
                variant.apply(new GuaranteeWar(server, pool).withTasks().withPoolSize(POOL_SIZE));
        List<Case> cases = listCases(server, Soak.length(step, 1), Component.values());
        // On MariaDB a call holds a connection from its start, and some servers keep two free. See FullPoolIT.
        int callsAtOnce = pool.url().contains(":postgresql:") ? POOL_SIZE : POOL_SIZE - 2;
        return new Installation(war.write(pool.name(), "api/stops"), pool.url(), cases, callsAtOnce);
    }

    /** Open Liberty and Helidon run here without JAXB. */
    private static List<Case> listCases(ServerUnderTest server, int step, Component... components) {
        boolean lacksJaxb = server instanceof OpenLibertyServer || server instanceof HelidonServer;
        return DuplicateMoments.cases(step, components).stream()
                .filter(one -> !lacksJaxb || one.result() != Result.LAZY_LIST_AS_XML)
                .toList();
    }

    private static void assertNoBreach(
            ServerUnderTest server, Map<String, String> settings, List<Installation> installations)
            throws SQLException {
        Map<String, String> environment = new HashMap<>(ENVIRONMENT);
        environment.putAll(settings);
        server.start(
                environment,
                installations.stream().map(Installation::deployment).toList());
        server.awaitLibraryStart();
        List<String> breaches = new ArrayList<>();
        for (Installation installation : installations) {
            for (String breach : findBreaches(server, installation)) {
                breaches.add(installation.deployment().name() + " " + breach);
            }
        }
        assertThat(breaches).isEmpty();
    }

    private static List<String> findBreaches(ServerUnderTest server, Installation installation) throws SQLException {
        try (TaskTables tables = new TaskTables(installation.url())) {
            DuplicateMoments moments = new DuplicateMoments(
                    new Http(server.address(installation.deployment())),
                    tables,
                    /* isBehindProvider= */ server instanceof HelidonServer);
            for (Case one : installation.cases()) {
                moments.sendWithDuplicates(one);
            }
            moments.sendDuplicatesAfterCrash();
            moments.sendAtOnce(
                    new Case(Component.BEAN, KeyType.HEADER, Result.ENTITY, Change.UPDATE), installation.callsAtOnce());
            moments.returnHiddenFields();
            return moments.breaches();
        }
    }
}
