// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.guarantee;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

import io.idempotent.it.scenarios.tasks.ends.CallForm;
import io.idempotent.it.server.BuildOutputs;
import io.idempotent.it.server.Deployment;
import io.idempotent.it.server.DroppingServer;
import io.idempotent.it.server.GlassFishServer;
import io.idempotent.it.server.Http;
import io.idempotent.it.server.OpenLibertyServer;
import io.idempotent.it.server.PayaraAutodeployServer;
import io.idempotent.it.server.Pool;
import io.idempotent.it.server.QuarkusServer;
import io.idempotent.it.server.ServerProcess;
import io.idempotent.it.server.WildFlyServer;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static io.idempotent.testing.TestDatabase.POSTGRESQL;

/**
 * Runs {@link CommitEndings} and {@link StoppedCalls} on each pair of a runtime and a JPA provider. The methods persist
 * and do not flush, so their writes depend on the order in which the runtime ends a transaction.
 */
@Tag("slow")
class TransactionEndsIT {
    private static final int SMALL_POOL = 2;
    private static final int PROGRAM_POOL = 20;
    private static final List<CallForm> WITHOUT_EJB = List.copyOf(EnumSet.complementOf(EnumSet.of(CallForm.EJB)));

    private final SoftAssertions softly = new SoftAssertions();
    private Path signals;

    @BeforeEach
    void createSignalDirectory() throws IOException {
        signals = BuildOutputs.newDirectory("signals");
    }

    @AfterEach
    void reportAllFailures() {
        softly.assertAll();
    }

    @Test
    void payara() throws Exception {
        runOn(new PayaraAutodeployServer("Payara ends"), war -> war);
    }

    @Test
    void payaraWithHibernate() throws Exception {
        runOn(new PayaraAutodeployServer("Payara Hibernate ends"), GuaranteeWar::withHibernate);
    }

    @Test
    void payaraWithHibernateAndXa() throws Exception {
        runOn(
                new PayaraAutodeployServer("Payara XA ends"),
                GuaranteeWar::withHibernate,
                List.of(),
                Pool.of(POSTGRESQL, true, true));
    }

    @Test
    void wildFly() throws Exception {
        runOn(new WildFlyServer("WildFly ends", "wildfly"), war -> war);
    }

    @Test
    @Tag("nightly")
    void glassFish() throws Exception {
        runOn(new GlassFishServer("GlassFish ends"), war -> war);
    }

    @Test
    @Tag("nightly")
    void openLiberty() throws Exception {
        runOn(new OpenLibertyServer("Open Liberty ends"), war -> war);
    }

    @Test
    void quarkus() throws Exception {
        String url = POSTGRESQL.newUrl();
        Map<String, String> settings = Map.of(
                "QUARKUS_DATASOURCE_JDBC_URL", url, "QUARKUS_DATASOURCE_JDBC_MAX_SIZE", String.valueOf(PROGRAM_POOL));
        runProgram(new QuarkusServer("Quarkus ends", "tasks"), url, settings);
    }

    @Test
    @Tag("nightly")
    void helidon() throws Exception {
        HelidonTasks.run("ends", this::runProgram);
    }

    private void runProgram(ServerProcess server, String url, Map<String, String> settings) throws Exception {
        try (server) {
            Deployment program = new Deployment("", Path.of(""), "api/calls");
            start(server, settings, List.of(program));
            Http http = new Http(server.address(program));
            try (CartTables tables = CartTables.create(url)) {
                endCommits(server, new CommitEndings(http, "carts/BEAN", tables, PROGRAM_POOL, softly));
                StoppedCalls calls = new StoppedCalls("sigterm", http, WITHOUT_EJB, signals, tables, softly);
                terminate(server, calls);
                calls.checkThatGuardSpared(CallForm.JDBC);
            }
        }
    }

    /**
     * Deploys two WARs with small pools, of which one has XA, and a third WAR that is stopped. That WAR uses a pool of
     * the server, which outlives it.
     */
    private void runOn(DroppingServer server, UnaryOperator<GuaranteeWar> provider) throws Exception {
        List<Pool> smallPools = List.of(Pool.of(POSTGRESQL, false, false), Pool.of(POSTGRESQL, true, false));
        runOn(server, provider, smallPools, Pool.of(POSTGRESQL, false, true));
    }

    private void runOn(DroppingServer server, UnaryOperator<GuaranteeWar> provider, List<Pool> smallPools, Pool lasting)
            throws Exception {
        Map<Pool, Deployment> wars = new LinkedHashMap<>();
        for (Pool pool : Stream.concat(smallPools.stream(), Stream.of(lasting)).toList()) {
            GuaranteeWar war = new GuaranteeWar(server, pool).withCarts().withPoolSize(SMALL_POOL);
            wars.put(pool, provider.apply(war).write(pool.name(), "api/calls"));
        }
        try (server;
                CartTables tables = CartTables.create(lasting.url())) {
            start(server, Map.of(), List.copyOf(wars.values()));
            for (Pool pool : smallPools) {
                endCommits(server, new Http(server.address(wars.get(pool))), pool);
            }
            if (!hasHibernate(server)) {
                softly.assertThat(server.log().contains("IDEMPOTENT-487"))
                        .as("the warning that a result of EclipseLink could not be stored again")
                        .isFalse();
            }
            Http http = new Http(server.address(wars.get(lasting)));
            // WildFly waits for every running EJB before it closes JPA, so no other call would be late.
            List<CallForm> forms = server instanceof WildFlyServer ? WITHOUT_EJB : List.of(CallForm.values());
            redeploy(server, wars.get(lasting), new StoppedCalls("redeploy", http, forms, signals, tables, softly));
            terminate(server, new StoppedCalls("sigterm", http, forms, signals, tables, softly));
        }
    }

    private void start(ServerProcess server, Map<String, String> settings, List<Deployment> deployments) {
        Map<String, String> environment = new HashMap<>(settings);
        environment.put("SIGNALS", signals.toString());
        environment.put("IDEMPOTENT_LEASE", "10s");
        environment.put("IDEMPOTENT_SHUTDOWN_TIMEOUT", "8s");
        environment.put("IDEMPOTENT_HTTP_ALLOW_ANONYMOUS", "true");
        server.start(environment, deployments);
        server.awaitLibraryStart();
    }

    private void endCommits(ServerProcess server, Http http, Pool pool) throws SQLException {
        try (CartTables tables = CartTables.create(pool.url())) {
            endCommits(server, new CommitEndings(http, "carts/BEAN", tables, SMALL_POOL, softly));
            endCommits(server, new CommitEndings(http, "carts/EJB", tables, SMALL_POOL, softly));
        }
    }

    private static void endCommits(ServerProcess server, CommitEndings endings) throws SQLException {
        endings.returnStaticGetter(server);
        endings.failFlushes();
        endings.returnQueryingGetter();
        endings.returnMergedCart();
        endings.softly()
                .assertThat(server.log().contains("A query has missed an item"))
                .as("a getter's query misses the flushed item")
                .isFalse();
        endings.runTasksOnBusyPool();
    }

    private void redeploy(DroppingServer server, Deployment war, StoppedCalls calls) throws Exception {
        calls.runDuring(() -> server.undeploy(war));
        server.deploy(war);
        calls.releaseLateCalls();
        calls.checkRecords(/* isInnerGuarded= */ false);
        softly.assertThat(server.log().contains("IDEMPOTENT-840"))
                .as("the warning of unguarded transactions, which only Hibernate needs")
                .isEqualTo(hasHibernate(server));
        if (server instanceof PayaraAutodeployServer) {
            calls.checkThatLateCallCommitted(CallForm.JDBC);
        }
        if (server.hasJersey()) {
            // Payara and GlassFish leave the transaction of an undeployed EJB open. Ending it frees its key.
            calls.tables().endAbandonedTransactions();
        }
        calls.retry();
    }

    private static boolean hasHibernate(ServerProcess server) {
        return server.log().contains("Hibernate ORM core version");
    }

    private void terminate(ServerProcess server, StoppedCalls calls) throws Exception {
        calls.runDuring(server::terminate);
        server.awaitEnd();
        calls.checkRecords(/* isInnerGuarded= */ !(server instanceof DroppingServer));
        softly.assertThat(server.log().lines().filter(line -> line.matches(".*IDEMPOTENT-(386|451|830).*")))
                .isEmpty();
    }
}
