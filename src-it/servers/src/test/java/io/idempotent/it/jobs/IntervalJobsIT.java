// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.jobs;

import java.net.http.HttpResponse;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.IntStream;

import io.idempotent.it.archive.Applications;
import io.idempotent.it.archive.ShopWar;
import io.idempotent.it.archive.shop.HeldConsumer;
import io.idempotent.it.archive.shop.HeldObserver;
import io.idempotent.it.archive.shop.HeldTimer;
import io.idempotent.it.archive.shop.IntervalTimer;
import io.idempotent.it.archive.shop.KeyedTimers;
import io.idempotent.it.archive.shop.MigratingSingleton;
import io.idempotent.it.scenarios.Database;
import io.idempotent.it.scenarios.ShutdownResource;
import io.idempotent.it.server.Deployment;
import io.idempotent.it.server.DroppingServer;
import io.idempotent.it.server.H2Server;
import io.idempotent.it.server.Http;
import io.idempotent.it.server.PayaraAutodeployServer;
import io.idempotent.it.server.QuarkusServer;
import io.idempotent.it.server.ServerProcess;
import io.idempotent.it.server.WildFlyServer;
import io.idempotent.it.shutdown.HeldRequests;
import io.idempotent.testing.Eventually;
import io.idempotent.testing.RedisProcess;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Two server processes share a database, and start one after the other. Their timers fire every two seconds. Times
 * have only a lower bound, so a slow machine changes nothing.
 */
@Tag("slow")
@Order(2)
class IntervalJobsIT {

    private static final long PERIOD_LESS_TOLERANCE_MILLIS = 1800;
    private static final Duration LIMIT = Duration.ofMinutes(3);

    private H2Server h2;
    private Connection database;

    private record Run(String node, long calledAt, long startedAt, String state) {}

    @BeforeEach
    void startDatabase() throws SQLException {
        h2 = H2Server.start("jobs");
        database = DriverManager.getConnection(h2.url(), "sa", "sa");
        try (Statement statement = database.createStatement()) {
            // Flyway needs the default schema empty.
            statement.execute("CREATE SCHEMA jobs");
            statement.execute(
                    "CREATE TABLE jobs.run (node VARCHAR(10), called_at BIGINT, started_at BIGINT, state CHAR(1), job VARCHAR(10))");
            statement.execute("CREATE TABLE jobs.gate (name VARCHAR(20))");
        }
        HeldRequests.createSchema(database);
    }

    @AfterEach
    void stopDatabase() throws SQLException {
        database.close();
        h2.process().close();
    }

    @Test
    void quarkusScheduler() {
        try (RedisProcess redis = RedisProcess.started()) {
            play(
                    node -> new QuarkusServer("Quarkus interval " + node),
                    Applications.program().scenarios(),
                    "delayed",
                    Map.of(
                            "IDEMPOTENT_REDIS_ADDRESS",
                            redis.address(),
                            "QUARKUS_DATASOURCE_JDBC_URL",
                            h2.url(),
                            "QUARKUS_DATASOURCE_USERNAME",
                            "sa",
                            "QUARKUS_DATASOURCE_PASSWORD",
                            "sa",
                            "QUARKUS_FLYWAY_MIGRATE_AT_START",
                            "true",
                            "QUARKUS_HIBERNATE_ORM_DATABASE_START_OFFLINE",
                            "true",
                            "QUARKUS_SCHEDULER_ENABLED",
                            "true"));
        }
    }

    @Test
    void payara() {
        play(
                node -> new PayaraAutodeployServer("Payara interval " + node),
                war().with(HeldObserver.class).write(),
                "collect",
                Map.of());
    }

    @Test
    void wildFly() {
        play(
                node -> new WildFlyServer("WildFly interval " + node, "wildfly"),
                war().with(HeldConsumer.class, HeldConsumer.Sender.class).write(),
                "collect",
                Map.of());
    }

    private ShopWar war() {
        return HeldRequests.addTo(new ShopWar("interval", "idempotent.schema=create"))
                .onDatabase(h2.url())
                .withHttpModule()
                .with(
                        MigratingSingleton.class,
                        IntervalTimer.class,
                        KeyedTimers.class,
                        IntervalTimer.Delay.class,
                        IntervalTimer.Delayed.class)
                .with(HeldTimer.class, ShutdownResource.class, ShutdownResource.Start.class, Database.class);
    }

    /** The first node gets SIGTERM. The second undeploys the application, if its server can. */
    private void play(
            Function<String, ServerProcess> servers,
            Deployment application,
            String delayedJob,
            Map<String, String> settings) {
        Map<String, String> environment = new HashMap<>(settings);
        environment.put("IDEMPOTENT_SHUTDOWN_TIMEOUT", "PT1H");
        environment.put("IDEMPOTENT_LEASE", "PT9S");
        // The test finds the records of requests by their keys.
        environment.put("IDEMPOTENT_RECORDS_SHOW_KEYS", "true");
        try (ServerProcess second = servers.apply("second")) {
            HeldRequests terminated;
            try (ServerProcess first = servers.apply("first")) {
                environment.put("NODE", "first");
                first.start(environment, List.of(application));
                awaitTickAfterALateOne(delayedJob, first);
                environment.put("NODE", "second");
                second.start(environment, List.of(application));
                awaitTickAfterALateOne("calendar", second);
                awaitMoreRuns(4, second);
                await(
                        "both timers of one method run",
                        second,
                        () -> !runs("even").isEmpty() && !runs("odd").isEmpty());
                assertThat(first.log() + second.log())
                        .doesNotContain(
                                "OperationInProgressException",
                                "TransactionLostException",
                                "IDEMPOTENT-44",
                                "IDEMPOTENT-451")
                        .doesNotContainPattern("IDEMPOTENT-(54|66[02])(?!0 operation 'throttled')");
                assertThat(first.log()).contains("IDEMPOTENT-540 operation 'throttled'");
                if (first instanceof QuarkusServer) {
                    assertThat(first.log()).doesNotContain("IDEMPOTENT-661");
                } else {
                    assertThat(first.log())
                            .contains("IDEMPOTENT-661 operation 'ending'")
                            .doesNotContainPattern("IDEMPOTENT-661 operation '(?!ending)");
                    await("a timer's last tick runs", first, () -> !runs("last").isEmpty());
                    assertThat(runs("single")).isEmpty();
                }
                terminated = stopDuringCalls("first", first, application, () -> {
                    first.terminate();
                    await("the node ends", first, () -> !first.isAlive());
                });
            }
            HttpResponse<byte[]> retry =
                    new Http(second.address(application)).keyed("shutdown/request/first", "first", "");
            assertThat(Http.text(retry)).isEqualTo("done");
            terminated.assertReplayedBy(second);
            awaitMoreRuns(2, second);
            if (second instanceof DroppingServer server) {
                HeldRequests undeployed =
                        stopDuringCalls("second", server, application, () -> server.undeploy(application));
                server.deploy(application);
                undeployed.assertReplayedBy(server);
            }
        }
        assertThat(runs("collect")).extracting(Run::node).startsWith("first").endsWith("second");
        assertThat(runs("throttled")).hasSize(1);
        List.of("collect", "calendar", "even", "odd", delayedJob).forEach(job -> assertOncePerPeriod(runs(job)));
    }

    /** A timer's call is less than a period late, so a series of runs, from its first call to the start of its last run, is at most one period shorter than on time. */
    private static void assertOncePerPeriod(List<Run> runs) {
        assertThat(runs).extracting(Run::state).as("each run holds a lease").containsOnly("P");
        for (int from = 0; from < runs.size(); from++) {
            for (int to = from + 1; to < runs.size(); to++) {
                assertThat(runs.get(to).startedAt() - runs.get(from).calledAt())
                        .as("milliseconds from run %d to %d of %s", from, to, runs)
                        .isGreaterThanOrEqualTo((to - from - 1) * PERIOD_LESS_TOLERANCE_MILLIS);
            }
        }
    }

    /** Of two jobs, two requests and two messages, one of each fails. The {@link HeldRequests} end after them. */
    private HeldRequests stopDuringCalls(String node, ServerProcess server, Deployment application, Runnable stop) {
        Http http = new Http(server.address(application));
        List<CompletableFuture<?>> requests = new ArrayList<>();
        for (String key : List.of(node, node + "-fails")) {
            assertThat(http.call("shutdown/background/" + key).statusCode()).isEqualTo(204);
            requests.add(http.keyedLater("shutdown/request/" + key, key, ""));
        }
        await("six calls run", server, () -> states(node).equals("PPPPPP"));
        HeldRequests held = new HeldRequests(
                database,
                server,
                application,
                node.equals("first") ? HeldRequests.Stop.SIGTERM : HeldRequests.Stop.UNDEPLOY);

        CompletableFuture<Void> stopped = CompletableFuture.runAsync(stop);
        // After SIGTERM, the JVM closes the log of Payara Micro. WildFly first waits for its consumers by itself.
        BooleanSupplier waits = () -> server.log().contains("The shutdown waits") || !server.answers(application);
        await("the shutdown begins", server, () -> server.log().contains("Suspending server") || waits.getAsBoolean());
        openGates("message-" + node);
        await("the messages end", server, () -> states(node).matches("PSPP.P") && waits.getAsBoolean());
        if (server instanceof QuarkusServer) {
            await("the library waits", server, () -> server.log().contains("The shutdown waits"));
        }
        long waitingSince = Instant.now().toEpochMilli();
        String lease = "SELECT MAX(lease_until) FROM idempotency_lease";
        List<Long> before = query(lease, row -> row.getLong(1));
        await(
                "leases are renewed",
                server,
                () -> !query(lease, row -> row.getLong(1)).equals(before));
        assertThat(states(node)).matches("PSPP.P");
        openGates(node);

        await("the calls are recorded or released", server, () -> states(node).equals("SSSRRR"));
        held.awaitShutdown();
        held.release();
        stopped.join();
        requests.forEach(request -> request.cancel(true));
        if (server instanceof QuarkusServer) {
            assertThat(runs("tick"))
                    .filteredOn(tick -> tick.node().equals(node))
                    .as("the scheduler's ticks, which end before the wait")
                    .isNotEmpty()
                    .allMatch(tick -> tick.startedAt() <= waitingSince);
        }
        assertThat(server.log()).doesNotContainPattern("IDEMPOTENT-(172|364|366|542)");
        return held;
    }

    private void openGates(String name) {
        query(
                "SELECT * FROM FINAL TABLE (INSERT INTO jobs.gate VALUES ('%1$s'), ('%1$s-fails'))".formatted(name),
                row -> true);
    }

    /** Returns the states of the job, the message and the request that succeed, and then of those that fail. */
    private String states(String node) {
        return String.join(
                "",
                query(
                        "SELECT state FROM idempotency_reservation WHERE key_text LIKE '" + node
                                + "%' ORDER BY key_text, operation",
                        row -> row.getString(1)));
    }

    private void awaitTickAfterALateOne(String job, ServerProcess server) {
        int earlier = runs(job).size();
        await("a tick runs soon after a late one", server, () -> {
            List<Run> runs = runs(job);
            return IntStream.range(earlier + 1, runs.size())
                    .anyMatch(
                            i -> runs.get(i).startedAt() - runs.get(i - 1).startedAt() < PERIOD_LESS_TOLERANCE_MILLIS);
        });
    }

    private void awaitMoreRuns(int more, ServerProcess server) {
        int wanted = runs("collect").size() + more;
        await("the job runs", server, () -> runs("collect").size() >= wanted);
    }

    private static void await(String what, ServerProcess server, BooleanSupplier condition) {
        assertThat(Eventually.becomesTrue(LIMIT, condition))
                .withFailMessage(() -> "Expected that " + what + ":\n" + server.log())
                .isTrue();
    }

    private List<Run> runs(String job) {
        return query(
                "SELECT node, called_at, started_at, state FROM jobs.run WHERE job = '" + job + "' ORDER BY started_at",
                row -> new Run(row.getString(1), row.getLong(2), row.getLong(3), row.getString(4)));
    }

    private interface Mapper<T> {
        T map(ResultSet row) throws SQLException;
    }

    private <T> List<T> query(String sql, Mapper<T> mapper) {
        try (Statement statement = database.createStatement();
                ResultSet rows = statement.executeQuery(sql)) {
            List<T> all = new ArrayList<>();
            while (rows.next()) {
                all.add(mapper.map(rows));
            }
            return all;
        } catch (SQLException failure) {
            throw new IllegalStateException(failure);
        }
    }
}
