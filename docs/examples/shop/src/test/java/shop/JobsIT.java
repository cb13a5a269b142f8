// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package shop;

import java.net.http.HttpResponse;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;

import org.awaitility.core.ConditionFactory;
import org.h2.api.Trigger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import redis.embedded.RedisServer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * The jobs of docs/tasks/scheduled-jobs.md, on two nodes that share a database. Their timers fire every minute. The
 * tests of the export come first, so that the others need not wait for further ticks.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class JobsIT {
    private static final List<Server> nodes = new ArrayList<>();
    private static RedisServer redis;
    private static org.h2.tools.Server databaseServer;
    private static Connection database;

    /** Runs in the database, which is in this process, and holds each export until the test releases it. */
    public static class HeldExports implements Trigger {
        static final AtomicInteger waiting = new AtomicInteger();
        static volatile CompletableFuture<Void> release = CompletableFuture.completedFuture(null);

        @Override
        public void fire(Connection connection, Object[] oldRow, Object[] newRow) {
            CompletableFuture<Void> awaited = release;
            if (List.of(newRow).contains("export") && !awaited.isDone()) {
                waiting.incrementAndGet();
                awaited.join();
                waiting.decrementAndGet();
            }
        }
    }

    @BeforeAll
    static void start() throws Exception {
        int redisPort = Server.freePort();
        redis = RedisServer.builder()
                .bind("127.0.0.1")
                .port(redisPort)
                .setting("save \"\"")
                .build();
        redis.start();
        System.setProperty("h2.bindAddress", "127.0.0.1");
        database = DriverManager.getConnection("jdbc:h2:mem:jobs");
        databaseServer = org.h2.tools.Server.createTcpServer("-tcpPort", "0").start();

        Map<String, String> settings = Map.of(
                "idempotent.redis.address",
                "redis://127.0.0.1:" + redisPort,
                "database.url",
                "jdbc:h2:tcp://127.0.0.1:" + databaseServer.getPort() + "/mem:jobs");
        nodes.add(new Server(settings));
        nodes.get(0).start();
        nodes.add(new Server(settings));
        nodes.get(1).start();
        try (var statement = database.createStatement()) {
            statement.execute("CREATE TRIGGER held BEFORE INSERT ON report FOR EACH ROW CALL '%s'"
                    .formatted(HeldExports.class.getName()));
            // From here on, both nodes fire each tick.
            statement.execute("DELETE FROM report WHERE topic = 'sales'");
        }
    }

    @AfterEach
    void releaseExports() {
        HeldExports.release.complete(null);
        eventually().until(() -> runningExports() == 0);
    }

    @AfterAll
    static void stop() throws Exception {
        for (Server node : nodes) {
            node.kill();
        }
        redis.stop();
        database.close();
        databaseServer.stop();
    }

    @Test
    void timersOfTwoNodes_writeOneReportPerTick() throws Exception {
        String minutes = "SELECT COUNT(DISTINCT DATE_TRUNC(MINUTE, writtenAt)) FROM report WHERE topic = 'sales'";
        eventually().until(() -> number(minutes) >= 2);

        assertThat(number("SELECT COUNT(*) - (" + minutes + ") FROM report WHERE topic = 'sales'"))
                .as("further reports in the same minute")
                .isZero();
    }

    @Test
    void executorsOfTwoNodes_writeOneReportPerPeriod() throws Exception {
        // After two ticks, each node has been up for a minute, so its executor has made a call.
        eventually().until(() -> reports("sales") >= 2 && reports("stock") > 0);

        assertThat(reports("stock")).isOne();
    }

    @Test
    @Order(1)
    void startByHand_isRejectedDuringTheTimersRun_andRunsRightAfterIt() throws Exception {
        HeldExports.release = new CompletableFuture<>();
        eventually().until(() -> HeldExports.waiting.get() == 1);
        long before = reports("export");

        for (Server node : nodes) {
            assertThat(startExport(node).statusCode()).isEqualTo(409);
        }

        releaseExports();
        for (Server node : nodes) {
            eventually().until(() -> startExport(node).statusCode() == 200);
        }
        assertThat(reports("export")).isGreaterThanOrEqualTo(before + 3);
    }

    @Test
    @Order(2)
    void tick_isSkippedDuringARunByHand() throws Exception {
        eventually().until(() -> isBetweenTicks() && runningExports() == 0);
        long finishedTick = lastExportTick();
        long before = reports("export");

        HeldExports.release = new CompletableFuture<>();
        Server node = nodes.get(0);
        var request = node.post("api/exports", "text/plain", "").timeout(Duration.ofMinutes(3));
        var byHand = CompletableFuture.supplyAsync(() -> node.send(request));
        eventually().until(() -> HeldExports.waiting.get() == 1);
        eventually().until(() -> lastExportTick() > finishedTick);
        HeldExports.release.complete(null);

        assertThat(byHand.get().statusCode()).isEqualTo(200);
        assertThat(reports("export")).isEqualTo(before + 1);
    }

    private static boolean isBetweenTicks() {
        int second = LocalTime.now(ZoneOffset.UTC).getSecond();
        return second >= 15 && second < 45;
    }

    private static HttpResponse<String> startExport(Server node) {
        return node.send(node.post("api/exports", "text/plain", ""));
    }

    /** Returns when the last call of the export's timer began, or 0 if that call has not succeeded yet. */
    private static long lastExportTick() throws SQLException {
        return number(
                "SELECT MAX(reserved_at) FROM idempotency_reservation WHERE operation = 'export-timer' AND state = 'S'");
    }

    private static long runningExports() throws SQLException {
        return number("SELECT COUNT(*) FROM idempotency_reservation WHERE operation LIKE 'export%' AND state = 'P'");
    }

    private static long reports(String topic) throws SQLException {
        return number("SELECT COUNT(*) FROM report WHERE topic = '" + topic + "'");
    }

    private static long number(String query) throws SQLException {
        try (var statement = database.createStatement();
                var rows = statement.executeQuery(query)) {
            rows.next();
            return rows.getLong(1);
        }
    }

    private static ConditionFactory eventually() {
        return await().atMost(Duration.ofMinutes(3));
    }
}
