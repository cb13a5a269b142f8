// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.matrix;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

import io.idempotent.it.Patience;
import io.idempotent.it.matrix.shop.IntervalTimer;
import io.idempotent.it.matrix.shop.MigratingSingleton;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Two server processes share a database, and start one after the other. Their timers fire every two seconds. Times are the database's,
 * and have only a lower bound, so a slow machine changes nothing.
 */
@Tag("matrix")
class IntervalJobsIT {

    private static final long PERIOD_LESS_TOLERANCE_MILLIS = 1800;
    private static final Duration LIMIT = Duration.ofMinutes(3);

    private H2Server h2;
    private Connection database;

    private record Run(String node, long startedAt, String state) {}

    @BeforeEach
    void startDatabase() throws SQLException {
        h2 = H2Server.start("jobs");
        database = DriverManager.getConnection(h2.url(), "sa", "sa");
        try (Statement statement = database.createStatement()) {
            // Flyway needs the default schema empty.
            statement.execute("CREATE SCHEMA jobs");
            statement.execute("CREATE TABLE jobs.run (node VARCHAR(10), started_at BIGINT, state CHAR(1))");
        }
    }

    @AfterEach
    void stopDatabase() throws SQLException {
        database.close();
        h2.process().close();
    }

    @Test
    void quarkusScheduler() {
        try (RedisSwitch redis = new RedisSwitch(Applications.redisDirectory())) {
            redis.on();
            play(
                    node -> new QuarkusServer("Quarkus interval " + node, Jdk.from(17)),
                    Applications.program().scenarios(),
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
    void ejbTimer() {
        play(
                node -> new PayaraMicroServer("Payara interval " + node, "payara-micro", Jdk.from(17)),
                new ShopWar("interval", "idempotent.schema=create")
                        .onDatabase(h2.url())
                        .with(MigratingSingleton.class, IntervalTimer.class)
                        .write(),
                Map.of());
    }

    private void play(Function<String, ServerUnderTest> servers, Deployment application, Map<String, String> settings) {
        Map<String, String> environment = new HashMap<>(settings);
        try (ServerUnderTest second = servers.apply("second")) {
            try (ServerUnderTest first = servers.apply("first")) {
                environment.put("NODE", "first");
                first.start(environment, List.of(application));
                awaitMoreRuns(1, first);

                environment.put("NODE", "second");
                second.start(environment, List.of(application));
                awaitMoreRuns(4, second);
                assertThat(first.log() + second.log())
                        .doesNotContain("OperationInProgressException", "TransactionLostException", "IDEMPOTENT-44");
            }
            awaitMoreRuns(2, second);
        }

        List<Run> runs = runs();
        assertThat(runs).extracting(Run::node).startsWith("first").endsWith("second");
        assertThat(runs).extracting(Run::state).as("each run holds a lease").containsOnly("P");
        for (int i = 1; i < runs.size(); i++) {
            assertThat(runs.get(i).startedAt() - runs.get(i - 1).startedAt())
                    .as("milliseconds before run %d of %s", i, runs)
                    .isGreaterThanOrEqualTo(PERIOD_LESS_TOLERANCE_MILLIS);
        }
    }

    private void awaitMoreRuns(int more, ServerUnderTest server) {
        int wanted = runs().size() + more;
        assertThat(Patience.of(LIMIT).until(() -> runs().size() >= wanted))
                .withFailMessage(() -> "The job does not run:\n" + server.log())
                .isTrue();
    }

    private List<Run> runs() {
        try (Statement statement = database.createStatement();
                ResultSet rows =
                        statement.executeQuery("SELECT node, started_at, state FROM jobs.run ORDER BY started_at")) {
            List<Run> runs = new ArrayList<>();
            while (rows.next()) {
                runs.add(new Run(rows.getString(1), rows.getLong(2), rows.getString(3)));
            }
            return runs;
        } catch (SQLException failure) {
            throw new IllegalStateException(failure);
        }
    }
}
