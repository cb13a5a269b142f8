// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.metrics;

import java.io.IOException;
import java.io.StringReader;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Stream;

import jakarta.json.Json;
import jakarta.json.JsonObject;

import io.idempotent.it.archive.shop.Shop;
import io.idempotent.it.server.Deployment;
import io.idempotent.it.server.Http;
import io.idempotent.it.server.PayaraMicroServer;
import io.idempotent.it.server.Pool;
import io.idempotent.it.server.ServerProcess;
import io.idempotent.testing.Eventually;
import io.idempotent.testing.Jdk;
import io.idempotent.testing.Loopback;
import io.idempotent.testing.Page;
import io.idempotent.testing.RedisProcess;
import io.idempotent.testing.archive.Libraries;
import io.idempotent.testing.archive.TestArchives;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/** A real Prometheus watches two Payara nodes through several incidents. Each node has a pool of two connections. */
@Tag("slow")
@Tag("long")
class AlertsIT {
    private static final Duration LIMIT = Duration.ofMinutes(3);
    private static final String FIRING = "ALERTS{alertstate='firing'}";
    private static final String WEB_XML = """
            <web-app xmlns="https://jakarta.ee/xml/ns/jakartaee" version="6.0">
              <data-source>
                <name>java:app/jdbc/shop</name>
                <class-name>org.postgresql.ds.PGSimpleDataSource</class-name>
                <url>%s</url>
                <user>postgres</user>
                <password>test</password>
                <max-pool-size>2</max-pool-size>
                <min-pool-size>0</min-pool-size>
              </data-source>
            </web-app>
            """;

    private final ServerProcess first = new PayaraMicroServer("Payara alerts one", "payara-micro", Jdk.from(17));
    private final ServerProcess second = new PayaraMicroServer("Payara alerts two", "payara-micro", Jdk.from(17));
    private final Map<String, String> panels = new HashMap<>();
    private final List<Http> nodes = new ArrayList<>();

    @Test
    void eachIncidentFiresItsAlert_andHealthyTrafficFiresNone() throws IOException {
        assumeTrue(Prometheus.isInstalled(), "Prometheus is not installed");
        readPanels();
        try (EmbeddedPostgres database = startDatabase();
                RedisProcess redis = RedisProcess.started();
                first;
                second) {
            startNodes(database, redis);
            try (Prometheus prometheus =
                    new Prometheus(nodes.get(0).address(""), nodes.get(1).address(""))) {
                playHangingJob(prometheus);
                playHealthyTraffic(prometheus);
                assertPanelsHaveData(prometheus);
                playKilledNode(prometheus);
                playOutage(prometheus, database);
                playMissingMetrics(prometheus);
            }
        }
    }

    /** The job hangs in its very first run, so there is no last success from which a rule could count. */
    private void playHangingJob(Prometheus prometheus) {
        awaitOnly(prometheus, "JobHanging");
        assertThat(prometheus.labels(FIRING, "idempotent_operation")).containsExactly("report");
        nodes.forEach(node -> node.call("reports/release"));
        awaitOnly(prometheus);
    }

    /** Slow queries keep both pools full for longer than any alert needs. */
    private void playHealthyTraffic(Prometheus prometheus) {
        long end = System.nanoTime() + Duration.ofSeconds(50).toNanos();
        int orders = 0;
        for (; System.nanoTime() - end < 0; orders++) {
            List<CompletableFuture<HttpResponse<byte[]>>> queries = nodes.stream()
                    .flatMap(node -> Stream.generate(() -> node.callLater("reports/query"))
                            .limit(8))
                    .toList();
            for (Http node : nodes) {
                assertThat(node.call("till/pay/" + orders).statusCode()).isEqualTo(200);
            }
            queries.forEach(query -> assertThat(query.join().statusCode()).isEqualTo(204));
        }
        assertThat(prometheus.labels("last_over_time(" + FIRING + "[50s])", "alertname"))
                .isEmpty();
        awaitValues(
                prometheus,
                "sum(idempotent_call_duration_seconds_count{idempotent_operation='till-pay'})",
                2.0 * orders);
    }

    private void assertPanelsHaveData(Prometheus prometheus) {
        boolean showsRejections = Eventually.becomesTrue(LIMIT, () -> {
            assertThat(nodes.get(0).call("till/pay/0?amount=5").statusCode()).isEqualTo(422);
            return prometheus
                    .labels(panel("Trouble a minute") + " > 0", "idempotent_outcome")
                    .contains("key_reused");
        });
        assertThat(showsRejections).as("rejected calls count as trouble").isTrue();
        panels.forEach((title, query) -> assertThat(Eventually.becomesTrue(
                        LIMIT, () -> prometheus.values(query).stream().anyMatch(Double::isFinite)))
                .as("the panel '%s' has data", title)
                .isTrue());
        awaitValues(prometheus, panel("In doubt"), 0.0);
        awaitValues(prometheus, panel("Database"), 1.0);
        awaitValues(prometheus, panel("Nodes that report"), 2.0);
    }

    private void playKilledNode(Prometheus prometheus) {
        CompletableFuture<?> charge = nodes.get(1).callLater("till/charge/1?hangs=true");
        assertThat(Eventually.becomesTrue(LIMIT, () -> second.log().contains("The charge has begun")))
                .isTrue();
        second.processes().forEach(ProcessHandle::destroyForcibly);
        assertThat(charge).failsWithin(LIMIT);

        awaitOnly(prometheus, "CallsInDoubt", "MetricsMissing");
        awaitValues(prometheus, panel("In doubt"), 1.0);
        nodes.get(0).call("till/settle");
        awaitOnly(prometheus, "MetricsMissing");
    }

    /** No request is sent, and the node must still respond to scrapes. */
    private void playOutage(Prometheus prometheus, EmbeddedPostgres database) throws IOException {
        database.close();
        awaitValues(prometheus, "ALERTS{alertstate='firing', alertname='IdempotentDatabaseDown'}", 1.0);
        awaitValues(prometheus, panel("Database"), 0.0);
        assertThat(prometheus.values(panel("In doubt"))).isEmpty();
    }

    private void playMissingMetrics(Prometheus prometheus) {
        first.close();
        awaitValues(prometheus, panel("Nodes that report"), 0.0);
        for (String title : List.of("In doubt", "Oldest in doubt", "Database")) {
            assertThat(prometheus.values(panel(title))).as(title).isEmpty();
        }
    }

    private static void awaitOnly(Prometheus prometheus, String... alerts) {
        await(
                FIRING,
                () -> prometheus.labels(FIRING, "alertname").stream().sorted().toList(),
                List.of(alerts));
    }

    private static void awaitValues(Prometheus prometheus, String query, Double... values) {
        await(query, () -> prometheus.values(query), List.of(values));
    }

    private static <T> void await(String query, Supplier<T> result, T expected) {
        assertThat(Eventually.becomesTrue(LIMIT, () -> result.get().equals(expected)))
                .withFailMessage(() -> query + " is " + result.get() + ", and not " + expected)
                .isTrue();
    }

    private String panel(String title) {
        return Objects.requireNonNull(panels.get(title), title);
    }

    /** Reads each panel's query, and fills in the variables as Grafana does. */
    private void readPanels() throws IOException {
        JsonObject dashboard = Json.createReader(new StringReader(Page.source("docs/grafana.json")))
                .readObject();
        for (JsonObject panel : dashboard.getJsonArray("panels").getValuesAs(JsonObject.class)) {
            assertThat(panel.getJsonArray("targets")).hasSize(1);
            String query = panel.getJsonArray("targets").getJsonObject(0).getString("expr");
            panels.put(
                    panel.getString("title"),
                    query.replace("$operation", ".*").replaceAll("\\$__(range|rate_interval)", "10m"));
        }
    }

    private static EmbeddedPostgres startDatabase() throws IOException {
        return EmbeddedPostgres.builder()
                .setPGStartupWait(LIMIT)
                .setServerConfig("listen_addresses", Loopback.HOST)
                .setServerConfig("synchronous_commit", "on")
                .start();
    }

    private void startNodes(EmbeddedPostgres database, RedisProcess redis) throws IOException {
        Pool pool = new Pool("shop", database.getJdbcUrl("postgres", "postgres"), false, false);
        WebArchive war = TestArchives.war(
                        Libraries.ownAndRedisson(),
                        "idempotent.datasource=" + Shop.DATASOURCE,
                        "idempotent.redis.address=" + redis.address(),
                        ManualSettings.microProfileMetrics())
                .addClasses(Shop.class, Till.class, Undecided.class, Reports.class)
                .setWebXML(new StringAsset(WEB_XML.formatted(pool.urlInXml())));
        Deployment shop = Deployment.of("shop", war, Till.READY);
        for (ServerProcess server : List.of(first, second)) {
            server.provide(pool);
            server.start(Map.of(), List.of(shop));
            nodes.add(new Http(server.address(shop)));
        }
    }
}
