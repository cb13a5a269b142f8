// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.metrics;

import java.io.IOException;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

import io.idempotent.it.archive.shop.Shop;
import io.idempotent.it.server.Deployment;
import io.idempotent.it.server.Http;
import io.idempotent.it.server.PayaraMicroServer;
import io.idempotent.it.server.ServerProcess;
import io.idempotent.testing.Eventually;
import io.idempotent.testing.Page;
import io.idempotent.testing.RedisProcess;
import io.idempotent.testing.archive.Libraries;
import io.idempotent.testing.archive.TestArchives;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

import static io.idempotent.it.metrics.Prometheus.FIRING;
import static io.idempotent.it.metrics.Prometheus.LIMIT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/** A real Prometheus watches two Payara nodes through several incidents. Each node has a pool of two connections. */
@Tag("nightly")
@Isolated("A busy machine would fire alerts")
class AlertsIT {
    private static final int FIRST_CALLS = 5;

    private final ServerProcess first = new PayaraMicroServer("Payara alerts one");
    private final ServerProcess second = new PayaraMicroServer("Payara alerts two");
    private final Panels panels;
    private final Panels payments;
    private final List<Http> nodes = new ArrayList<>();

    AlertsIT() throws IOException {
        panels = Panels.parse(Page.source("docs/grafana.json"));
        payments = Panels.parse(Page.source("docs/grafana.json"), "till-pay");
    }

    @Test
    void eachIncidentFiresItsAlert_andHealthyTrafficFiresNone() throws IOException {
        assumeTrue(Prometheus.isInstalled(), "Prometheus is not installed");
        try (ShopDatabase database = new ShopDatabase();
                RedisProcess redis = RedisProcess.started();
                first;
                second) {
            startNodes(database, redis);
            try (Prometheus prometheus = Prometheus.startAsInManual(
                    nodes.get(0).address(""), nodes.get(1).address(""))) {
                playHangingJob(prometheus);
                playFirstOutcomes(prometheus);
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
        prometheus.awaitOnly("JobHanging");
        assertThat(prometheus.labels(FIRING, "idempotent_operation")).containsExactly("report");
        nodes.forEach(node -> node.call("reports/release"));
        prometheus.awaitOnly();
    }

    /** Each series begins with these calls and does not rise again, so {@code rate} and {@code increase} would be 0. */
    private void playFirstOutcomes(Prometheus prometheus) {
        assertThat(Stream.of("", "", "", "", "?amount=5")
                        .map(query ->
                                nodes.get(0).call("till/pay/first" + query).statusCode()))
                .containsExactly(200, 200, 200, 200, 422);

        prometheus.awaitValues(payments.countCalls("Calls a minute"), (double) FIRST_CALLS);
        prometheus.awaitValues(payments.countCalls("Duplicates a minute"), 3.0);
        prometheus.awaitValues(payments.countCalls("Trouble a minute"), 1.0);
        prometheus.awaitValues(payments.query("Duplicates stopped"), 3.0);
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
        prometheus.awaitValues(
                "sum(idempotent_call_duration_seconds_count{idempotent_operation='till-pay'})",
                FIRST_CALLS + 2.0 * orders);
    }

    private void assertPanelsHaveData(Prometheus prometheus) {
        prometheus.awaitData(panels);
        prometheus.awaitValues(panels.query("In doubt"), 0.0);
        prometheus.awaitValues(panels.query("Database"), 1.0);
        prometheus.awaitValues(panels.query("Nodes that report"), 2.0);
    }

    private void playKilledNode(Prometheus prometheus) {
        CompletableFuture<?> charge = nodes.get(1).callLater("till/charge/1?hangs=true");
        assertThat(Eventually.becomesTrue(LIMIT, () -> second.log().contains("The charge has begun")))
                .isTrue();
        second.processes().forEach(ProcessHandle::destroyForcibly);
        assertThat(charge).failsWithin(LIMIT);

        prometheus.awaitOnly("CallsInDoubt", "MetricsMissing");
        prometheus.awaitValues(panels.query("In doubt"), 1.0);
        assertThat(nodes.get(0).call("till/charge/2").statusCode()).isEqualTo(500);
        assertThat(Eventually.becomesTrue(
                        LIMIT,
                        () -> prometheus
                                .labels(panels.query("Trouble a minute") + " > 0", "idempotent_outcome")
                                .contains("in_doubt")))
                .as("a call in doubt counts as trouble")
                .isTrue();
        nodes.get(0).call("till/settle");
        prometheus.awaitOnly("MetricsMissing");
    }

    /** No request is sent, and the node must still respond to scrapes. */
    private void playOutage(Prometheus prometheus, ShopDatabase database) throws IOException {
        database.close();
        prometheus.awaitValues("ALERTS{alertstate='firing', alertname='IdempotentDatabaseDown'}", 1.0);
        prometheus.awaitValues(panels.query("Database"), 0.0);
        assertThat(prometheus.values(panels.query("In doubt"))).isEmpty();
    }

    private void playMissingMetrics(Prometheus prometheus) {
        first.close();
        prometheus.awaitValues(panels.query("Nodes that report"), 0.0);
        for (String title : List.of("In doubt", "Oldest in doubt", "Database")) {
            assertThat(prometheus.values(panels.query(title))).as(title).isEmpty();
        }
    }

    private void startNodes(ShopDatabase database, RedisProcess redis) throws IOException {
        WebArchive war = TestArchives.war(
                        Libraries.ownAndRedisson(),
                        "idempotent.datasource=" + Shop.DATASOURCE,
                        "idempotent.redis.address=" + redis.address(),
                        ManualSettings.microProfileMetrics())
                .addClasses(Shop.class, Till.class, Undecided.class, Reports.class)
                .setWebXML(database.webXml());
        Deployment shop = Deployment.of("shop", war, Till.READY);
        for (ServerProcess server : List.of(first, second)) {
            server.provide(database.pool());
            server.start(Map.of(), List.of(shop));
            nodes.add(new Http(server.address(shop)));
        }
    }
}
